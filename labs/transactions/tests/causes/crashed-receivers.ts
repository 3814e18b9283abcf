// Part G. Explains a stall by a node that repeats its messages only to the crashed servers of a group.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, serversOf } from '../../given.ts';

/** A node that picks one of three servers at random misses the running one so often in 3 of 10,000 runs. */
const FEWEST_TRIES = 20;

export function crashedReceivers(
  cluster: Cluster<Transactions>,
  client: string,
): StallCause<Transactions> | undefined {
  const servers = cluster.nodes.filter((node) => node.startsWith('s'));
  const groups = [...new Set(servers.map(groupOf))].map((group) => serversOf(group, servers));
  const since = cluster.acts.findLast(({ kind }) => kind === 'crashed')?.event ?? Infinity;
  const sent = cluster.sent(({ event }) => event > since);
  for (const senders of [[client], ...groups]) {
    for (const receivers of groups.filter((group) => group !== senders)) {
      const tries = sent.filter(({ node, to }) => senders.includes(node) && receivers.includes(to));
      const running = receivers.find((server) => cluster.isUp(server));
      const at = tries.at(-1);
      if (at === undefined || running === undefined || tries.length < FEWEST_TRIES) continue;
      if (tries.some(({ to }) => cluster.isUp(to))) continue;
      return {
        sentence: `${at.node} still sends to ${at.to} in #${at.event}, which has crashed. ${running} of the same group runs, and ${at.node} has sent it nothing since the last crash`,
        at,
        advice:
          'Any server of a group may be the only one that runs. Send to all of them, or to the next one with each retry.',
      };
    }
  }
  return undefined;
}
