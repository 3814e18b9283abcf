// Part G. A scene of G39, in which a group waits for a shard for minutes, and the next configuration is there already.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { IN_G } from '../several-parts/designs.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';

const SITUATION =
  'The shard of x goes from g1 to g2, and then to g3. g1 and g2 could not reach each other for two minutes';
const ADVICE =
  'A move has no time limit. Until the shard arrives, its new group neither serves it nor takes the next configuration, its old group keeps it, and the messages of the move are repeated.';

export async function stuckMove(subject: Subject<Transactions>): Promise<void> {
  const cluster = longCluster(subject, IN_G, `${SITUATION}. ${ADVICE}`);
  await commits(cluster, 'c1', 'append x');
  cluster.partition(['s1'], ['s2']);
  for (const group of ['g2', 'g3']) cluster.request(MASTER, assign(group));
  await longWait(cluster);
  cluster.heal();
  await answeredIn(cluster, cluster.request('c2', transact('read x')), SITUATION, ADVICE);
}
