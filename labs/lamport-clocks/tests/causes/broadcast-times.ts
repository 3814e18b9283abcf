// Part E: explains a wrong order of deliveries, or a stall, by a clock that broke its rules.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { handedOver, transmitted } from './payloads.ts';

/** Finds a broadcast whose time is not greater than that of each message that its sender had sent, and each broadcast that it had got. */
export function broadcastTimeTooSmall({
  acts,
  nodes,
}: Cluster<TotalOrderBroadcast>): StallCause<TotalOrderBroadcast> | undefined {
  for (const node of nodes) {
    const sent = nodes.flatMap((peer) => transmitted(acts, node, peer));
    // The order holds also if an acknowledgement does not move the clock of its receiver.
    const got = nodes.flatMap((peer) => handedOver(acts, peer, node));
    const seen = [...sent, ...got.filter(({ payload }) => payload.kind === 'broadcast')];
    for (const { act, payload } of sent) {
      if (payload.kind !== 'broadcast') continue;
      const earlier = seen.find(
        (one) => one.act.event < act.event && one.payload.time >= payload.time,
      );
      if (earlier === undefined && payload.time > 0) continue;
      const before =
        earlier === undefined
          ? 'at which its clock began'
          : `after it ${earlier.act.kind === 'sent' ? 'sent' : 'got'} the time ${earlier.payload.time} at #${earlier.act.event}`;
      return {
        sentence: `${node} gave its broadcast at #${act.event} the time ${payload.time}, ${before}`,
        at: act,
        advice:
          "A broadcast is an event: add 1 to the clock before you give it its time. And at a receipt, take the greater of your time and the message's, and add 1.",
      };
    }
  }
  return undefined;
}
