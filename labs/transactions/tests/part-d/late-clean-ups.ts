// Part D. Something happens between the crash of a writer and the clean-up of its locks.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered, type Asked, ends, isolate, type Run } from '../run.ts';
import { audit, commits } from '../workloads.ts';
import {
  meetsALockAsAWriter,
  meetsALockLate,
  meetsAShorterStart,
  meetsTwoWriters,
} from './left-locks.ts';
import { cleansUpTwice } from './one-client.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };
const LATER_COMMITS = 20;

/** Either key may be the primary. */
const ORDERS = [
  ['x', 'y'],
  ['y', 'x'],
] as const;

async function crashAfterCommit(cluster: Run): Promise<void> {
  await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
  cluster.crash('c1');
}

function answers(cluster: Run, client: string, text: string): Promise<void> {
  return answered(cluster, cluster.request(client, transact(text)));
}

/** The reader at c2 has its snapshot and waits for `late`. Meanwhile both rows get a newer version. */
async function slowReader(cluster: Run, early: string, late: string): Promise<Asked> {
  await commits(cluster, 'c3', 'append x, append y');
  await cluster.runFor(PATIENCE_MS);
  cluster.cutOneWay('c2', storeOf(late));
  const reader = cluster.request('c2', transact(`read ${early}, read ${late}`));
  await cluster.runFor(100);
  await answers(cluster, 'c3', 'append x, append y');
  await cluster.runFor(PATIENCE_MS);
  return reader;
}

/** If `early` is the primary, the writer finds itself rolled back, and removes its own lock on `late`. */
async function removesItsOwnLock(
  subject: Subject<Transactions>,
  early: string,
  late: string,
): Promise<void> {
  const cluster = scene(
    subject,
    `The reader at c2 reached ${late} only after c1 had aborted. A writer that removes its own lock keeps all earlier writes of the row.`,
  );
  const reader = await slowReader(cluster, early, late);
  const writer = await untilLocked(cluster, 'c1', ['x', 'y']);
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1' });
  await answers(cluster, 'c3', `read ${early}`);
  cluster.resume('c1');
  await answered(cluster, writer);
  await cluster.runFor(PATIENCE_MS);
  cluster.heal();
  await ends(cluster, reader, 'committed', 'it only reads');
}

/** If the writer locks y first, it then finds a newer write in `rival`, and removes that lock. */
async function losesAPrewrite(subject: Subject<Transactions>, rival: string): Promise<void> {
  const cluster = scene(
    subject,
    `The reader at c2 reached y only after c1 and c3 had both tried to write ${rival}. A writer that aborts on a conflict keeps all earlier writes of the rows that it had locked.`,
  );
  const reader = await slowReader(cluster, 'x', 'y');
  const writer = cluster.request('c1', transact(`append y, append ${rival}`));
  await untilNextWrite(cluster, writer);
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1' });
  await answers(cluster, 'c3', `append ${rival}`);
  cluster.resume('c1');
  await answered(cluster, writer);
  await cluster.runFor(PATIENCE_MS);
  cluster.heal();
  await ends(cluster, reader, 'committed', 'it only reads');
}

export const lateCleanUps: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D21',
    title: 'a clean-up finds the outcome in a primary row that is silent, busy or used again',
    reading,
    guide: 'First make D4 and D19 pass.',
    run: async (subject) => {
      for (const [primary, other] of ORDERS) {
        const silent = scene(
          subject,
          `c1 crashed after its commit, and the store of ${primary} was silent while c2 read ${other}. Only the primary row knows the outcome, so a clean-up waits for it without a limit.`,
        );
        await crashAfterCommit(silent);
        isolate(silent, storeOf(primary));
        const reader = silent.request('c2', transact(`read ${other}`));
        await silent.runFor(8 * PATIENCE_MS);
        silent.heal();
        await answered(silent, reader);
        await audit(silent, 'c3');

        const busy = scene(
          subject,
          `c1 crashed after its commit, and ${LATER_COMMITS} transactions tried to write ${primary} before the clean-up of ${other}. Search all writes of the primary row for the start timestamp of the lock.`,
        );
        await crashAfterCommit(busy);
        for (let count = 0; count < LATER_COMMITS; count++)
          await answers(busy, 'c2', `append ${primary}`);
        await audit(busy, 'c3');

        const reused = scene(
          subject,
          `c1 crashed after its commit, c2 crashed before its own, and c3 cleaned up after both. An outcome belongs to a start timestamp, not to a primary key.`,
        );
        await crashAfterCommit(reused);
        await answers(reused, 'c3', `read ${other}`);
        await untilLocked(reused, 'c2', ['x', 'y']);
        reused.crash('c2');
        await answers(reused, 'c3', `read ${other}`);
        // A client that remembers a wrong outcome would apply it to both keys.
        reused.restart('c1');
        await reused.runFor(1);
        await audit(reused, 'c1');

        await meetsTwoWriters(subject, other);
      }
      await meetsAShorterStart(subject);
      await meetsALockLate(subject);
      await meetsALockAsAWriter(subject);
      for (const key of ['x', 'y']) await cleansUpTwice(subject, key);
    },
  }),
  labTest<Transactions>({
    id: 'D22',
    title: 'a clean-up keeps the older versions of a row for a slow reader',
    reading,
    guide: 'First make D4 and D16 pass.',
    run: async (subject) => {
      for (const [early, late] of ORDERS) {
        for (const way of ['forward', 'back']) {
          const cluster = scene(
            subject,
            `c3 read both keys, and rolled the locks of c1 ${way}. The reader at c2 reached ${late} only after that. A clean-up keeps all earlier writes of the row, in the order of their commit timestamps.`,
          );
          const reader = await slowReader(cluster, early, late);
          const writer = await untilLocked(cluster, 'c1', ['x', 'y']);
          if (way === 'forward') await untilNextWrite(cluster, writer);
          cluster.crash('c1');
          await answers(cluster, 'c3', 'read x, read y');
          cluster.heal();
          await ends(cluster, reader, 'committed', 'it only reads');
        }
        await removesItsOwnLock(subject, early, late);
      }
      for (const rival of ['w', 'z']) await losesAPrewrite(subject, rival);
    },
  }),
];
