// Part B: messages and knowledge of an earlier view must not count in a later one.

import type { LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { leaveTimeToCopy } from '../copy.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, pairOfB } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { waitForTheNextCopy } from './next-copy.ts';
import {
  cutOff,
  latestView,
  NEXT_VIEW_WITHIN_MS,
  primaryAndBackup,
  reachView,
  service,
  type Service,
} from '../service.ts';
import { explained } from '../causes/explained.ts';
import { stuckCommand } from '../causes/stall-advice.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' };

const LATE_MS = 2000;

/** Makes a cluster in which s1 serves alone and x holds 'a'. s2 is about to be heard, and s3 is down. */
async function beforeTheBackup(subject: Subject<PrimaryBackup>): Promise<Service> {
  const cluster = service(subject, { servers: 3, clients: 2, invariants });
  cutOff(cluster, 's2', 's3');
  await reachView(cluster, 's1', null, 'it is the only server that pings');
  cluster.crash('s3');
  await done(cluster, 'c1', put('x', 'a'));
  cluster.heal();
  return cluster;
}

/** Delays the messages to s2 that a node sends in the next two ping intervals, and leaves time for retries. */
async function delayToBackup(cluster: Service, from: NodeId, delayMs: number): Promise<void> {
  cluster.inject({
    kind: 'link',
    from,
    to: 's2',
    delayMs,
    atMs: cluster.nowMs,
    forMs: 2 * PING_EVERY_MS,
  });
  await cluster.runFor(6 * PING_EVERY_MS);
}

function holdConfirmations(cluster: Service): void {
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s2', 's1']] });
}

/** Delivers the held messages while s1 cannot reach s3, and crashes s1. A read may stay without an answer, but gets no wrong one. */
async function releaseAndCrash(cluster: Service): Promise<void> {
  cluster.heal();
  cluster.cutOneWay('s1', 's3');
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.crash('s1');
  cluster.request('c2', get('x'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  expectLinearizable(cluster);
}

const eachBackupCopies = example({
  id: 'B19',
  title: 'a new backup does not take over because the backup before it had the state',
  reading,
  guide:
    'With each new view, the primary and the view service forget that the backup has the state. A confirmation of the state counts only in its own view.',
  run: async (subject) => {
    for (const isLate of [false, true]) {
      const cluster = await beforeTheBackup(subject);
      if (isLate) holdConfirmations(cluster);
      await reachView(cluster, 's1', 's2', 's2 pings as well now');
      await cluster.runFor(4 * PING_EVERY_MS);
      cluster.cutOneWay('s1', 's3');
      cluster.restart('s3');
      cluster.crash('s2');
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      await releaseAndCrash(cluster);
    }
  },
});

const SAME_PAIR =
  'Two views may have the same primary and backup, so the sender does not show the view of a message. Put the number of the view into each message between servers, and ignore those of other views.';

/** Long enough for a backup to lose its part, return and copy the state. */
const RETURN_MS = 2 * LATE_MS;

/** Makes a cluster in which s2 is backup for the second time. On one link, the messages about the first write are still under way. */
async function samePairAgain(
  subject: Subject<PrimaryBackup>,
  from: NodeId,
  to: NodeId,
): Promise<Service> {
  const cluster = await both(pairOfB, subject, 1);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, delayMs: RETURN_MS });
  const write = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cutOff(cluster, 's2');
  await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
  await answerTo(cluster, write, ': s1 serves alone');
  cluster.heal();
  await join(pairOfB, cluster, 's1', 's2');
  return cluster;
}

async function confirmLateToTheSamePair(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await samePairAgain(subject, 's2', 's1');
  cluster.cutOneWay('s1', 's2');
  const write = cluster.request('c1', append('x', 'b'));
  await cluster.runFor(RETURN_MS);
  const late = cluster.delivered(
    ({ from, node, atMs }) =>
      from === 's2' &&
      node === 's1' &&
      atMs > write.invokedAtMs &&
      atMs <= (write.answeredAtMs ?? 0),
  );
  cluster.expect(
    !write.answered || latestView(cluster)?.data.backup !== 's2',
    `c1 was told that x holds '${write.response?.result ?? ''}', and b cannot have come to the backup s2. s2 has confirmed only a, in an earlier view`,
    write,
    late.length > 0
      ? SAME_PAIR
      : 'The primary answers only when its backup has confirmed the command, however long that takes.',
  );
}

async function forwardLateToTheSamePair(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await samePairAgain(subject, 's1', 's2');
  await cluster.runFor(RETURN_MS);
  await done(cluster, 'c1', append('x', 'b'));
  cluster.crash('s1');
  const why =
    'c1 appended a and b. s1 had forwarded a in an earlier view, and that message reached s2 between its new copy and b';
  await expectValue(cluster, 'c1', 'x', 'ab', why, () => SAME_PAIR);
}

/** s2 confirms a write and restarts. The confirmation arrives when s2 is backup again, and the same write still waits. */
async function confirmLateInAnEarlierLife(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfB, subject, 2);
  await done(cluster, 'c1', put('x', 'a'));
  const [atMs, forMs] = [cluster.nowMs, PING_EVERY_MS];
  cluster.inject({ kind: 'link', atMs, forMs, from: 's2', to: 's1', delayMs: LATE_MS });
  const write = cluster.request('c1', append('x', 'b'));
  await cluster.runFor(forMs / 2);
  cluster.crash('s2');
  await cluster.runFor(forMs);
  cluster.restart('s2');
  await waitForTheNextCopy(cluster, 's2');
  cluster.cutOneWay('s1', 's2');
  await cluster.runFor(atMs + LATE_MS + forMs - cluster.nowMs);
  if (!write.answered) return;
  cluster.crash('s1');
  // s1 may not have reported the copy, so the read may stay without an answer.
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  const answeredAtMs = write.answeredAtMs ?? 0;
  const late = cluster
    .delivered(({ from, node }) => from === 's2' && node === 's1')
    .find((act) => act.atMs >= atMs + LATE_MS && act.atMs <= answeredAtMs);
  const lost =
    "c1 was told that x holds 'ab', and c2 reads 'a' after s2 has taken over. s2 had got b and restarted, and its new copy lacks b";
  cluster.expect(
    read.response?.result !== 'a',
    late
      ? `${lost}. s1 answered after it got a message that s2 had sent before the restart (#${late.event})`
      : lost,
    read,
    late
      ? SAME_PAIR
      : 'A write that waits when a view begins has to reach the new backup, in the copy or after it. The primary answers it only when the backup has confirmed that in the new view.',
  );
}

const lateConfirmation = example({
  id: 'B20',
  title:
    'a confirmation or a forwarded command of an earlier view does not count for a later write',
  reading,
  guide:
    'The old backup has the command, and the new one may not. Put the number of the view into each confirmation, and ignore those of other views.',
  run: async (subject) => {
    const cluster = await primaryAndBackup(subject, { servers: 3, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    holdConfirmations(cluster);
    cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s2');
    await reachView(cluster, 's1', 's3', 's2 has crashed');
    await waitForTheNextCopy(cluster, 's3');
    await releaseAndCrash(cluster);
    await confirmLateToTheSamePair(subject);
    await forwardLateToTheSamePair(subject);
    await confirmLateInAnEarlierLife(subject);
  },
});

const lateState = example({
  id: 'B21',
  title: 'a copy of the state from an earlier view undoes nothing',
  reading,
  guide:
    'Take a copy of the state only as backup, and only if it has the number of your present view.',
  run: async (subject) => {
    for (const part of ['backup', 'primary']) {
      const cluster = await beforeTheBackup(subject);
      await reachView(cluster, 's1', 's2', 's2 pings as well now');
      await delayToBackup(cluster, 's1', LATE_MS);
      await done(cluster, 'c1', append('x', 'b'));
      cutOff(cluster, 's2');
      await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
      cluster.heal();
      await reachView(cluster, 's1', 's2', 's2 is heard again');
      await cluster.runFor(part === 'backup' ? LATE_MS : 6 * PING_EVERY_MS);
      await leaveTimeToCopy(cluster);
      cluster.crash('s1');
      if (part === 'primary') await cluster.runFor(LATE_MS);
      await expectValue(
        cluster,
        'c1',
        'x',
        'ab',
        `c1 appended b, and the first messages of s1 reached s2 only when s2 was the ${part} of a later view`,
      );
    }
  },
});

/** No next view can begin, so the present one still names s1 as primary after its restart. */
async function restartAlone(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pairOfB.begin(subject, 1);
  await done(cluster, 'c1', put('x', 'a'));
  cluster.crash('s1');
  cluster.restart('s1');
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  cluster.expect(
    !read.answered,
    `s1 was primary without a backup and has restarted with nothing, and c1 reads '${read.response?.result ?? ''}' from x, which held 'a'`,
    read,
    'The data is gone, so no server may answer. A server must not serve just because a view has its name. Let a view name each server with the number that it drew in onStart, and serve only if that number is your own.',
  );
}

/**
 * s2 replaces s1, restarts, and gets the old view and its state again. Then s1 asks it to confirm a read.
 *
 * @param isFirstCommand whether that read is the first command of the view: a backup that counts commands confirms no later one
 */
async function restartAsBackup(
  subject: Subject<PrimaryBackup>,
  isFirstCommand: boolean,
): Promise<void> {
  const cluster = await beforeTheBackup(subject);
  await reachView(cluster, 's1', 's2', 's2 pings as well now');
  // The late view arrives before the late state.
  await delayToBackup(cluster, 's1', LATE_MS);
  await delayToBackup(cluster, VIEW_SERVICE, LATE_MS - 10 * PING_EVERY_MS);
  if (isFirstCommand) await leaveTimeToCopy(cluster);
  else await done(cluster, 'c1', get('x'));
  cluster.partition(['s1', 'c1'], [VIEW_SERVICE, 'c2']);
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
  await done(cluster, 'c2', put('x', 'b'));
  cluster.crash('s2');
  cluster.cutOneWay('s2', VIEW_SERVICE);
  await cluster.runFor(PING_EVERY_MS);
  cluster.restart('s2');
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(LATE_MS);
  cluster.expect(
    !read.answered || read.response?.result === 'b',
    `c1 reads '${read.response?.result ?? ''}' from x. But s2 had replaced s1 and written 'b', before it restarted and got late messages of the old view`,
    read,
  );
}

const earlierLife = example({
  id: 'B22',
  title: 'a server that has restarted does not act as the primary or backup of an old view',
  reading,
  guide:
    'A late message may bring a restarted server an old view with its name. Let a view name each server with the number that it drew in onStart, and copy or confirm nothing for another number.',
  run: async (subject) => {
    for (const isFirstCommand of [false, true]) await restartAsBackup(subject, isFirstCommand);
    await restartAlone(subject);
  },
});

export const earlierViews: readonly LabTest[] = [
  eachBackupCopies,
  ...explained([lateConfirmation], stuckCommand),
  lateState,
  earlierLife,
];
