// Part D. Scenes for a client that saves calls: it shares or reuses timestamps, or commits a single key without a lock.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered, type Run } from '../run.ts';
import { IN_D } from '../several-parts/designs.ts';
import { audit } from '../workloads.ts';

const guide = 'First make D2 and D3 pass.';
const UPDATE = transact('read x, append x');

function hold(cluster: Run, link: [string, string], atMs: number, untilMs: number): void {
  cluster.inject({ kind: 'hold', links: [link], atMs, forMs: untilMs - atMs });
}

async function oldStart(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'c1 had called the oracle for r1 before r2 committed. A start timestamp must come from a call that is sent after the request.';
  for (const isUnderWay of [false, true]) {
    const cluster = longCluster(subject, IN_D, `${guide} ${advice}`);
    if (isUnderWay) hold(cluster, [ORACLE, 'c1'], 0, 40);
    cluster.request('c1', transact('read x'));
    await answered(cluster, cluster.request('c2', UPDATE));
    await cluster.runFor(0.5);
    await answered(cluster, cluster.request('c1', transact('read x')));
  }
}

/** c1 has just committed, and c2 commits before the next transaction of c1 begins. */
async function afterOwnCommit(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'c2 committed r2 between two transactions of c1. No timestamp of r1 can serve as the start of r3, not even its commit timestamp: ask the oracle after each request.';
  for (const steps of ['read x', 'read x, append y']) {
    const cluster = longCluster(subject, IN_D, `${guide} ${advice}`);
    await answered(cluster, cluster.request('c1', transact('append z')));
    await answered(cluster, cluster.request('c2', UPDATE));
    await cluster.runFor(0.5);
    await answered(cluster, cluster.request('c1', transact(steps)));
  }
}

/** c2 reads x after the oracle has given r2 a commit timestamp, and before r1 locks x. */
async function oldCommit(subject: Subject<Transactions>): Promise<void> {
  const advice =
    "The oracle's reply for r2 was under way while r1 took its locks. A commit timestamp must come from a call that is sent after the last prewrite.";
  const cluster = longCluster(subject, IN_D, `${guide} ${advice}`);
  hold(cluster, ['c1', storeOf('x')], 0, 25);
  hold(cluster, [ORACLE, 'c1'], 4.5, 45);
  hold(cluster, ['c2', storeOf('y')], 0, 100);
  cluster.request('c1', transact('append x, append y'));
  cluster.request('c1', transact('append z'));
  await answered(cluster, cluster.request('c2', transact('read x, read y'), { atMs: 15 }));
}

/** c1 pauses at each of its steps. c2 reads x meanwhile, and writes it after c1. */
async function singleKey(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'Even a single key needs its lock before the commit timestamp. Otherwise a later transaction may read the key, and then take the write for a part of its snapshot.';
  for (const atMs of [3.5, 5.5, 7.5]) {
    const cluster = longCluster(subject, IN_D, `${guide} ${advice}`);
    cluster.inject({ kind: 'pause', node: 'c1', atMs, forMs: 15 });
    cluster.inject({ kind: 'pause', node: 'c2', atMs: 13.5, forMs: 25 });
    await answered(
      cluster,
      cluster.request('c1', UPDATE),
      cluster.request('c2', UPDATE, { atMs: 10 }),
    );
    await audit(cluster);
  }
}

export const freshTimestamps = labTest<Transactions>({
  id: 'D33',
  title: 'a start timestamp is newer than its request, and a commit timestamp newer than its locks',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide,
  run: async (subject) => {
    for (const scene of [oldStart, afterOwnCommit, oldCommit, singleKey]) await scene(subject);
  },
});
