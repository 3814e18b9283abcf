// Waits for the answer to a leave, and says how far the handover has come if none arrives.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { confirmedByAll } from '../causes/ended-handover.ts';
import { contains, isRecent, type Item, unconfirmed } from '../causes/sent-values.ts';
import { type Asked, EVENTUALLY_MS, type Store } from '../store.ts';

type Cause = StallCause<ConsistentHashing>;

/** The only value that a node has to hand over. */
export interface Handover extends Item {
  readonly keepers: readonly NodeId[];
  /** The steps of the scene, as the first sentence of a failure. */
  readonly story: string;
  /** For a node that still has the value, if the run shows no lost or missing message. */
  readonly advice: string;
}

export async function expectHandoverEnds(
  store: Store,
  leave: Asked,
  handover: Handover,
): Promise<void> {
  const { node } = leave;
  const { key, keepers, story, advice } = handover;
  const atMs = store.nowMs + EVENTUALLY_MS - 100;
  const look = store.request(node, { kind: 'look', key }, { atMs });
  await store.runUntil(() => leave.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${node} is asked to leave, and answers`,
    cause: () => {
      if (look.response?.kind !== 'kept') return { sentence: story, at: leave };
      if (look.response.values.length === 0) {
        return {
          sentence: `${story}. ${node} has deleted ${key}, its only key`,
          at: look,
          advice:
            'Keep the id of a leave until you answer it, also when the members change. Whenever you delete a key, check whether it was the last one, and then answer done.',
        };
      }
      const cause =
        confirmedByAll(store, leave, handover, keepers) ??
        unconfirmed(store, node, handover) ??
        whyNotArrived(store, leave, handover);
      const sentence = `${story}. ${node} still has ${key}`;
      return cause === undefined
        ? { sentence, at: leave, advice }
        : { advice, ...cause, sentence: `${sentence}. ${cause.sentence}` };
    },
  });
}

/** The node no longer sends the value, although a keeper has not got it since the leave. */
function whyNotArrived(store: Store, leave: Asked, handover: Handover): Cause | undefined {
  const { node, invokedAtMs } = leave;
  const { value, keepers } = handover;
  const all = store.sent(({ message }) => contains(message, handover));
  const own = all.filter((act) => act.node === node && act.atMs >= invokedAtMs);
  // Perhaps the messages encode their values.
  if (all.length === 0 || own.some((act) => isRecent(store, act))) return undefined;
  const arrivals = store.delivered(
    ({ from, atMs, message }) =>
      from === node && atMs >= invokedAtMs && contains(message, handover),
  );
  const keeper = keepers.find((one) => !arrivals.some((act) => act.node === one));
  if (keeper === undefined) return undefined;
  const last = own.findLast(({ to }) => to === keeper);
  return last === undefined
    ? {
        sentence: `It has not sent "${value}" to ${keeper} since it was asked to leave`,
        at: leave,
        advice:
          'A node that leaves sends each key to all keepers of that key, also to those that kept it before. It does so although this.isMember() is false.',
      }
    : {
        sentence: `It last sent "${value}" to ${keeper} in #${last.event}, and that message did not arrive`,
        at: last,
        advice:
          'Send a key again by a timer until each keeper has confirmed it, however long that takes. Keep that timer running when this.isMember() is false.',
      };
}
