// Checks the promises of a hybrid logical clock, from its stamps and the simulator's own causality.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { HybridClocks } from '../contract.ts';
import type { HybridTime } from '../given.ts';
import { blameMissingEvent } from './causes/missing-event.ts';
import { withOwnMessage } from './causes/own-message.ts';
import { counterOfAReceipt } from './causes/wrong-counter.ts';

export type HybridStamped = OutputAct<HybridClocks, 'stamped'>;

/** Compares times like the paper: by `l`, then by `c`. Negative if `a` is earlier. */
export function compareTimes(a: HybridTime, b: HybridTime): number {
  return a.l - b.l || a.c - b.c;
}

/** An event in a sentence: `the receipt at p2 (#9: l 40, c 2, 38 on its wall)`. Its wall is its physical clock. */
export function stampText({ event, node, data }: HybridStamped): string {
  const events = { act: 'the act', send: 'the sending', receive: 'the receipt' };
  const { l, c, physical } = data;
  return `${events[data.event]} at ${node} (#${event}: l ${l}, c ${c}, ${physical} on its wall)`;
}

/**
 * Expects the four promises for each event: its time is greater than all times in its past; `l` is at least the
 * event's physical time; `l` is at most the greatest physical time in its past, itself included; and `c` is at most
 * the number of events in its past with the same `l`.
 */
export function expectHybridTimes(cluster: Cluster<HybridClocks>): void {
  const stamped = cluster.outputs('stamped');
  for (const event of stamped) {
    const { l, c, physical } = event.data;
    const past = stamped.filter((other) => cluster.happenedBefore(other.event, event.event));
    const notEarlier = past.find((other) => compareTimes(other.data, event.data) >= 0);
    if (notEarlier !== undefined) {
      const rule = notEarlier.data.l === l ? ruleOfC(cluster, event) : ruleOfL(event);
      cluster.expect(
        false,
        `${stampText(notEarlier)} happened before ${stampText(event)}, and its time is not smaller`,
        event,
        withOwnMessage(rule, cluster, event.event),
      );
    }
    cluster.expect(
      l >= physical,
      `${stampText(event)} is behind the clock on its wall, which it may never be`,
      event,
      ruleOfL(event),
    );
    // A hybrid clock begins at (0, 0), as if an event had that time. A physical clock that is set back may show less than 0.
    const greatest = Math.max(0, physical, ...past.map((other) => other.data.physical));
    cluster.expect(
      l <= greatest,
      `${stampText(event)} is ahead of every wall that it can have heard of: the greatest reading in its past is ${greatest}`,
      event,
      ruleOfL(event),
    );
    const alike = past.filter((other) => other.data.l === l).length + (l === 0 ? 1 : 0);
    cluster.expect(
      c <= alike,
      `${stampText(event)} has c = ${c}, and ${alike === 0 ? 'no event in its past has' : `only ${alike} of the events in its past ${alike === 1 ? 'has' : 'have'}`} this l: c counts those for which l stood still`,
      event,
      ruleOfC(cluster, event),
    );
    expectItsTimeIsSent(cluster, event);
  }
}

/** A wrong time in a message shows at the receipt only if the receiver is behind, and then looks like the receiver's mistake. */
function expectItsTimeIsSent(cluster: Cluster<HybridClocks>, stamped: HybridStamped): void {
  for (const sent of cluster.sent(({ event }) => event === stamped.event)) {
    // Code that ignores the types may send a message of another shape.
    const { time } = sent.message as { readonly time?: Partial<HybridTime> };
    if (time?.l === undefined || time.c === undefined) continue;
    cluster.expect(
      time.l === stamped.data.l && time.c === stamped.data.c,
      `${stampText(stamped)} has one time, and its message carries (${time.l}, ${time.c})`,
      sent,
      'A message carries l and c of its sending: move the clock first, and then send it. Do not send the physical time, which may be behind l.',
    );
  }
}

/** Expects that the events of a process have these times, in order, and that there are no further events. */
export function expectHybridStamps(
  cluster: Cluster<HybridClocks>,
  node: NodeId,
  times: readonly HybridTime[],
  because: string,
): void {
  const stamped = cluster.outputs('stamped').filter((act) => act.node === node);
  if (stamped.length !== times.length) blameMissingEvent(cluster, node);
  const text = ({ l, c }: HybridTime): string => `(${l}, ${c})`;
  const wrong = times.findIndex((time, at) => {
    const told = stamped[at]?.data;
    return told === undefined || text(told) !== text(time);
  });
  const [receipt] = cluster.delivered(({ event }) => event === stamped[wrong]?.event);
  const sending = cluster.outputs('stamped').find(({ event }) => event === receipt?.sentBy);
  if (sending !== undefined) expectItsTimeIsSent(cluster, sending);
  cluster.expect(
    wrong === -1 && stamped.length === times.length,
    `the events of ${node} were given the times ${stamped.map(({ data }) => text(data)).join(' ') || 'none'}, ` +
      `and by the algorithm they have ${times.map(text).join(' ')}: ${because}`,
    stamped[wrong],
    adviceFor(cluster, stamped[wrong], times[wrong]),
  );
}

/** Expects that the events of a process report these readings of its physical clock, in order. */
export function expectReadings(
  cluster: Cluster<HybridClocks>,
  node: NodeId,
  readings: readonly number[],
): void {
  const stamped = cluster.outputs('stamped').filter((act) => act.node === node);
  for (const [at, reading] of readings.entries()) {
    const told = stamped[at];
    if (told === undefined) return;
    cluster.expect(
      told.data.physical === reading,
      `${node} says that its wall showed ${told.data.physical} at ${told.atMs} ms, and it showed ${reading}`,
      told,
      'physical is Math.floor(this.now()) of this very event, also if that is less than l or than the reading before. Only l never goes back. Do not round with `| 0`: that keeps only 32 bits.',
    );
  }
}

/** The rule for the half of a time that is wrong. Undefined if an event is missing, or one too many. */
function adviceFor(
  cluster: Cluster<HybridClocks>,
  told?: HybridStamped,
  right?: HybridTime,
): string | undefined {
  if (told === undefined || right === undefined) return undefined;
  return told.data.l === right.l ? ruleOfC(cluster, told) : ruleOfL(told);
}

function ruleOfL({ data }: HybridStamped): string {
  return data.event === 'receive'
    ? 'At a receipt, l is the greatest of three: l of the event before, l of the message, and Math.floor(this.now()).'
    : 'At an act or a sending, l is the greater of two: l of the event before, and Math.floor(this.now()). It never ticks. If your code does that, check that the event before stored its l in the clock, also if it was a receipt.';
}

function ruleOfC(cluster: Cluster<HybridClocks>, stamped: HybridStamped): string {
  const { data } = stamped;
  if (data.l < 0) return 'The clock begins at (0, 0) and never goes back, so l is never below 0.';
  return data.event === 'receive'
    ? (counterOfAReceipt(cluster, stamped) ??
        'Compare the new l with l of the event before and l of the message: so save the old l before you overwrite it. If it equals both, c is the greater of their counters plus 1. If it equals one, c is that counter plus 1. Only if the wall is greater than both is c 0.')
    : 'If l stays as it was, c grows by 1, also if the wall shows exactly l. Only if the wall makes l greater is c 0. If your code does that, check that the event before stored its c in the clock, also if it was a receipt.';
}
