import { type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { emptyService } from '../../given.ts';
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

const waterMarks = labTest<Pbft>({
  id: 'D1',
  title: 'a checkpoint is stable with 2f + 1 equal messages, and moves the water marks',
  reading: CHECKPOINTS,
  guide:
    'Multicast a checkpoint after each multiple of CHECKPOINT_EVERY. Keep messages above the high water mark, and handle them when a checkpoint becomes stable.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(...[2, 3, 4, 5, 1].map(nth).flatMap(phases));
    backup.expectSent({ kind: 'checkpoint', sequence: 4 }, 'it has executed that number');
    await backup.gets(nth(8), ...phases(nth(9)), nth(13));
    backup.expectSent(
      { kind: 'prepare', sequence: 8 },
      'the high water mark itself is within the window',
    );
    await backup.gets(
      ...checkpoints(4, 's1', 's1', 'c2'),
      ...checkpoints(4, 's2').map(forged),
      ...checkpoints(4, 's4').map((one) => amended(one, { state: emptyService() })),
      ...checkpoints(4, 's2'),
    );
    backup.expectSent(
      { kind: 'commit', sequence: 9 },
      'checkpoint 4 is stable, and it has the pre-prepare and a prepare',
    );
    await backup.gets(proposal(4, letter(6)), ...phases(nth(6)));
    backup.expectSent({ kind: 'reply', result: 'abcdef' }, 'numbers 1 to 6 have committed');

    const skipping = await new Solo(subject, 's3').gets(
      ...[1, 2, 3, 4].flatMap((at) => phases(proposal(at, letter(1)))),
    );
    skipping.expectSent(
      { kind: 'checkpoint', sequence: 4 },
      'that number has committed, with a repeated request',
    );
  },
});

const fullWindow = labTest<Pbft>({
  id: 'D2',
  title: 'the primary waits at the high water mark, and goes on after a checkpoint',
  reading: CHECKPOINTS,
  guide:
    'The primary gives a request the next number if that is within the window. Otherwise the request waits for a stable checkpoint.',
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
    'If a checkpoint above your last executed number becomes stable, take its whole state, and execute the committed requests after it.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(
      ...phases(nth(5)),
      ...checkpoints(4, 's1', 's2', 's4'),
    );
    backup.expectSent(
      { kind: 'reply', result: 'abcde' },
      'checkpoint 4 is stable and number 5 has committed',
    );
    await backup.gets(...checkpoints(16, 's1', 's2', 's4'), ...checkpoints(8, 's1', 's2', 's4'));
    await backup.gets(...phases(proposal(17, letter(16))), ...phases(proposal(18, letter(17))));
    backup.expectSent(
      { kind: 'reply', timestamp: 17 },
      'checkpoint 16 is stable, and numbers 17 and 18 have committed',
    );
  },
});

export const partDCheckpoints: readonly LabTest[] = [waterMarks, fullWindow, catchingUp];
