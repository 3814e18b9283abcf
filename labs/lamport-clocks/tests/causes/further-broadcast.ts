// Part D: explains why a broadcast that came too early is never delivered, by a run in which one more broadcast follows.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { CausalBroadcast } from '../../contract.ts';
import { undeliveredBroadcasts } from '../broadcast.ts';
import { whyHeldBack } from './not-delivered.ts';
import { handedOver } from './payloads.ts';

const DELIVERED_MS = 300;

/**
 * Runs a cluster for `forMs`. If a broadcast then waits although it is due, finds out whether its receiver still has it.
 *
 * @param cluster a run without invariants, so that only the test itself reports.
 */
export async function whatFreesIt(
  cluster: Cluster<CausalBroadcast>,
  forMs: number,
): Promise<Omit<StallCause<CausalBroadcast>, 'at'> | undefined> {
  await cluster.runFor(forMs);
  if (undeliveredBroadcasts(cluster) === 0) return undefined;
  const stuck = whyHeldBack(cluster)?.cameTooEarly;
  if (stuck === undefined) return undefined;
  const { node, from, number } = stuck;
  const other = cluster.nodes.find((one) => one !== node && one !== from);
  if (other === undefined) return undefined;
  const freed = cluster.outputs('delivered').findLast((act) => {
    const arrival = handedOver(cluster.acts, act.data.from, node)[act.data.number - 1];
    return act.node === node && arrival !== undefined && arrival.act.event < act.event;
  });

  cluster.request(other, { kind: 'broadcast', text: 'anything else' });
  await cluster.runFor(DELIVERED_MS);
  const isDelivered = cluster
    .outputs('delivered')
    .some((act) => act.node === node && act.data.from === from && act.data.number === number);
  if (isDelivered) {
    return {
      sentence: `In a run in which one more broadcast arrives later, ${node} does deliver it`,
      advice: `So ${node} has kept it, and stopped looking too soon. Each delivery may free any broadcast that waits, also one that you have just passed over. Go through all of them again and again, until a whole pass delivers nothing. If you take entries out of a list while you go through it, see whether that skips the next one.`,
    };
  }
  const later = 'One more broadcast does not free it either';
  if (freed === undefined) {
    return {
      sentence: `${later}, and ${node} has delivered no broadcast that had to wait`,
      advice: `Keep a broadcast that comes too early: several of one sender may wait. If it is still in the fields of ${node}, try your rule on all that wait after each delivery, each with its own sender and not that of the latest message.`,
    };
  }
  return {
    sentence: `${later}, though ${node} did deliver '${freed.data.text}', which had waited too`,
    advice: `See what the delivery at #${freed.event} did to the fields of ${node}. It has to raise the entry of ${freed.data.from}, not that of the sender of the latest message. And it takes out only that one broadcast: several of one sender may wait, and two senders may use the same number.`,
  };
}
