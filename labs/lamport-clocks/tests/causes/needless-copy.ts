// Part B: explains a copy that a sender makes outside its timer.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';

const ON_A_REQUEST =
  'In onRequest, send only the new text, once. The earlier texts are under way: leave their retries to the timer.';
const ON_A_MESSAGE =
  'An acknowledgement does not say that the later texts are lost: they are under way. Forget what it confirms, do not answer it, and leave the retries to the timer.';

/** Finds the first message that a node has sent before, if a request or an arriving message made it send the copy. */
export function copyOutsideTheTimer(
  cluster: Cluster<FifoLinks>,
  sender: NodeId,
): StallCause<FifoLinks> | undefined {
  const firsts = new Map<string, number>();
  for (const sent of cluster.sent(({ node }) => node === sender)) {
    const key = JSON.stringify([sent.to, sent.message]);
    const first = firsts.get(key);
    if (first === undefined) {
      firsts.set(key, sent.event);
      continue;
    }
    const { kind } = cluster.acts.find(({ event }) => event === sent.event) ?? sent;
    if (kind !== 'requested' && kind !== 'delivered') return undefined;
    const when = kind === 'requested' ? 'it was given a text' : 'a reply arrived';
    return {
      sentence: `${sender} repeated its message of #${first} when ${when}, at #${sent.event}`,
      at: sent,
      advice: kind === 'requested' ? ON_A_REQUEST : ON_A_MESSAGE,
    };
  }
  return undefined;
}
