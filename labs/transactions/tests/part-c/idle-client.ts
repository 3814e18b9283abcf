// Part C. Scenes of C3 and C15, in which a client is cut off for minutes in the middle of a transaction.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { answered, type Asked, ends, isolate, type Run } from '../run.ts';
import { audit } from '../workloads.ts';
import { LOCKS, SNAPSHOTS, specOf } from './schedules.ts';

const READER = 'read x, read y';

/** The second rival is for a database that looks at the time only when a statement comes. */
async function idleAmongRivals(cluster: Run, text: string): Promise<[Asked, ...Asked[]]> {
  const idle = cluster.request('c1', transact(text, { thinkMs: 200 }));
  await cluster.runFor(100);
  isolate(cluster, 'c1');
  const first = cluster.request('c2', transact('append x, append y'));
  await longWait(cluster);
  const second = cluster.request('c2', transact('append z'));
  await cluster.runFor(100);
  cluster.heal();
  await answered(cluster, idle, first, second);
  return [idle, first, second];
}

export async function idleHolder(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'r1 had a lock on x while c1 was cut off for two minutes. A lock lasts until its transaction ends, and a statement waits for it without a timeout. Abort a transaction only on a cycle of waits.';
  const design = { nodes: specOf(LOCKS).nodes, level: 'strict-serializable' } as const;
  for (const text of [READER, 'append x, read x']) {
    const cluster = longCluster(subject, design, advice);
    for (const one of await idleAmongRivals(cluster, text))
      await ends(cluster, one, 'committed', 'there was no deadlock', advice);
    await audit(cluster);
  }
}

export async function idleSnapshot(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'r1 was open while c1 was cut off for two minutes. A transaction keeps its snapshot for any time, and a commit after that snapshot is a conflict however old it is.';
  const design = { nodes: specOf(SNAPSHOTS).nodes, level: SNAPSHOTS.level };
  for (const text of [READER, 'read x, append x']) {
    const cluster = longCluster(subject, design, advice);
    const [idle] = await idleAmongRivals(cluster, text);
    if (text === READER) await ends(cluster, idle, 'committed', 'it only reads', advice);
    await audit(cluster);
  }
}
