// The rules of a view change hold for its two primaries, too. s3 is the primary of view 2.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { digestOf, VIEW_TIMEOUT_MS } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  certificate,
  checkpoints,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const FIRST = proposal(1, A);

async function joinsItsBackups(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's1').gets(viewChange('s3', 1), viewChange('s4', 1));
  primary.expectSent(
    { kind: 'view-change', view: 1 },
    's3 and s4 ask for that view. It is the primary of view 0',
    'First make D9 pass. The primary joins f + 1 others like any replica. It may be correct, and the new view may need its view-change.',
  );
}

async function votesForExecutedNumber(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's3').gets(
    ...phases(FIRST),
    viewChange('s1', 2),
    viewChange('s2', 2),
    ...prepares(proposal(1, A, 2), 's1', 's2'),
  );
  primary.expectSent(
    { kind: 'commit', view: 2, sequence: 1 },
    'it is the primary of that view, and has the prepares of s1 and s2. It had executed that number in view 0',
    'First make D5 pass. The new primary runs the phases for all of O, also for numbers that it has executed. The backups may need its commit.',
  );
}

async function proposesBeatenRequest(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's3').gets(
    FIRST,
    ...prepares(FIRST, 's4'),
    viewChange('s1', 2, [certificate(proposal(1, B, 1))]),
    viewChange('s2', 2),
    A,
  );
  const again = primary.sent({ kind: 'pre-prepare', view: 2, digest: digestOf(A) });
  primary.cluster.expect(
    again !== undefined,
    's3 has not proposed "a" of c1 in view 2, although it is the primary and has that request. "a" had prepared there as number 1 in view 0, but O gives that number to "b"',
    primary.cluster.delivered(({ node }) => node === 's3').at(-1),
    'First make D5 pass. In a new view, only O says which requests have a number. A later certificate may have beaten your own.',
  );
}

async function givesUpItsOwnView(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's3').gets(viewChange('s1', 2), viewChange('s4', 3));
  await primary.cluster.runFor(8 * VIEW_TIMEOUT_MS);
  primary.expectSent(
    { kind: 'view-change', view: 3 },
    'it has waited twice its timeout. s1 and s3 ask for view 2 and s4 for view 3, so it cannot begin view 2 as the primary',
    'First make D9 pass. The new primary starts the timer, too, when 2f + 1 replicas ask for its view or a later one. Too few of them may ask for that very view.',
  );
}

async function takesProofOfMinS(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's3').gets(
    viewChange('s1', 2, [], checkpoints(4, 's1', 's2', 's4')),
    viewChange('s2', 2),
    viewChange('s1', 3),
    viewChange('s2', 3),
  );
  primary.expectSent(
    { kind: 'new-view', view: 2 },
    's1 and s2 ask for that view',
    'First make D5 pass.',
  );
  primary.expectSent(
    { kind: 'view-change', view: 3 },
    's1 and s2 ask for that view. It is the primary of view 2',
    'First make D9 pass. The primary joins f + 1 others like any replica.',
  );
  primary.expectSent(
    { kind: 'view-change', view: 3, sequence: 4 },
    'it has begun view 2 as the primary, with min-s 4',
    'The new primary makes min-s stable like a backup, and keeps its proof for the next view-change.',
  );
}

export const primaryDuties = labTest<Pbft>({
  id: 'D47',
  title: 'a primary joins a view change, times it and votes for all of O like a backup',
  reading: VIEW_CHANGES,
  guide: 'Let the primary and the backups leave and enter a view with the same functions.',
  run: async (subject) => {
    await joinsItsBackups(subject);
    await votesForExecutedNumber(subject);
    await proposesBeatenRequest(subject);
    await givesUpItsOwnView(subject);
    await takesProofOfMinS(subject);
  },
});
