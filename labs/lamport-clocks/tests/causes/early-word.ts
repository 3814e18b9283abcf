// Part E: explains a stall by a word that came before the broadcast that it settles.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { handedOver } from './payloads.ts';

type Cause = StallCause<TotalOrderBroadcast>;

const KEEP_THE_WORD =
  'An acknowledgement may overtake its broadcast. Note the time of every message, also while the queue is empty, and keep it when the queue runs empty.';

/**
 * Adds to a cause that the last word of some peer came before the broadcast that waits.
 * @param receiptEvent the event in which `node` got that broadcast
 */
export function withEarlyWord(
  cause: Cause,
  { acts, nodes }: Cluster<TotalOrderBroadcast>,
  node: NodeId,
  receiptEvent: number | undefined,
): Cause {
  if (receiptEvent === undefined) return cause;
  for (const peer of nodes) {
    const word = handedOver(acts, peer, node).at(-1)?.act;
    if (word === undefined || word.event >= receiptEvent) continue;
    return {
      ...cause,
      sentence: `${cause.sentence}. The last word of ${peer} came at #${word.event}, before the broadcast itself`,
      advice: `${KEEP_THE_WORD} ${cause.advice}`,
    };
  }
  return cause;
}
