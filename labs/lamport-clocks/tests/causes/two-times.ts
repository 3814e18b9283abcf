// Explains a wrong order by a request or a broadcast that has different times at different processes.

import type { Act } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { transmitted } from './payloads.ts';

/** Finds a request or a broadcast that its process sent to two peers with different times. */
export function sentWithTwoTimes<P extends Mutex | TotalOrderBroadcast>(
  acts: readonly Act<P>[],
  nodes: readonly NodeId[],
  kind: 'request' | 'broadcast',
): { readonly sentence: string; readonly at: Act<P>; readonly advice: string } | undefined {
  for (const { node, event } of acts.filter((act) => act.kind === 'requested')) {
    const sent = nodes.flatMap((peer) =>
      transmitted(acts, node, peer)
        .filter(({ act, payload }) => act.event === event && payload.kind === kind)
        .slice(-1)
        .map(({ act, payload }) => ({ act, peer, time: payload.time })),
    );
    const [first] = sent;
    const other = sent.find(({ time }) => time !== first?.time);
    if (first === undefined || other === undefined) continue;
    return {
      sentence: `At #${event} ${node} sent one ${kind} with the time ${first.time} to ${first.peer}, and with the time ${other.time} to ${other.peer}`,
      at: first.act,
      advice: `A ${kind} is one event, and needs the same time in every queue. Add 1 to the clock once, not once for each peer, and send that time with transmitToAll.`,
    };
  }
  return undefined;
}
