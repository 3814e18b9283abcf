// Ways of writing a node that keep right code right. A test that fails one of them judges the style of the code.

import type { NodeContext } from '@netsplit/simulator';
import type { Intervention } from '../repair/intervention.ts';
import { holdingBack } from './held-effects.ts';

export interface Habit {
  /** Continues "the code …". */
  readonly does: string;
  /** A search copies nodes by their fields, and counts timers and records as state. So it leaves this habit out. */
  readonly addsState?: boolean;
  apply(context: NodeContext): Intervention;
}

const notes: Habit = {
  does: 'makes a note before each message and output',
  apply: (context) => ({
    calls: {
      send: (to, message) => {
        context.note('sends');
        context.send(to, message);
      },
      output: (kind, data) => {
        context.note('outputs');
        context.output(kind, data);
      },
    },
  }),
};

const fieldOrder: Habit = {
  does: 'writes the fields of messages, outputs and responses in another order',
  apply: (context) => ({
    calls: {
      send: (to, message) => context.send(to, reversed(message)),
      broadcast: (message) => context.broadcast(reversed(message)),
      output: (kind, data) => context.output(kind, reversed(data)),
      respond: (id, response) => context.respond(id, reversed(response)),
    },
  }),
};

function reversed(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toReversed());
}

const eagerSync: Habit = {
  does: 'syncs after each write',
  apply: (context) => ({
    calls: {
      write: (key, value) => {
        context.write(key, value);
        context.sync();
      },
    },
  }),
};

const cancelsFirst: Habit = {
  does: 'cancels a timer before it sets it',
  apply: (context) => ({
    calls: {
      setTimer: (name, delayMs) => {
        context.cancelTimer(name);
        context.setTimer(name, delayMs);
      },
    },
  }),
};

const IDLE = 'an idle timer';

const idleTimer: Habit = {
  does: 'has a repeated timer that does nothing',
  addsState: true,
  apply: (context) => {
    // At most 100 ticks a second in the whole cluster, because tests limit the events of large ones.
    const everyMs = Math.max(100, 10 * (context.peers.length + 1));
    return {
      start: (handle) => {
        context.setTimer(IDLE, everyMs);
        handle();
      },
      timer: (handle, name) => (name === IDLE ? context.setTimer(IDLE, everyMs) : handle()),
    };
  },
};

const STARTS = 'the number of starts';

const countsStarts: Habit = {
  does: 'counts its starts on its disk',
  addsState: true,
  apply: (context) => ({
    calls: { keys: () => context.keys().filter((key) => key !== STARTS) },
    start: (handle) => {
      context.write(STARTS, Number(context.read(STARTS) ?? 0) + 1);
      context.sync();
      handle();
    },
  }),
};

const receiverOrder: Habit = {
  does: 'sends to its peers in the opposite order',
  apply: (context) =>
    holdingBack(context, {
      held: ['send'],
      until: ['output', 'respond', 'write', 'sync'],
      order: (one, other) => other.to.localeCompare(one.to, 'en'),
    }),
};

const outbox: Habit = {
  does: 'sends and responds at the end of each handler',
  apply: (context) => holdingBack(context, { held: ['send', 'respond'] }),
};

const timersLast: Habit = {
  does: 'sets its timers at the end of each handler',
  apply: (context) => holdingBack(context, { held: ['setTimer', 'cancelTimer'] }),
};

/** The innermost first. */
export const HABITS: readonly Habit[] = [
  fieldOrder,
  eagerSync,
  cancelsFirst,
  idleTimer,
  countsStarts,
  timersLast,
  outbox,
  receiverOrder,
  notes,
];
