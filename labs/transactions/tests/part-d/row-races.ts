// Part D. A row changes between the read of a client and its write.

import { labTest, type LabTest, nameOf, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS } from '../../given.ts';
import { nodesOf, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { untilAct, untilLocked } from './row-changes.ts';
import { afterEachSend, answered, type Asked, ends, isolate, type Run } from '../run.ts';
import { audit, commits } from '../workloads.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };
const nodes = nodesOf({ 'client-percolator': 4, store: 3, oracle: 1 });
const KEYS = ['x', 'y'];
const BOTH = 'read x, read y';

/** Either key may be the primary. */
const ROLES = [
  ['x', 'y'],
  ['y', 'x'],
] as const;

/** Each scene shows one mistake, so it has its own advice. */
function scene(subject: Subject<Transactions>, advice: string): Run {
  return subject.cluster({
    nodes,
    invariants: [isolation('snapshot-isolation', advice)],
    network: { delayMs: 0.5 },
  });
}

function pause(cluster: Run, node: string): void {
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node });
}

async function untilWriteIsSent(cluster: Run, asked: Asked): Promise<void> {
  await untilAct(
    cluster,
    asked,
    'sends a write-row',
    (act) => act.kind === 'sent' && act.node === asked.node && nameOf(act.message) === 'write-row',
  );
}

/** For a transaction that has all its locks, this is its commit point. */
async function untilRowChanges(cluster: Run, asked: Asked): Promise<void> {
  await untilAct(
    cluster,
    asked,
    'changes a row',
    (act) => act.kind === 'wrote' && act.node !== ORACLE,
  );
}

async function commitWins(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(
    subject,
    'c1 committed while c2 tried to remove its primary lock, so that write-row failed. Look at the row in the reply: if it has the commit, roll the other lock forward.',
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  pause(cluster, 'c1');
  for (const to of ['s1', 's2'])
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'c2', to, delayMs: 10 });
  const reader = cluster.request('c2', transact(`read ${key}`));
  await untilWriteIsSent(cluster, reader);
  cluster.resume('c1');
  await untilRowChanges(cluster, writer);
  cluster.crash('c1');
  await answered(cluster, reader);
  await audit(cluster, 'c3');
}

async function cleanUpWins(subject: Subject<Transactions>, rival: string): Promise<void> {
  const cluster = scene(
    subject,
    "c2 removed the primary lock before the commit of c1 arrived. Answer 'committed' only when the primary row shows your write. Neither a new version of the row nor the write of another transaction proves that.",
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  await untilWriteIsSent(cluster, writer);
  isolate(cluster, 'c1');
  await answered(cluster, cluster.request('c2', transact(rival)));
  cluster.heal();
  await answered(cluster, writer);
  await audit(cluster, 'c3');
}

/** The key is the primary of c2. If c1 has left a lock on it, c2 rolls that lock forward first. */
async function cleanerIsRolledBack(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(
    subject,
    `c1 crashed after its commit. c2 cleaned up ${key}, locked it, and was rolled back by c3. A lock that is rolled forward keeps the start timestamp of its owner. With the start of c2, that write looks like the commit of c2.`,
  );
  await untilRowChanges(cluster, await untilLocked(cluster, 'c1', KEYS));
  cluster.crash('c1');
  const cleaner = cluster.request('c2', transact(`append ${key}`));
  await untilRowChanges(cluster, cleaner);
  await untilAct(
    cluster,
    cleaner,
    'asks for a commit timestamp',
    (act) => act.kind === 'sent' && act.node === 'c2' && act.to === ORACLE,
  );
  pause(cluster, 'c2');
  await answered(cluster, cluster.request('c3', transact(`read ${key}`)));
  cluster.resume('c2');
  await answered(cluster, cleaner);
  await audit(cluster, 'c3');
}

async function replyIsLost(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 missed the reply to its commit, and c2 wrote the primary row after it. Search all writes of that row for your start timestamp.',
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  await untilRowChanges(cluster, writer);
  isolate(cluster, 'c1');
  await answered(cluster, cluster.request('c2', transact('append x, append y')));
  cluster.heal();
  await answered(cluster, writer);
  await audit(cluster, 'c3');
}

async function commitMeetsNewLock(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 was rolled back, and then c2 locked its primary row. Commit only if the lock has your own start timestamp.',
  );
  const slow = await untilLocked(cluster, 'c1', KEYS);
  pause(cluster, 'c1');
  await answered(cluster, cluster.request('c3', transact(BOTH)));
  await untilRowChanges(cluster, cluster.request('c2', slow.request));
  cluster.crash('c2');
  cluster.resume('c1');
  await answered(cluster, slow);
  await audit(cluster, 'c3');
}

async function abortMeetsNewLock(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 was rolled back. Then c2 locked the same rows, committed and crashed. A transaction that aborts removes a lock only if it has its own start timestamp, also in a row that it had locked.',
  );
  const slow = await untilLocked(cluster, 'c1', KEYS);
  pause(cluster, 'c1');
  await answered(cluster, cluster.request('c3', transact(BOTH)));
  await untilRowChanges(cluster, await untilLocked(cluster, 'c2', KEYS));
  cluster.crash('c2');
  cluster.resume('c1');
  await answered(cluster, slow);
  await cluster.runFor(PATIENCE_MS);
  await audit(cluster, 'c3');
}

async function cleanUpMeetsNewLock(
  subject: Subject<Transactions>,
  primary: string,
  other: string,
): Promise<void> {
  const cluster = scene(
    subject,
    `c3 cleaned up a lock of c1 while c2 had locked ${primary}. Remove the lock of a primary row only if it has the start timestamp of the lock that you clean up.`,
  );
  await untilLocked(cluster, 'c1', KEYS);
  cluster.crash('c1');
  await answered(cluster, cluster.request('c3', transact(`read ${primary}`)));
  // The primary of c2 is its first key or its last.
  const next = await untilLocked(cluster, 'c2', ['w', primary, 'z']);
  pause(cluster, 'c2');
  await answered(cluster, cluster.request('c3', transact(`read ${other}`)));
  cluster.resume('c2');
  await answered(cluster, next);
  await audit(cluster, 'c3');
}

/** c4 finishes the commit of c1 while `slow` is cut off. Then c2 locks the same rows and crashes, and `slow` goes on. */
async function comesBackToNewLocks(cluster: Run, slow: Asked): Promise<void> {
  isolate(cluster, slow.node);
  await answered(cluster, cluster.request('c4', transact(BOTH)));
  await untilLocked(cluster, 'c2', KEYS);
  cluster.crash('c2');
  cluster.heal();
  await answered(cluster, slow);
  await cluster.runFor(2 * PATIENCE_MS);
  await audit(cluster, 'c4');
}

async function finishMeetsNewLocks(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 was cut off after its commit, c4 rolled its other lock forward, and c2 locked both rows. Replace a secondary lock only if it has your own start timestamp.',
  );
  const writer = await untilLocked(cluster, 'c1', KEYS);
  await untilRowChanges(cluster, writer);
  await comesBackToNewLocks(cluster, writer);
}

async function rollForwardMeetsNewLocks(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c3 was cut off while it rolled a lock of c1 forward. c4 did that instead, and c2 locked both rows. Only its start timestamp identifies a lock: check it in every reply. A lock rolls forward with the commit timestamp of the write in its primary row.',
  );
  await untilRowChanges(cluster, await untilLocked(cluster, 'c1', KEYS));
  cluster.crash('c1');
  const cleaner = cluster.request('c3', transact(BOTH));
  await untilWriteIsSent(cluster, cleaner);
  await comesBackToNewLocks(cluster, cleaner);
}

async function rivalsShareAClient(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 ran two transactions at once, and both append to y. A lock belongs to a transaction, and not to its client: compare start timestamps.',
  );
  const asked = [1, 2].map((n) =>
    cluster.request('c1', transact(`append x${n}, append y, append z${n}`)),
  );
  await answered(cluster, ...asked);
  await audit(cluster, 'c3');
}

/** The reader gets its start timestamp now, and reads only when it is resumed. */
async function pausedReader(cluster: Run, client: string): Promise<Asked> {
  const asked = cluster.request(client, transact(BOTH));
  await untilAct(
    cluster,
    asked,
    'gets a start timestamp',
    (act) => act.kind === 'sent' && act.node === ORACLE && act.to === client,
  );
  pause(cluster, client);
  return asked;
}

export const rowRaces: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D11',
    title: 'a commit and a clean-up race for the primary lock, and both accept the result',
    reading,
    guide: 'A write-row may fail, or lose its reply. Only the primary row tells the outcome.',
    run: async (subject) => {
      for (const key of KEYS) await commitWins(subject, key);
      for (const rival of [BOTH, `${BOTH}, append x, append y`]) await cleanUpWins(subject, rival);
      await replyIsLost(subject);
      for (const key of KEYS) await cleanerIsRolledBack(subject, key);
    },
  }),
  labTest<Transactions>({
    id: 'D12',
    title: 'no prewrite, commit or clean-up takes the lock of one transaction for that of another',
    reading,
    guide: 'Check the owner of a lock before you replace or remove it.',
    run: async (subject) => {
      await commitMeetsNewLock(subject);
      for (const [primary, other] of ROLES) await cleanUpMeetsNewLock(subject, primary, other);
      await finishMeetsNewLocks(subject);
      await rollForwardMeetsNewLocks(subject);
      await rivalsShareAClient(subject);
      await abortMeetsNewLock(subject);
    },
  }),
  labTest<Transactions>({
    id: 'D13',
    title: 'a lock is rolled forward in time, and to the commit timestamp of its primary',
    reading,
    guide: 'Clean up a lock once that lock or your own transaction is PATIENCE_MS old.',
    run: async (subject) => {
      const cluster = scene(
        subject,
        'c1 crashed after its commit, and c3 rolled its other lock forward. That write needs the commit timestamp that the primary row has, and no other.',
      );
      const writer = await untilLocked(cluster, 'c1', KEYS);
      pause(cluster, 'c1');
      const before = await pausedReader(cluster, 'c2');
      cluster.resume('c1');
      await untilRowChanges(cluster, writer);
      cluster.crash('c1');
      const after = await pausedReader(cluster, 'c4');
      const cleaner = cluster.request('c3', transact(BOTH));
      await answered(cluster, cleaner);
      const waitedMs = Math.round(cluster.nowMs - cleaner.invokedAtMs);
      cluster.expect(
        waitedMs <= 3 * PATIENCE_MS,
        `${cleaner.id} waited ${waitedMs} ms for one lock of the crashed c1, and may wait at most twice PATIENCE_MS`,
        cleaner,
      );
      for (const { node } of [before, after]) cluster.resume(node);
      await answered(cluster, before, after);
    },
  }),
  labTest<Transactions>({
    id: 'D14',
    title: 'a prewrite fails if a whole transaction commits between two calls',
    reading,
    guide: 'A write-row may fail. Go on from the row in the reply.',
    run: async (subject) => {
      const text = 'read x, append x';
      const advice =
        'c2 committed while c1 was paused. A prewrite aborts on a write after its start. Check that in every reply, also in the reply to a write-row that failed.';
      const calm = scene(subject, advice);
      await commits(calm, 'c1', text);
      for (const atMs of afterEachSend(calm, ['c1'], 12).slice(0, 4)) {
        const cluster = scene(subject, advice);
        const slow = cluster.request('c1', transact(text));
        await cluster.runFor(atMs);
        pause(cluster, 'c1');
        await answered(cluster, cluster.request('c2', transact(text)));
        cluster.resume('c1');
        await answered(cluster, slow);
      }
    },
  }),
  labTest<Transactions>({
    id: 'D15',
    title: 'a late start timestamp aborts no reader, and is not taken for the commit timestamp',
    reading,
    guide: 'Repeat each call until it has a reply, and ignore replies to earlier calls.',
    run: async (subject) => {
      for (const store of ['s1', 's2']) {
        const cluster = scene(
          subject,
          'The first reply of the oracle reached c1 while it waited for its commit timestamp. Give the two calls different texts, and ignore a reply to an earlier call.',
        );
        cluster.inject({ kind: 'link', atMs: 0, from: ORACLE, to: 'c1', delayMs: 300, forMs: 5 });
        cluster.inject({ kind: 'cut', atMs: 0, links: [['c2', store]], forMs: 450 });
        const writer = cluster.request('c1', transact('append x, append y'));
        const reader = cluster.request('c2', transact(BOTH), { atMs: 10 });
        await untilWriteIsSent(cluster, writer);
        cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', ORACLE]], forMs: 300 });
        await answered(cluster, writer, reader);
      }
      const advice =
        'A transaction that only reads always commits. Repeat its call to the oracle until it has a reply, however long that takes.';
      const cluster = scene(subject, advice);
      const forMs = 4 * PATIENCE_MS;
      cluster.inject({ kind: 'cut', atMs: 0, links: [[ORACLE, 'c1']], forMs });
      await ends(
        cluster,
        cluster.request('c1', transact(BOTH)),
        'committed',
        `it only reads. The oracle was silent for ${forMs} ms`,
        advice,
      );
    },
  }),
];
