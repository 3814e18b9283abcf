// Part D. Scenes of D21 and D24. A client knows something about a lock from another of its transactions, and must not rely on it.

import { nameOf, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered, type Run } from '../run.ts';
import { audit } from '../workloads.ts';
import { scene, untilAct, untilLocked, untilNextWrite } from './row-changes.ts';

const KEYS = ['x', 'y'];

/** Both are below RETRY_MS, so no retry comes in between. */
const SHORT_MS = 10;
const LATE_MS = 30;

function cutFromStores(cluster: Run, client: string, keys: readonly string[], forMs: number): void {
  const links = keys.map((key): [string, string] => [client, storeOf(key)]);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs });
}

/** The reader reaches `early` before the writer gets its commit timestamp, and `late` after the commit. */
export async function readsBeforeTheTimestamp(
  subject: Subject<Transactions>,
  early: string,
  late: string,
): Promise<void> {
  const cluster = scene(
    subject,
    'The oracle had made the commit timestamp of r1 before r2 began at the same client, but its reply was slow. So a writer that has no commit timestamp yet may still commit below the reader. A read waits for its lock as for any other.',
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  await untilAct(
    cluster,
    writer,
    'asks for a commit timestamp',
    (act) => act.kind === 'sent' && act.to === ORACLE,
  );
  const slow = { from: ORACLE, to: 'c1', delayMs: LATE_MS };
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, forMs: 1, ...slow });
  await cluster.runFor(1);
  cutFromStores(cluster, 'c1', [late], SHORT_MS);
  await answered(cluster, writer, cluster.request('c1', transact(`read ${early}, read ${late}`)));
}

/** The writer has been answered, but its secondary lock is still there. */
export async function readsAfterTheAnswer(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 had committed r1, but its call to replace the secondary lock was lost. Then it began r2. The lock of a transaction that has ended may hide a commit, so a read does not pass it, not even at the same client.',
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  await untilNextWrite(cluster, writer);
  cutFromStores(cluster, 'c1', KEYS, SHORT_MS);
  await answered(cluster, writer);
  await cluster.runFor(SHORT_MS);
  await answered(cluster, cluster.request('c1', transact('read x, read y')));
}

/** Two readers clean up after a slow writer. The first write of their client is lost, and the writer goes on before the retry. */
export async function cleansUpTwice(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(
    subject,
    `r2 and r3 of c2 both met the lock of the paused r1 on ${key}. The first write-row of c2 was lost, and r1 went on. A rollback that was only sent decides nothing: remove a secondary lock only after a reply has shown the primary row without its lock and without the commit.`,
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1' });
  const first = cluster.request('c2', transact(`read ${key}`));
  await cluster.runFor(SHORT_MS);
  const second = cluster.request('c2', transact(`read ${key}`));
  await untilAct(
    cluster,
    first,
    'sends a write-row',
    (act) => act.kind === 'sent' && act.node === 'c2' && nameOf(act.message) === 'write-row',
  );
  cutFromStores(cluster, 'c2', KEYS, 1);
  await cluster.runFor(LATE_MS);
  cluster.resume('c1');
  await answered(cluster, writer, first, second);
  await audit(cluster, 'c3');
}
