// The water marks move, or fail to move, while requests and pre-prepares wait for them.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_TIMEOUT_MS, WINDOW } from '../../given.ts';
import { reusedNumber } from '../causes/reused-number.ts';
import { CHECKPOINTS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  B,
  checkpoints,
  commits,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const OTHERS = ['s1', 's2', 's4'];
const upTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1);
const executing = (last: number) => upTo(last).map(nth).flatMap(phases);
/** All that s1 needs to execute the first numbers as the primary. */
const leading = (last: number) =>
  upTo(last).flatMap((n) => [
    letter(n),
    ...prepares(nth(n), 's2', 's3'),
    ...commits(nth(n), 's2', 's3'),
  ]);

/** s3 has no checkpoint message of another replica, so only the view change can move its marks. */
async function executedMinS(subject: Subject<Pbft>): Promise<void> {
  const proof = checkpoints(4, ...OTHERS);
  const asking = [viewChange('s1', 1), viewChange('s2', 1), viewChange('s4', 1, [], proof)];
  const backup = await new Solo(subject, 's3').gets(
    ...executing(4),
    newView(1, asking),
    proposal(12, B, 1),
  );
  backup.expectSent(
    { kind: 'prepare', view: 1, sequence: 12 },
    'the new-view proves checkpoint 4, so the high water mark is 12. It had executed number 4, but had no proof of that checkpoint',
    'First make D6 pass. Make min-s stable if it is above your stable checkpoint h, also if you have executed it. Your last executed number decides only whether you take the state.',
  );
}

async function almostAtMinS(subject: Subject<Pbft>): Promise<void> {
  const proof = checkpoints(4, ...OTHERS);
  const asking = [viewChange('s1', 1), viewChange('s2', 1), viewChange('s4', 1, [], proof)];
  const backup = await new Solo(subject, 's3').gets(
    ...executing(3),
    newView(1, asking),
    ...phases(proposal(5, letter(5), 1)),
  );
  backup.expectSent(
    { kind: 'reply', result: 'abcde' },
    'the new-view proves checkpoint 4, and number 5 has committed. It had executed numbers 1 to 3, and lacked only number 4',
    'First make D3 and D6 pass. Take the state of min-s whenever you have not executed that number, however little you lack. O begins after it.',
  );
}

/** Messages above h that s3 could not use yet, because their pre-prepare or their quorum was missing. */
async function keptAcrossCheckpoint(subject: Subject<Pbft>): Promise<void> {
  const voter = await new Solo(subject, 's3').gets(
    ...prepares(nth(5), 's4'),
    ...commits(nth(5), 's1', 's4'),
    ...checkpoints(4, ...OTHERS),
    nth(5),
  );
  for (const [fields, votes] of [
    [{ kind: 'commit', sequence: 5 }, 'prepare of s4'],
    [{ kind: 'reply', result: 'abcde' }, 'commits of s1 and s4'],
  ] as const) {
    voter.expectSent(
      fields,
      `it has all messages for number 5. The ${votes} came before checkpoint 4 was stable, and the pre-prepare after that`,
      'First make D3 pass. A stable checkpoint discards only the numbers up to h. Keep the votes for a higher number, also if its pre-prepare has not come.',
    );
  }

  const joining = await new Solo(subject, 's3').gets(
    viewChange('s1', 1),
    ...checkpoints(4, ...OTHERS),
    viewChange('s4', 1),
  );
  joining.expectSent(
    { kind: 'view-change', view: 1 },
    's1 asked for that view before checkpoint 4 was stable, and s4 afterwards',
    'First make D9 pass. A checkpoint discards no view-change, also none with a lower checkpoint in it. Its sender will not send it again.',
  );
}

async function overtakenPrePrepare(subject: Subject<Pbft>): Promise<void> {
  for (const sequence of [9, 12]) {
    const backup = await new Solo(subject, 's3').gets(nth(sequence), ...checkpoints(12, ...OTHERS));
    const vote = backup.sent({ kind: 'prepare', sequence });
    backup.cluster.expect(
      vote === undefined,
      `s3 sent a prepare for number ${sequence}, although its checkpoint 12 was stable. The pre-prepare had waited above the high water mark ${WINDOW}`,
      vote,
      'The water marks may jump past a message that waits. When h moves, drop the waiting messages up to h, and handle only the others.',
    );
  }
}

async function twoWaitingRequests(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's1').gets(
    ...leading(WINDOW),
    letter(WINDOW + 1),
    B,
    ...checkpoints(WINDOW, 's2', 's3'),
  );
  for (const sequence of [WINDOW + 1, WINDOW + 2]) {
    primary.expectSent(
      { kind: 'pre-prepare', sequence },
      `checkpoint ${WINDOW} is stable, and the requests of c1 and c2 have both waited for it`,
      'First make D2 pass. Keep every request that waits for the window. When h moves, propose all of them, as far as the window allows.',
    );
  }
}

async function openNumber(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's1').gets(
    ...leading(4),
    letter(5),
    ...checkpoints(4, 's2', 's3'),
    B,
  );
  primary.expectSent(
    { kind: 'pre-prepare', sequence: 6 },
    'it has a request of c2. Number 5 was open when checkpoint 4 became stable',
    'First make D2 pass. The next number follows both h and your highest pre-prepare.',
  );
}

async function fullWindow(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(...executing(WINDOW), B);
  await backup.cluster.runFor(2 * VIEW_TIMEOUT_MS);
  backup.expectSent(
    { kind: 'view-change' },
    'the request of c2 has waited for twice VIEW_TIMEOUT_MS. All numbers of its window are used',
    'First make D8 pass. Time a request also while the window is full. The others may have a stable checkpoint, and the primary may be silent.',
  );
}

const scenes = labTest<Pbft>({
  id: 'D46',
  title: 'the water marks follow every proof, and the waiting messages follow the water marks',
  reading: CHECKPOINTS,
  guide:
    'Move h in one function, for checkpoint messages and for min-s alike. Afterwards, check each waiting message against both water marks.',
  run: async (subject) => {
    await executedMinS(subject);
    await almostAtMinS(subject);
    await keptAcrossCheckpoint(subject);
    await overtakenPrePrepare(subject);
    await twoWaitingRequests(subject);
    await openNumber(subject);
    await fullWindow(subject);
  },
});

export const movingMarks = explainedTest(scenes, reusedNumber);
