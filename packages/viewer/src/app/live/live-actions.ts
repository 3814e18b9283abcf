import type { PendingView } from '../../live/protocol.ts';
import type { Actions } from '../session/actions.ts';
import type { OpenRun } from '../session/open-run.ts';
import type { LiveSession } from './live-session.ts';

/** Keys of a live session: faults after their prefix, and the next event at the end of a fork. */
export function liveActions(live: LiveSession, { navigation }: OpenRun): Actions {
  const { step } = navigation.actions;
  const chosenOf = (kind: PendingView['kind']): PendingView | undefined => {
    const chosen = live.chosen.peek();
    if (chosen?.kind === kind) return chosen;
    return live.pending.peek()?.events.find((one) => one.kind === kind);
  };
  /** Chooses a node that is up, or one that is down: the node of the cursor's event if possible, or else the first. */
  const node = (isUp: boolean): string | undefined => {
    const { nodes = [] } = live.pending.peek() ?? {};
    const atCursor = navigation.event.peek()?.node;
    const fitting = nodes.filter((one) => one.isUp === isUp);
    return (fitting.find(({ id }) => id === atCursor) ?? fitting[0])?.id;
  };
  const onMessage = (what: 'drop' | 'duplicate') => () => {
    const message = chosenOf('message');
    if (message === undefined) return showNote(live, 'no message is under way here');
    live.choose({ do: what, event: [...message.event] });
  };
  return {
    step: () => {
      const fork = live.fork.peek();
      const isOpen = fork !== undefined && !fork.isFixed && fork.end === undefined;
      if (isOpen && live.isAtEnd.peek()) live.next();
      else step?.();
    },
    fork: () => live.choose({ do: 'fork' }),
    'inject-take': () => {
      const chosen = live.chosen.peek();
      if (chosen === undefined) return showNote(live, 'nothing is pending here');
      live.choose({ do: 'take', event: [...chosen.event] });
    },
    'inject-drop': onMessage('drop'),
    'inject-duplicate': onMessage('duplicate'),
    'inject-fire': () => {
      const timer = chosenOf('timer');
      if (timer === undefined) return showNote(live, 'no timer is set here');
      live.choose({ do: 'take', event: [...timer.event] });
    },
    'inject-crash': () => {
      const down = node(true);
      if (down === undefined) return showNote(live, 'every node is down already');
      live.choose({ do: 'fault', fault: { kind: 'crash', atMs: 0, node: down } });
    },
    'inject-restart': () => {
      const up = node(false);
      if (up === undefined) return showNote(live, 'every node is up already');
      live.choose({ do: 'fault', fault: { kind: 'restart', atMs: 0, node: up } });
    },
    'inject-cut': () => cutOff(live),
    'inject-heal': () => live.choose({ do: 'fault', fault: { kind: 'heal', atMs: 0 } }),
  };
}

/** Cuts the marked nodes off from all others. */
export function cutOff(live: LiveSession): void {
  const some = live.toCutOff.peek();
  const { nodes = [] } = live.pending.peek() ?? {};
  const others = nodes.map(({ id }) => id).filter((id) => !some.includes(id));
  if (some.length === 0 || others.length === 0) {
    return showNote(live, 'choose some of the nodes, and not all of them');
  }
  const groups = [[...some], others];
  live.choose({ do: 'fault', fault: { kind: 'partition', atMs: 0, groups } });
}

function showNote(live: LiveSession, text: string): void {
  live.note.value = { tone: 'word', text };
}
