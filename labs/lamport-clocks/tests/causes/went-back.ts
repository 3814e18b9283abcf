// Explains a stall by messages whose times go back.

import type { Act, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { transmitted } from './payloads.ts';

/** Finds a message of `from` to `to` whose time is smaller than that of the message before it. */
export function timeWentBack<P extends Mutex | TotalOrderBroadcast>(
  acts: readonly Act<P>[],
  from: NodeId,
  to: NodeId,
): StallCause<P> | undefined {
  let before = 0;
  for (const { act, payload } of transmitted(acts, from, to)) {
    const { time } = payload;
    if (time < before) {
      return {
        sentence: `${from} sent ${to} a message with the time ${time} at #${act.event}, after one with the time ${before}`,
        at: act,
        advice:
          "Every message carries the time of its own sending, not that of an earlier event. And a clock never goes back: at a receipt, take the greater of your time and the message's, and add 1.",
      };
    }
    before = time;
  }
  return undefined;
}
