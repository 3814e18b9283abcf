// The two databases of part C, and schedules of statements for them.

import type { ClusterSpec, Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { nodesOf, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered, type Asked, type Run } from '../run.ts';
import { statementsEnd } from './statement-rules.ts';
import { audit } from '../workloads.ts';

export const LOCKS = {
  name: 'locks',
  role: 'database-locks',
  level: 'serializable',
  reading: { work: 'bernstein-1987', section: 'Chapter 3, Two Phase Locking' },
  rule: isolation(
    'strict-serializable',
    'A read needs a shared lock, and an append an exclusive one. Keep both kinds until the transaction ends. A read that waited returns the list as it is when the lock is granted.',
  ),
  guide:
    'When a transaction ends, free its locks and look at every waiting statement again. Abort one transaction of each cycle of waits.',
} as const;

export const SNAPSHOTS = {
  name: 'snapshots',
  role: 'database-snapshots',
  level: 'snapshot-isolation',
  reading: { work: 'berenson-1995', section: '4.2 Snapshot Isolation' },
  rule: isolation(
    'snapshot-isolation',
    'Take the snapshot once, at the first statement of either kind, and read only from it. Abort a transaction if any key that it appends to has a version after its snapshot.',
  ),
  guide:
    'End every statement with finish or abort. Keep the appends of a transaction apart until it commits.',
} as const;

export type Design = typeof LOCKS | typeof SNAPSHOTS;

export function specOf({ role, rule }: Design): ClusterSpec<Transactions> {
  return {
    nodes: nodesOf({ client: 2, [role]: 1 }),
    invariants: [rule, statementsEnd],
    network: { delayMs: 1 },
  };
}

/** A transaction with the time of its first statement and the time between its statements. */
export type Planned = readonly [text: string, atMs: number, thinkMs: number, end?: 'rollback'];

export async function play(
  subject: Subject<Transactions>,
  design: Design,
  ...plan: readonly Planned[]
): Promise<{ cluster: Run; asked: Asked[] }> {
  const cluster = subject.cluster(specOf(design));
  const asked = plan.map(([text, atMs, thinkMs, end], at) =>
    cluster.request(
      `c${(at % 2) + 1}`,
      transact(text, { thinkMs, ...(end && { rollsBack: true }) }),
      { atMs },
    ),
  );
  await answered(cluster, ...asked);
  await audit(cluster);
  return { cluster, asked };
}

/** One schedule for each classic anomaly. The level decides which of them may happen. */
export const TEMPTATIONS: Readonly<Record<string, readonly Planned[]>> = {
  'write cycle': [
    ['append x, append y', 0, 100],
    ['append x, append y', 20, 0],
  ],
  'aborted read': [
    ['append x', 0, 100, 'rollback'],
    ['read x', 20, 0],
  ],
  'circular information flow': [
    ['append x, read y', 0, 100],
    ['append y, read x', 20, 100],
  ],
  'lost update': [
    ['read x, append x', 0, 100],
    ['read x, append x', 20, 100],
  ],
  'lost update of a second key': [
    ['append x, read y, append y', 0, 100],
    ['read y, append y', 120, 0],
  ],
  'read skew': [
    ['read x, read y', 0, 100],
    ['append x, append y', 20, 0],
  ],
  'unrepeatable read': [
    ['read x, read x', 0, 100],
    ['append x', 20, 0],
  ],
  'late snapshot': [
    ['append x, read y', 0, 100],
    ['append x, append y', 20, 0],
  ],
  'old version': [
    ['append y', 0, 0],
    ['read x, read y', 20, 100],
    ['append x, append y', 40, 0],
    ['append y', 60, 0],
  ],
  'write skew': [
    ['read x, append y', 0, 100],
    ['read y, append x', 20, 100],
  ],
};
