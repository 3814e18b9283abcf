// Part F. A scene of F32: the first reply to a prepare arrives while the release of that lock is being lost.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered, WITHIN_MS } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';

const LATE_MS = 6 * PATIENCE_MS;
const advice =
  'A late reply to a prepare does not acknowledge the release. Check the kind of each reply, and repeat the release until the store has replied to that.';

export async function lateVote(subject: Subject<Transactions>): Promise<void> {
  const cluster = longCluster(subject, IN_F, advice);
  cluster.inject({ kind: 'link', atMs: 0, from: 's1', to: 'c1', delayMs: LATE_MS, forMs: 10 });
  const writer = cluster.request('c1', transact('append x'));
  await answered(cluster, writer);
  cluster.cutOneWay('c1', 's1');
  await cluster.runFor(LATE_MS + PATIENCE_MS);
  cluster.heal();
  const at = cluster.delivered(({ from, node }) => from === 's1' && node === 'c1').at(-1);
  const reader = cluster.request('c2', transact('read x'));
  await cluster.runUntil(() => reader.answered, {
    withinMs: WITHIN_MS,
    what: `c2 answers ${reader.id} (read x)`,
    cause: () => ({
      sentence: `${writer.id} may still have its lock on x. After its answer, c1 could not reach s1 for ${LATE_MS + PATIENCE_MS} ms. The first reply of s1 took ${LATE_MS} ms, and came in that time`,
      at,
      advice,
    }),
  });
}
