// Checks the time of every event, from the outputs and the messages.

import { invariant, type Act, type DeliveredAct, type OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { LamportClocks } from '../contract.ts';
import type { Stamp } from '../given.ts';

export type Stamped = OutputAct<LamportClocks, 'stamped'>;

/** Keeps the stamped events, to find the direct causes of the next: the event before it at its process and, for a receipt, the sending. */
class History {
  readonly #byEvent = new Map<number, Stamped>();
  readonly #latest = new Map<NodeId, Stamped>();
  #receipt: DeliveredAct<LamportClocks> | undefined;

  /** The direct causes of the event that this act stamps. Undefined if the act stamps no event. */
  see(act: Act<LamportClocks>): readonly Stamped[] | undefined {
    if (act.kind === 'delivered') this.#receipt = act;
    if (act.kind !== 'output') return undefined;
    const sending =
      this.#receipt?.event === act.event ? this.#byEvent.get(this.#receipt.sentBy) : undefined;
    const previous = this.#latest.get(act.node);
    this.#byEvent.set(act.event, act);
    this.#latest.set(act.node, act);
    return [previous, sending].filter((before) => before !== undefined);
  }
}

/** An event in a sentence: `the sending at p1 (#7, time 3)`. */
export function named({ event, node, data }: Stamped): string {
  const events = { act: 'the act', send: 'the sending', receive: 'the receipt' };
  return `${events[data.event]} at ${node} (#${event}, time ${data.time})`;
}

const STORE_THE_TIME =
  'Store the time of every event in the clock, that of a receipt too: it is not enough to output it. An act or a sending then adds 1 to the clock, before it takes its time.';

/**
 * Checks the Clock Condition by its two halves: C1, events of one process; C2, a sending and its receipt.
 * Every other "happened before" is a chain of steps of these two kinds.
 */
export const clockCondition = invariant<LamportClocks>(
  'if a happened before b, then C(a) < C(b)',
  (report) => {
    const history = new History();
    return (act) => {
      const before = history.see(act);
      if (before === undefined || act.kind !== 'output') return;
      const notEarlier = before.find(({ data }) => !(data.time < act.data.time));
      if (notEarlier === undefined) return;
      const rule =
        notEarlier.node === act.node
          ? 'IR1: a clock moves on between any two events of its process, and a receipt is an event'
          : 'IR2: a receipt is later than the sending, whose time the message carries';
      report(
        `${named(notEarlier)} happened before ${named(act)}, and its time is not smaller. Rule ${rule}`,
        act,
        act.data.event === 'receive' ? undefined : STORE_THE_TIME,
      );
    };
  },
  {
    advice:
      'A receipt comes after two events: the one before it at its process, and the sending. Take the greater of their two times, and then let the clock move on, as for any event.',
  },
);

/**
 * If clocks begin at 0 and move by one, the time of an event is the number of events on the longest chain
 * of causes that ends with it. This is a second, independent way to compute each time.
 */
export const timeCountsCauses = invariant<LamportClocks>(
  'a clock moves by the rules IR1 and IR2, by one at each event, and by nothing else',
  (report) => {
    const history = new History();
    const chains = new Map<Stamped, number>();
    return (act) => {
      const before = history.see(act);
      if (before === undefined || act.kind !== 'output') return;
      const chain = 1 + Math.max(0, ...before.map((event) => chains.get(event) ?? 0));
      chains.set(act, chain);
      if (act.data.time === chain) return;
      report(`${named(act)} should have the time ${chain}: ${because(before)}`);
    };
  },
  {
    advice:
      'Begin at 0. Each event moves the clock by one, also a sending; a receipt moves it first to the time in the message, if that is greater. Nothing else moves it, no real time either.',
  },
);

function because(before: readonly Stamped[]): string {
  const [one, other] = before;
  if (one === undefined) return 'nothing happened before it';
  if (other === undefined) return `it comes right after ${named(one)}`;
  return `it comes right after ${named(one)} and ${named(other)}`;
}

/** The stamp of an event, by which the total order sorts events. */
export function stampOf({ node, data }: Stamped): Stamp {
  return { time: data.time, process: node };
}

/** Stamps in a sentence: `(1, p1) (1, p2) (2, p1)`. */
export function listed(stamps: readonly Stamp[]): string {
  return stamps.map(({ time, process }) => `(${time}, ${process})`).join(' ');
}
