// Most scenes test s3 as a backup. These test s1, which begins as the primary.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_TIMEOUT_MS } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  checkpoints,
  commits,
  letter,
  newView,
  nth,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const OTHERS = ['s2', 's3', 's4'];
const ASKING = OTHERS.map((by) => viewChange(by, 1));

async function primaryFallsBehind(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's1').gets(
    ...[1, 2, 3, 4].map(letter),
    ...checkpoints(4, ...OTHERS),
    letter(5),
    ...prepares(nth(5), 's2', 's3'),
    ...commits(nth(5), 's2', 's3'),
  );
  primary.expectSent(
    { kind: 'reply', result: 'abcde' },
    'all backups have signed checkpoint 4, and s2 and s3 have voted for the next request as number 5',
    'First make D2 and D3 pass. The primary can miss votes and fall behind, too. It then takes the state of a stable checkpoint, and numbers the next request after it.',
  );
}

async function expectTimeout(backup: Solo, client: string): Promise<void> {
  await backup.cluster.runFor(4 * VIEW_TIMEOUT_MS);
  backup.expectSent(
    { kind: 'view-change', view: 2 },
    `it is a backup in view 1, and the request of ${client} has waited there for twice the doubled timeout`,
  );
}

async function primaryBecomesBackup(subject: Subject<Pbft>): Promise<void> {
  const next = proposal(1, B, 1);
  const backup = await new Solo(subject, 's1').gets(A, ...ASKING, newView(1, ASKING), next);
  backup.expectSent(
    { kind: 'prepare', view: 1 },
    'it is a backup in that view, and has a valid pre-prepare. Its own proposal for that number is of view 0',
  );
  await backup.gets(...prepares(next, 's3'), ...commits(next, 's2', 's3'));
  backup.expectSent({ kind: 'reply', result: 'b' }, 'number 1 has committed in view 1');

  await backup.gets(A);
  const { cluster } = backup;
  cluster.expect(
    cluster.sent().some(({ to, message }) => to === 's2' && message.kind === 'request'),
    's1 has not passed the request of c1 on to s2, although c1 has repeated it in view 1, where s1 is a backup',
    cluster.delivered(({ node }) => node === 's1').at(-1),
  );
  await expectTimeout(backup, 'c1');
}

/** s1 gets its first request long after the new-view, so only that request can start its timer. */
async function idleAsBackup(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's1').gets(...ASKING, newView(1, ASKING));
  await backup.cluster.runFor(4 * VIEW_TIMEOUT_MS);
  const hasty = backup.sent({ kind: 'view-change', view: 2 });
  backup.cluster.expect(
    hasty === undefined,
    's1 gave up view 1, although its new-view has come, and no request waits',
    hasty,
    'Stop the timer of the new-view when you enter the view. That holds for a former primary, too.',
  );
  await backup.gets(B);
  await expectTimeout(backup, 'c2');
}

export const firstPrimary = labTest<Pbft>({
  id: 'D44',
  title: 'the first primary catches up like a backup, and is a full backup in the next view',
  reading: VIEW_CHANGES,
  guide:
    'Work out your role from your present view each time. A former primary sends prepares, passes requests on and times them, also those that it has proposed itself.',
  run: async (subject) => {
    await primaryFallsBehind(subject);
    await primaryBecomesBackup(subject);
    await idleAsBackup(subject);
  },
});
