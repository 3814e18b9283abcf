// Part E: explains a stall by a word that came before the broadcast that it settles.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { handedOver } from './payloads.ts';

type Cause = StallCause<TotalOrderBroadcast>;

const BY_THE_PEER =
  'Keep the latest time for each peer, not with a broadcast: an acknowledgement may overtake its broadcast.';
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
    if (!wasIdle(acts, nodes, node, word.event, receiptEvent)) {
      return { ...cause, advice: `${cause.advice} ${BY_THE_PEER}` };
    }
    return {
      ...cause,
      sentence: `${cause.sentence}. The last word of ${peer} came at #${word.event}, before the broadcast itself`,
      advice: `${KEEP_THE_WORD} ${cause.advice}`,
    };
  }
  return cause;
}

/** Whether a process had delivered all broadcasts that it knew of, just before some event from `first` to `last`. */
function wasIdle(
  acts: readonly Act<TotalOrderBroadcast>[],
  nodes: readonly NodeId[],
  node: NodeId,
  first: number,
  last: number,
): boolean {
  const own = acts.filter((act) => act.node === node);
  const known = [
    ...own.filter(({ kind }) => kind === 'requested'),
    ...nodes
      .flatMap((peer) => handedOver(acts, peer, node))
      .flatMap(({ act, payload }) => (payload.kind === 'broadcast' ? [act] : [])),
  ];
  const delivered = own.filter(({ kind }) => kind === 'output');
  const countBefore = (some: typeof acts, event: number): number =>
    some.filter((act) => act.event < event).length;
  return own.some(
    ({ event }) =>
      event >= first &&
      event <= last &&
      countBefore(known, event) === countBefore(delivered, event),
  );
}
