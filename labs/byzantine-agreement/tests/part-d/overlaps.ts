// Checkpoints and view changes that overlap, or arrive out of order. s3 is the replica under test.

import { explainedTest, type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { emptyService, perform, WINDOW } from '../../given.ts';
import { stateOfNewView } from '../causes/false-state.ts';
import { CHECKPOINTS, VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  amended,
  B,
  certificate,
  checkpoints,
  letter,
  newView,
  nth,
  phases,
  proposal,
  viewChange,
} from '../script.ts';

const TWO = [viewChange('s1', 1), viewChange('s2', 1)];
const OTHERS = ['s1', 's2', 's4'];

/** Null requests leave the state as it is, so two checkpoints can differ in their number alone. */
const MIXED = [
  ...checkpoints(4, 's1', 's2'),
  ...checkpoints(4, 's4').map((one) => amended(one, { sequence: 8 })),
];

const severalCheckpoints = labTest<Pbft>({
  id: 'D14',
  title: 'a replica counts the messages of each checkpoint apart, and loses none',
  reading: CHECKPOINTS,
  guide:
    'When a checkpoint becomes stable, keep the messages of later ones, and handle the messages that waited. These may make the next checkpoint stable.',
  run: async (subject) => {
    const behind = await new Solo(subject, 's3').gets(
      ...checkpoints(8, 's1', 's2'),
      ...checkpoints(4, ...OTHERS),
      ...checkpoints(8, 's4'),
      nth(13),
    );
    behind.expectSent(
      { kind: 'prepare', sequence: 13 },
      'it has three messages for checkpoint 8, two of which came before checkpoint 4 was stable',
      'When a checkpoint becomes stable, keep the messages of later ones. A replica’s message for one checkpoint must not replace its message for another.',
    );

    const twice = await new Solo(subject, 's3').gets(
      nth(17),
      ...[9, 10, 11, 12].map(nth).flatMap(phases),
      ...checkpoints(12, 's1', 's2'),
      ...checkpoints(8, ...OTHERS),
    );
    twice.expectSent(
      { kind: 'prepare', sequence: 17 },
      'checkpoint 8 lets it execute numbers 9 to 12, and its own message then makes checkpoint 12 stable',
      'Keep a pre-prepare however far ahead it is. Count again after your own checkpoint message, and handle the messages that waited each time the water marks move. A message that is still too early has to wait again.',
    );

    const overtaken = await new Solo(subject, 's3').gets(
      nth(9),
      nth(13),
      nth(10),
      ...checkpoints(12, ...OTHERS),
    );
    overtaken.expectSent(
      { kind: 'prepare', sequence: 13 },
      'checkpoint 12 is stable, and the pre-prepares for the numbers 9, 13 and 10 came before it',
      'When the water marks move, handle every message that has waited. Drop one whose number is now up to h, and go on with the next.',
    );

    // A replica passes on a checkpoint that a client has signed.
    const misled = await new Solo(subject, 's3', 7).gets(...checkpoints(4, ...OTHERS, 's5'));
    await misled.getsFrom('s7', ...checkpoints(4, 'c2'));
    await misled.gets(...TWO, viewChange('s4', 1));

    // Its own view-change shows which checkpoint the replica takes for stable.
    await new Solo(subject, 's3').gets(...MIXED, ...TWO);
    await new Solo(subject, 's3').gets(
      ...checkpoints(4, ...OTHERS),
      ...checkpoints(8, ...OTHERS),
      ...TWO,
    );
    await new Solo(subject, 's3', 7).gets(nth(9), ...checkpoints(4, ...OTHERS));
    await new Solo(subject, 's3', 7).gets(
      ...checkpoints(4, ...OTHERS, 's5'),
      ...TWO,
      viewChange('s4', 1),
    );
  },
});

function expectNoVoteUpTo(low: number, replica: Solo, kind: 'pre-prepare' | 'prepare'): void {
  for (let sequence = 1; sequence <= low; sequence++) {
    const act = replica.sent({ kind, sequence });
    replica.cluster.expect(
      act === undefined,
      `s3 sent a ${kind} for number ${sequence}, although its checkpoint ${low} was stable`,
      act,
      'Propose and vote only above your stable checkpoint h, also if min-s is lower. A backup skips the numbers of O up to h. A primary’s next number is above h. A checkpoint becomes stable during a view change, too.',
    );
  }
}

const checkpointOfAView = labTest<Pbft>({
  id: 'D15',
  title: 'a new view moves the water marks only up, and only with a proof',
  reading: VIEW_CHANGES,
  guide:
    'Take a checkpoint from a new-view only if it is above your own, and 2f + 1 replicas have signed its number and its state. With a lower one, enter the view and keep your own. O may fill the whole window.',
  run: async (subject) => {
    const stable = checkpoints(4, ...OTHERS);
    const ahead = await new Solo(subject, 's3').gets(
      ...checkpoints(8, ...OTHERS),
      newView(1, [...TWO, viewChange('s4', 1, [], stable)]),
      proposal(16, B, 1),
    );
    ahead.expectSent(
      { kind: 'prepare', sequence: 16 },
      'it has a valid new-view and that pre-prepare. Its checkpoint 8 was stable before the new-view with checkpoint 4 came',
    );

    const full = await new Solo(subject, 's3').gets(
      viewChange('s1', 2, [certificate(nth(WINDOW))]),
      viewChange('s2', 2),
    );
    full.expectSent(
      { kind: 'new-view', view: 2 },
      'two others ask for that view, and a certificate at the high water mark is valid',
    );

    const state = perform(emptyService(), B);
    const invented = checkpoints(4, 's4').map((one) => amended(one, { state }));
    for (const third of [
      viewChange('s4', 1, [], MIXED.toReversed()),
      amended(viewChange('s4', 1, [], invented), { sequence: 0 }),
      viewChange('s4', 1, [], [...invented, ...stable, ...invented]),
    ]) {
      // A prepare shows that the water marks have moved, and a reply to c2 that the state is false.
      for (const three of [
        [...TWO, third],
        [third, ...TWO],
      ]) {
        await new Solo(subject, 's3').gets(newView(1, three), proposal(9, letter(5), 1), B);
      }
    }

    const backup = await new Solo(subject, 's3').gets(
      ...stable,
      newView(1, [...TWO, viewChange('s4', 1, [certificate(nth(1))])], [proposal(1, letter(1), 1)]),
    );
    expectNoVoteUpTo(4, backup, 'prepare');

    // The others have gone on to view 3 and made a checkpoint there. It comes before or after s3 begins view 2.
    const last = viewChange('s4', 2);
    for (const messages of [
      [...stable, last],
      [last, ...stable],
    ]) {
      const primary = await new Solo(subject, 's3').gets(
        viewChange('s1', 2),
        viewChange('s2', 3),
        ...messages,
        B,
      );
      expectNoVoteUpTo(4, primary, 'pre-prepare');
    }
  },
});

const lateMessages = labTest<Pbft>({
  id: 'D16',
  title: 'a late view-change or new-view undoes nothing',
  reading: VIEW_CHANGES,
  guide:
    'Messages overtake each other. A replica’s view-change must not replace its view-change for a higher view. Accept a valid new-view for any later view, and ignore one for a view that you have left.',
  run: async (subject) => {
    const first = newView(1, [...TWO, viewChange('s4', 1)]);
    const backup = await new Solo(subject, 's3').gets(
      first,
      viewChange('s1', 3),
      viewChange('s1', 1),
      viewChange('s4', 3),
    );
    backup.expectSent(
      { kind: 'view-change', view: 3 },
      's1 and s4 ask for that view; the view-change of s1 for view 1 only came late',
    );
    await backup.gets(first, proposal(1, A, 3), proposal(1, A, 1));

    // Here no view-change of another replica would bring s3 forward again.
    const third = newView(
      3,
      ['s1', 's2', 's4'].map((by) => viewChange(by, 3)),
    );
    const entered = await new Solo(subject, 's3').gets(
      third,
      first,
      proposal(1, A, 1),
      proposal(1, B, 3),
    );
    entered.expectSent(
      { kind: 'prepare', view: 3 },
      'it got a valid new-view for that view while it was in view 0, and has a pre-prepare. The new-view for view 1 only came late',
    );

    const behind = await new Solo(subject, 's3').gets(
      viewChange('s1', 3),
      viewChange('s1', 1),
      viewChange('s4', 3),
    );
    behind.expectSent(
      { kind: 'view-change', view: 3 },
      's1 and s4 ask for that view; s1 has also asked for view 1, which came late',
      'A replica’s view-change must not replace its view-change for a higher view. If you keep both, count again after you have joined a view: f + 1 replicas may still be ahead.',
    );
  },
});

export const partDOverlaps: readonly LabTest[] = [
  severalCheckpoints,
  explainedTest(checkpointOfAView, stateOfNewView),
  lateMessages,
];
