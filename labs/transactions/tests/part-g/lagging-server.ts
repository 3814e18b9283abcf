// Part G. A scene of G6. A server hears of a move before it has read the earlier entries of its log.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { invariants, MOVE_MS, rule, store } from './groups.ts';

const SITUATION =
  's4 heard that the shard of x goes to g2 before it had read the entries of r1. Then it was the only server of g1';
const ADVICE =
  'All servers of a group must get the same state from the same entries. So what onEntry changes must not depend on a field that onMessageFrom or onTick sets, such as the latest configuration. And any server must be able to hand a shard over.';

export async function laggingServer(subject: Subject<Transactions>): Promise<void> {
  const inOrder = isolation('strict-serializable', `${SITUATION}. ${ADVICE}`);
  const cluster = store(subject, {
    invariants: invariants.map((one) => (one === rule ? inOrder : one)),
    network: { delayMs: 5 },
  });
  cluster.cutOneWay('l1', 's4');
  await commits(cluster, 'c1', 'append x');
  await cluster.runFor(100);
  cluster.crash('s1');
  cluster.request(MASTER, assign('g2'));
  await cluster.runFor(100);
  cluster.heal();
  await cluster.runFor(MOVE_MS);
  await answeredIn(cluster, cluster.request('c2', transact('read x')), SITUATION, ADVICE);
}
