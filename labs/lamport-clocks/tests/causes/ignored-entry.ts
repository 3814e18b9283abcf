// Part D: explains a delivery before its causes, where the vector of the broadcast counts them.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { CausalBroadcast } from '../../contract.ts';
import { handedOver } from './payloads.ts';

/** Finds the first delivery that an entry of its vector forbade. Call it only if all vectors are right. */
export function ignoredEntry(
  cluster: Cluster<CausalBroadcast>,
): StallCause<CausalBroadcast> | undefined {
  const counts = new Map<string, number>();
  for (const delivery of cluster.outputs('delivered')) {
    const { node, event, data } = delivery;
    const had = (from: string): number => counts.get(`${from}>${node}`) ?? 0;
    counts.set(`${data.from}>${node}`, had(data.from) + 1);
    const vector = handedOver(cluster.acts, data.from, node)[data.number - 1]?.payload.vector ?? {};
    const ahead = cluster.nodes.find((from) => (vector[from] ?? 0) > had(from));
    if (ahead === undefined) continue;
    if (ahead === data.from) return undefined;
    const timer = cluster.acts.some((act) => act.kind === 'timer' && act.event === event)
      ? 'The delivery came from a timer, and no timeout may free a broadcast. '
      : '';
    const missing =
      had(ahead) === 0 && (timer !== '' || !waitedForAMissingEntry(cluster, delivery))
        ? `${node} may have no entry for ${ahead} yet, and a comparison with undefined is always false: write (delivered[name] ?? 0). `
        : '';
    return {
      sentence: `Its vector is right: it counts ${vector[ahead]} of the broadcasts of ${ahead}, and ${node} had delivered ${had(ahead)}`,
      at: delivery,
      advice: `${timer}The receiver has to hold the broadcast back for the entry of ${ahead}. ${missing}Compare each entry of the message's vector with your own, as numbers: all of them have to fit, not just one. Only the sender's entry may be greater, by 1. Raise your own entry only when you deliver: do not merge a vector when it arrives.`,
    };
  }
  return undefined;
}

/** Whether the broadcast was held back on arrival, when all that it lacked came from processes that the receiver had no entry for. */
function waitedForAMissingEntry(
  cluster: Cluster<CausalBroadcast>,
  { node, event, data }: OutputAct<CausalBroadcast, 'delivered'>,
): boolean {
  const arrival = handedOver(cluster.acts, data.from, node)[data.number - 1];
  if (arrival === undefined || arrival.act.event === event) return false;
  const before = cluster
    .outputs('delivered')
    .filter((act) => act.node === node && act.event < arrival.act.event);
  return cluster.nodes.every((from) => {
    const had = before.filter((act) => act.data.from === from).length;
    if (from === data.from) return had === data.number - 1;
    return had === 0 || had >= (arrival.payload.vector[from] ?? 0);
  });
}
