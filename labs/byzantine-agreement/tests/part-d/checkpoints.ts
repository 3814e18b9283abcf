import { explainedTest, type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { emptyService } from '../../given.ts';
import { reusedNumber } from '../causes/reused-number.ts';
import { CHECKPOINTS } from '../readings.ts';
import { append, replicas, Solo } from '../replicas.ts';
import {
  amended,
  checkpoints,
  commits,
  forged,
  letter,
  nth,
  phases,
  prepares,
  proposal,
} from '../script.ts';

/** If s3 does not vote for the number that has waited, a fresh pre-prepare shows whether its water marks have moved. */
async function expectWindowMoved(backup: Solo): Promise<void> {
  if (backup.sent({ kind: 'prepare', sequence: 9 }) !== undefined) return;
  const lastCheckpoint = backup.cluster.delivered(({ node }) => node === 's3').at(-1);
  await backup.gets(nth(10));
  const hasMoved = backup.sent({ kind: 'prepare', sequence: 10 }) !== undefined;
  backup.cluster.expect(
    false,
    `s3 sent no prepare for number 9 when s1, s2 and s3 had signed checkpoint 4. It ${hasMoved ? 'accepts' : 'also refuses'} a later pre-prepare for number 10`,
    lastCheckpoint,
    hasMoved
      ? 'The water marks have moved. Keep a pre-prepare that is above the high water mark, and handle it again right after h has moved. The commit of s1 for that number has waited, too, and must not replace it.'
      : 'The water marks have not moved. Count your own checkpoint among the 2f + 1, and compare states with digestOf. A forged message, or one with another state, must not block the others. Then set h to the number of the checkpoint.',
  );
}

/** A replica may take a state that f + 1 others have signed, and sign it too. Without its signature, 2f messages prove nothing. */
async function expectNoUnsignedVote(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(...checkpoints(4, 's1', 's2'), nth(9));
  const vote = backup.sent({ kind: 'prepare', sequence: 9 });
  backup.cluster.expect(
    vote === undefined || backup.sent({ kind: 'checkpoint', signer: 's3' }) !== undefined,
    's3 sent a prepare for number 9, but that needs the stable checkpoint 4, which only s1 and s2 have signed',
    vote,
    'Move the water marks only with 2f + 1 signed checkpoints. Your own counts only if you have signed it, and a replica that is behind has not. Without that proof, the others may ignore your next view-change.',
  );
}

/** The others may have discarded the messages of the one number that a replica lacks. */
async function expectStateAfterSomeNumbers(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(
    ...[1, 2, 3].map(nth).flatMap(phases),
    ...checkpoints(4, 's1', 's2', 's4'),
    ...phases(nth(5)),
  );
  backup.expectSent(
    { kind: 'reply', result: 'abcde' },
    'checkpoint 4 is stable and number 5 has committed. It had executed numbers 1 to 3, and lacked only number 4',
    'Take the state of a stable checkpoint whenever you have not executed its number, however little you lack. The log up to that number is gone, so you cannot catch up in another way.',
  );
}

const waterMarks = labTest<Pbft>({
  id: 'D1',
  title: 'a checkpoint is stable with 2f + 1 equal messages, and moves the water marks',
  reading: CHECKPOINTS,
  guide:
    'Multicast a checkpoint after each multiple of CHECKPOINT_EVERY. Keep messages above the high water mark, and handle them when a checkpoint becomes stable.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(...[2, 3, 4, 5, 1].map(nth).flatMap(phases));
    backup.expectSent(
      { kind: 'checkpoint', sequence: 4 },
      'numbers 1 to 5 have committed',
      'Number 1 committed last, so one message lets s3 execute all five. Check for a multiple of CHECKPOINT_EVERY after each number, inside that loop, and multicast the state of that moment.',
    );
    await backup.gets(nth(8), ...phases(nth(9)), nth(13));
    backup.expectSent(
      { kind: 'prepare', sequence: 8 },
      'the high water mark itself is within the window',
      'Vote for the numbers from h + 1 to h + WINDOW, both included, also while lower ones are missing. Before the first stable checkpoint, h is 0.',
    );
    await backup.gets(
      ...checkpoints(4, 's1', 's1', 'c2'),
      ...checkpoints(4, 's2').map(forged),
      ...checkpoints(4, 's4').map((one) => amended(one, { state: emptyService() })),
      ...checkpoints(4, 's2'),
    );
    await expectWindowMoved(backup);
    backup.expectSent(
      { kind: 'commit', sequence: 9 },
      'checkpoint 4 is stable, and it has the pre-prepare and a prepare',
      'The prepare of s4 came while number 9 was above the high water mark. Keep such votes, also when you discard the log up to h, and count them when you accept their pre-prepare.',
    );
    await backup.gets(proposal(4, letter(6)), ...phases(nth(6)));
    backup.expectSent(
      { kind: 'reply', result: 'abcdef' },
      'numbers 1 to 6 have committed',
      's3 had executed number 5 when checkpoint 4 became stable. Take the state of a checkpoint only if you have not executed its number, and discard the log only up to that number.',
    );

    const skipping = await new Solo(subject, 's3').gets(
      ...[1, 2, 3, 4].flatMap((at) => phases(proposal(at, letter(1)))),
    );
    skipping.expectSent(
      { kind: 'checkpoint', sequence: 4 },
      'that number has committed, with a repeated request',
      'A request that changes nothing still uses up its number. Check for a multiple of CHECKPOINT_EVERY after such a number, too.',
    );
  },
});

const fullWindow = labTest<Pbft>({
  id: 'D2',
  title: 'the primary waits at the high water mark, and goes on after a checkpoint',
  reading: CHECKPOINTS,
  guide:
    'The primary gives a request the next number if that is within the window. Otherwise the request waits for a stable checkpoint: mark it as proposed only when it gets its number.',
  run: async (subject) => {
    const primary = new Solo(subject, 's1');
    for (let sequence = 1; sequence <= 8; sequence++) {
      await primary.gets(
        letter(sequence),
        ...prepares(nth(sequence), 's2', 's3'),
        ...commits(nth(sequence), 's2', 's3'),
      );
    }
    await primary.gets(letter(9), ...checkpoints(8, 's2', 's3'), letter(9));
    primary.expectSent(
      { kind: 'pre-prepare', sequence: 9 },
      'checkpoint 8 is stable and a request waits',
    );
    await append(replicas(subject), 'abcdefghijklmn');
  },
});

const catchingUp = labTest<Pbft>({
  id: 'D3',
  title: 'a replica that is behind takes the state of a stable checkpoint',
  reading: CHECKPOINTS,
  guide:
    'If a checkpoint above your last executed number becomes stable, take its whole state, and execute the committed requests after it. Compare its number as a number: as text, 16 comes before 4.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(
      ...phases(nth(5)),
      ...checkpoints(4, 's1', 's2', 's4'),
    );
    backup.expectSent(
      { kind: 'reply', result: 'abcde' },
      'checkpoint 4 is stable and number 5 has committed',
    );
    await backup.gets(...checkpoints(16, 's1', 's2', 's4'));
    await backup.gets(...phases(proposal(17, letter(16))), ...phases(proposal(18, letter(17))));
    backup.expectSent(
      { kind: 'reply', timestamp: 17 },
      'checkpoint 16 is stable, and numbers 17 and 18 have committed',
    );
    await backup.gets(...checkpoints(8, 's1', 's2', 's4'), ...phases(proposal(19, letter(18))));
    backup.expectSent(
      { kind: 'reply', timestamp: 18 },
      'number 19 has committed. Three messages for checkpoint 8 came after checkpoint 16 was stable',
      'A late checkpoint must move neither the water marks nor the state back. Ignore the messages of checkpoints up to your stable one.',
    );
    await expectStateAfterSomeNumbers(subject);
    await expectNoUnsignedVote(subject);
  },
});

export const partDCheckpoints: readonly LabTest[] = [
  explainedTest(waterMarks, reusedNumber),
  fullWindow,
  catchingUp,
];
