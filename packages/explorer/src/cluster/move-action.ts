import type { NodeId } from '@netsplit/simulator';
import type { Outcome } from './behaviour.ts';
import type { ClusterAction, ExploredCluster } from './cluster.ts';
import type { Move } from './successors.ts';
import type { Transitions } from './transitions.ts';

/** The action that a move stands for, without its random draws and without a crash inside its handler. */
export function actionOf(
  { kind, at, event: part }: Move,
  { nodes, faults }: ExploredCluster,
  transitions: Transitions,
): ClusterAction {
  const node = nodes[at]?.id as NodeId;
  if (kind === 'heal' || kind === 'tick') return { kind };
  if (kind === 'cut') return { kind, partition: faults?.partitions?.[at] ?? [] };
  if (kind === 'start' || kind === 'crash') return { kind, node };
  if (kind === 'restart') return { kind: 'crash', node, startsAgain: true };
  const event = transitions.event(part);
  if (event.kind === 'timer') return { kind: 'timer', node, timer: event.name };
  if (event.kind === 'request') {
    return { kind: 'request', node, id: event.id, request: event.request };
  }
  const envelope = transitions.envelope(part);
  if (kind === 'lose at a cut') return { ...envelope, kind: 'deliver', lost: 'cut' };
  if (kind === 'lose at a crashed node') return { ...envelope, kind: 'deliver', lost: 'down' };
  return { ...envelope, kind: kind as 'deliver' | 'duplicate' | 'drop' };
}

/** The random draws of a move, and the crash inside its handler. */
export function detailsOf({ outcome }: Move): Partial<Pick<Outcome, 'choices' | 'crashAfter'>> {
  if (outcome === undefined) return {};
  const { choices, crashAfter } = outcome;
  return {
    ...(choices.length === 0 ? {} : { choices }),
    ...(crashAfter === undefined ? {} : { crashAfter }),
  };
}
