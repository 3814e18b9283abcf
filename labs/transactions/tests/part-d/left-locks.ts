// Part D. Scenes of D21, in which readers judge the locks that crashed writers have left.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

/** Twice the patience, a retry at its longest interval, and the clean-up. */
const LONGEST_WAIT_MS = 4 * PATIENCE_MS;

/** One writer has committed and the other has not. Their locks are met in both orders, by one reader or by two. */
export async function meetsTwoWriters(subject: Subject<Transactions>, key: string): Promise<void> {
  const both = [`read ${key}1`, `read ${key}2`];
  for (const texts of [[both.join(', ')], both]) {
    for (const [committed, open] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const situation = `c1 crashed after its commit, and c2 before its own. c3 met the locks of both, on ${key}1 and ${key}2, ${texts.length === 1 ? 'in one transaction' : 'in two transactions at once'}`;
      const advice =
        'Each lock has its own owner, primary and outcome. Let no two clean-ups share these.';
      const cluster = scene(subject, `${situation}. ${advice}`);
      const writer = await untilLocked(cluster, 'c1', [`x${committed}`, `y${committed}`]);
      await untilNextWrite(cluster, writer);
      cluster.crash('c1');
      await untilLocked(cluster, 'c2', [`x${open}`, `y${open}`]);
      cluster.crash('c2');
      for (const reader of texts.map((text) => cluster.request('c3', transact(text))))
        await answeredIn(cluster, reader, situation, advice);
      await audit(cluster, 'c3');
    }
  }
}

/** The start of the lock has one digit, and that of the reader two. */
export async function meetsAShorterStart(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    "c1 crashed after its commit, and the oracle passed 10 before c2 read its keys. A read never passes a lock with an earlier start. Compare timestamps as numbers: as texts, '10' is less than '2'.",
  );
  const read = (text: string) => answered(cluster, cluster.request('c2', transact(text)));
  await read('read z');
  await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
  cluster.crash('c1');
  for (let count = 0; count < 7; count++) await read('read z');
  await read('read x, read y');
}

/** The key with the lock is one that the transaction only reads, so no prewrite meets that lock. */
export async function meetsALockAsAWriter(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 crashed after its commit. Then c2 read both keys of r1, and appended to a third one. The reads of a writer follow the same rule as those of a reader: they never pass a lock with an earlier start.',
  );
  await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
  cluster.crash('c1');
  await answered(cluster, cluster.request('c2', transact('read x, read y, append z')));
}

/** At time 0, a deadline and a delay are the same number. Here they are not. */
export async function meetsALockLate(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(subject, 'First make D4 pass.');
  await cluster.runFor(LONGEST_WAIT_MS);
  await untilLocked(cluster, 'c1', ['x']);
  cluster.crash('c1');
  const reader = cluster.request('c2', transact('read x'));
  await answered(cluster, reader);
  const waitedMs = Math.round(cluster.nowMs - reader.invokedAtMs);
  cluster.expect(
    waitedMs <= LONGEST_WAIT_MS,
    `${reader.id} began at ${Math.round(reader.invokedAtMs)} ms, and waited ${waitedMs} ms for one lock of the crashed c1`,
    reader,
    'Clean up a lock once that lock or your own transaction is PATIENCE_MS old, also late in a run. setTimer takes a delay, not the time of the deadline.',
  );
}
