// Part B: a server was the backup of an earlier view, and must not vouch for the values of that view.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { VIEW_SERVICE } from '../../given.ts';
import { done, get, put } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { both, join, pairOfB } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, reachView, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';
import { writeLateToAFormerPrimary } from './late-write.ts';

const BACKUP_IS_SILENT =
  'A backup answers no client, not even a read: it cannot know whether the primary has gone on without it.';

/** c2 writes a new value. Then c1 reads, and gets that value or no answer. */
async function expectNoOldValue(
  cluster: Service,
  situation: string,
  advice: string,
): Promise<void> {
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  cluster.expect(
    !read.answered || read.response?.result === 'new',
    `c1 reads '${read.response?.result ?? ''}' from x, which holds 'new'. ${situation}`,
    read,
    advice,
  );
}

async function askADroppedBackup(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfB, subject, 2);
  await done(cluster, 'c1', put('x', 'old'));
  cutOff(cluster, 's2', 'c1');
  await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
  await expectNoOldValue(
    cluster,
    'c1 reaches only s2, which is not the backup any more',
    BACKUP_IS_SILENT,
  );
}

/** c1 has missed two views, and still takes s1 for the primary. */
async function askAFormerPrimary(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfB, subject, 2);
  await done(cluster, 'c1', put('x', 'old'));
  cutOff(cluster, 's1', 'c1');
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pairOfB, cluster, 's2', 's1');
  cluster.heal();
  cutOff(cluster, 's1', 'c1');
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1 again`);
  await expectNoOldValue(
    cluster,
    'c1 reaches only s1, which was its primary, returned as backup, and has lost that part, too',
    BACKUP_IS_SILENT,
  );
}

async function askTheBackupOfAnother(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { servers: 3, clients: 2, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  cutOff(cluster, 's1', 'c1');
  await join(pairOfB, cluster, 's2', 's3');
  cluster.cutOneWay('s2', VIEW_SERVICE);
  await reachView(cluster, 's3', null, `${VIEW_SERVICE} hears nothing from s2`);
  cluster.heal();
  cluster.partition(['s1', 'c1'], [VIEW_SERVICE, 's3', 'c2']);
  await join(pairOfB, cluster, 's3', 's2');
  await expectNoOldValue(
    cluster,
    'c1 reaches the deposed primary s1. Its former backup s2 is the backup of s3 now',
    'The backup has to confirm each read, and confirms only what has the number of its present view. That it is a backup is not enough.',
  );
}

export const formerBackups = example({
  id: 'B50',
  title: 'a backup answers no client, and the backup of an earlier view confirms no read',
  reading: pairOfB.reading,
  guide:
    'Only the primary answers clients, and a backup confirms only commands of its present view.',
  run: async (subject) => {
    await askADroppedBackup(subject);
    await askAFormerPrimary(subject);
    await askTheBackupOfAnother(subject);
    await writeLateToAFormerPrimary(subject);
  },
});
