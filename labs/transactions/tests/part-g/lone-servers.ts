// Part G. Only one server of each group runs. Its place in the group may differ from group to group.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, serversOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { afterEachSend, type Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { store, SWAP } from './groups.ts';

const LOSS_MS = 100;

/** One server of g1 and one of g2. Either group may coordinate, so each has its first server once. */
export const UNLIKE_PAIRS = [
  ['s1', 's5'],
  ['s4', 's2'],
] as const;

/** A cluster with two servers in each group. Of g1 and g2, only the servers of `pair` run. */
export async function withOnly(
  subject: Subject<Transactions>,
  pair: readonly string[],
): Promise<Run> {
  const cluster = store(subject, { network: { delayMs: 5 } });
  await cluster.runFor(1);
  for (const survivor of pair)
    for (const server of serversOf(groupOf(survivor), cluster.nodes))
      if (server !== survivor) cluster.crash(server);
  return cluster;
}

/** A scene of G29. The two survivors have to find each other, and to repeat each step of a transaction. */
export async function loneServers(subject: Subject<Transactions>): Promise<void> {
  for (const pair of UNLIKE_PAIRS) {
    const survivors = `Of g1 and g2, only ${pair.join(' and ')} run`;
    const calm = await withOnly(subject, pair);
    await answeredIn(
      calm,
      calm.request('c1', transact(SWAP)),
      survivors,
      'Any server of one group must reach any server of another. Send to all servers of that group, or to another one at each retry.',
    );
    await calm.runFor(20);
    for (const atMs of afterEachSend(calm, ['l1'], 12)) {
      const cluster = await withOnly(subject, pair);
      const links = pair.flatMap((from) =>
        [...pair, 'c1'].filter((to) => to !== from).map((to): [string, string] => [from, to]),
      );
      cluster.inject({ kind: 'cut', atMs, links, forMs: LOSS_MS });
      for (const client of ['c1', 'c2'])
        await answeredIn(
          cluster,
          cluster.request(client, transact(SWAP)),
          `${survivors}. For ${LOSS_MS} ms of r1, their messages to each other and to c1 were lost`,
          'First make G2 pass. Any server may be the only one left, so no fixed server can be the leader. Each repeats the open messages of its group in onTick, and replies to copies, also to a repeated request of a client.',
        );
    }
  }
}
