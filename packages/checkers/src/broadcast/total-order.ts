import {
  type BroadcastRun,
  type BroadcastVerdict,
  deliveriesOf,
  HOLDS,
  indexRun,
  type Uniformity,
  violated,
} from './run.ts';

/**
 * Total order: two processes that both deliver two messages deliver them in the same order. Messages that only
 * one of them delivers are ignored here. So a process may skip a message and then crash, which no property of a broadcast
 * forbids: for replicas of a state machine, also compare their deliveries as prefixes.
 *
 * @throws {BroadcastRunError} for an event that cannot happen
 * @see Hadzilacos and Toueg 1994 (atomic broadcast); Cachin, Guerraoui and Rodrigues 2011, modules 6.1 and 6.2 (uniform)
 */
export function checkTotalOrder(run: BroadcastRun, options: Uniformity = {}): BroadcastVerdict {
  const deliveries = deliveriesOf(indexRun(run), options);
  for (const [index, [one, deliveredByOne]] of deliveries.entries()) {
    for (const [other, deliveredByOther] of deliveries.slice(index + 1)) {
      let last: { message: string; at: number; otherAt: number } | undefined;
      // Comparing neighbours is enough: if the orders differ, some neighbours are swapped.
      for (const [message, at] of deliveredByOne) {
        const otherAt = deliveredByOther.get(message);
        if (otherAt === undefined) continue;
        if (last !== undefined && otherAt < last.otherAt) {
          const why = `${one} delivered ${last.message} before ${message}, and ${other} ${message} before ${last.message}`;
          return violated(why, [last.at, at, otherAt, last.otherAt]);
        }
        last = { message, at, otherAt };
      }
    }
  }
  return HOLDS;
}
