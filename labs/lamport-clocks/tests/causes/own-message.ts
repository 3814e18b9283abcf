// Parts D and F: points out that a wrong receipt is that of a message to the process itself.

import type { Cluster, Protocol } from '@netsplit/harness';

/** Adds to the advice for an event, if the process got a message of its own in that event. */
export function withOwnMessage<P extends Protocol>(
  advice: string | undefined,
  cluster: Cluster<P>,
  event: number,
): string | undefined {
  const [receipt] = cluster.delivered((act) => act.event === event && act.from === act.node);
  if (advice === undefined || receipt === undefined) return advice;
  return `${advice} ${receipt.node} sent this message to itself: the rule holds for it as for any other.`;
}
