// Checks the times that processes gave to their events.

import type { Cluster, DeliveredAct, RequestedAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { LamportClocks } from '../contract.ts';

export const ONE_STAMP_EACH =
  "Each act, each sending and each receipt is one event, with one output('stamped', …). A second copy of a message is received a second time, and a message that was overtaken is received too: drop neither.";

/** Expects exactly one time for each act, each sending and each receipt. */
export function expectEveryEventStamped(cluster: Cluster<LamportClocks>): void {
  const stamped = new Map<number, number>();
  for (const { event } of cluster.outputs('stamped')) {
    stamped.set(event, (stamped.get(event) ?? 0) + 1);
  }
  for (const event of cluster.acts) {
    if (event.kind !== 'requested' && event.kind !== 'delivered') continue;
    if (event.kind === 'requested' && event.request.kind === 'arrange') continue;
    const times = stamped.get(event.event) ?? 0;
    cluster.expect(
      times === 1,
      `${event.node} ${deed(event)} and gave ${times} times to it: output('stamped', …) once in each event`,
      event,
      ONE_STAMP_EACH,
    );
  }
}

function deed(event: RequestedAct<LamportClocks> | DeliveredAct<LamportClocks>): string {
  if (event.kind === 'delivered') return 'received a message';
  return event.request.kind === 'act' ? 'acted' : 'sent a message';
}

/** Expects that the events of a process have these times, in order, and that there are no further events. */
export function expectTimes(
  cluster: Cluster<LamportClocks>,
  node: NodeId,
  times: readonly number[],
  because: string,
  advice?: string,
): void {
  const stamped = cluster.outputs('stamped').filter((act) => act.node === node);
  const wrong = times.findIndex((time, index) => stamped[index]?.data.time !== time);
  const told = stamped.map(({ data }) => data.time).join(', ') || 'none';
  cluster.expect(
    wrong === -1 && stamped.length === times.length,
    `the events of ${node} were given the times ${told}, and by the rules they have ${times.join(', ')}: ${because}`,
    stamped[wrong],
    advice,
  );
}
