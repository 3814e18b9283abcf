// The contents of view-changes and new-views. s3 is the replica under test: a backup in views 0 and 1, and the primary of view 2.

import { explainedTest, type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { emptyService, VIEW_TIMEOUT_MS, type ViewChange } from '../../given.ts';
import { falseNewView } from '../causes/false-new-view.ts';
import { olderCertificate } from '../causes/older-certificate.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  amended,
  B,
  certificate,
  checkpoints,
  forged,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';
import { findRefusedNewView, findRefusedViewChange } from './plainer-scenes.ts';

const FIRST = proposal(1, A);
const STABLE = checkpoints(4, 's1', 's2', 's4');

/** A loop that keeps only the result of its last round misses a false message at the front. */
function inBothOrders<Item>(valid: readonly Item[], invalid: readonly Item[]): Item[][] {
  return [
    [...valid, ...invalid],
    [...invalid, ...valid],
  ];
}

/** View-changes of s4 that claim "a" for number 1, or checkpoint 4, without a proof. */
function unproven(view: number): readonly ViewChange[] {
  const one = prepares(FIRST, 's4');
  const two = checkpoints(4, 's1', 's4');
  const third = checkpoints(4, 's2');
  const certificates = [
    ...[
      [],
      one,
      prepares(FIRST, 's1'),
      prepares(FIRST, 'c2'),
      prepares(FIRST, 's2').map(forged),
      prepares(proposal(1, B), 's2'),
      prepares(proposal(2, A), 's2'),
      prepares(proposal(1, A, 4), 's2'),
    ]
      .flatMap((rest) => inBothOrders(one, rest))
      .map((votes) => ({ prePrepare: FIRST, prepares: votes })),
    certificate(forged(FIRST)),
    certificate(amended(FIRST, { request: B })),
    { ...certificate(FIRST), prePrepare: amended(FIRST, { signer: 'c2' }) },
  ];
  const proofs = [
    [],
    two,
    third.map(forged),
    checkpoints(4, 'c2'),
    checkpoints(8, 's2'),
    // The state may be the same at two numbers.
    third.map((it) => amended(it, { sequence: 8 })),
    third.map((it) => amended(it, { state: emptyService() })),
    third.map((it) => amended(it, { state: { ...it.state, last: {} } })),
  ];
  return [
    ...certificates.map((it) => viewChange('s4', view, [it])),
    ...proofs
      .flatMap((rest) => inBothOrders(two, rest))
      .map((proof) => amended(viewChange('s4', view, [], proof), { sequence: 4 })),
    amended(viewChange('s4', view, [], STABLE), { sequence: 8 }),
    amended(viewChange('s4', view), { sequence: 4 }),
  ];
}

const leavingAView = labTest<Pbft>({
  id: 'D4',
  title: 'a backup that waits too long leaves its view, with all its proofs',
  reading: VIEW_CHANGES,
  guide:
    'Start a timer when a client’s request arrives. If it fires, multicast a view-change with the last stable checkpoint and the certificates above it.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(
      ...[1, 2, 3, 4, 5].map(nth).flatMap(phases),
      ...STABLE,
    );
    // Without this check, a state that went back would look like a mistake of the view change.
    const stableAt = backup.cluster.delivered(({ node }) => node === 's3').at(-1);
    await backup.gets(letter(5));
    backup.cluster.expect(
      (backup.sent({ kind: 'reply', timestamp: 5 })?.event ?? 0) > (stableAt?.event ?? 0),
      's3 did not repeat its reply for number 5 after checkpoint 4 became stable',
      stableAt,
      'First make C7 pass. Take the state of a stable checkpoint only if you have not executed its number. Otherwise you undo later requests.',
    );
    await backup.gets(nth(6), ...prepares(nth(6), 's4'), nth(7), B);
    await backup.cluster.runFor(2 * VIEW_TIMEOUT_MS);
    backup.expectSent(
      { kind: 'view-change', view: 1 },
      'the request of c2 has waited for twice VIEW_TIMEOUT_MS',
    );
    const act = backup.sent({ kind: 'view-change' });
    const isTrimmed =
      act?.message.kind === 'view-change' &&
      act.message.sequence === 4 &&
      act.message.certificates.every(({ prePrepare }) => prePrepare.sequence > 4);
    backup.cluster.expect(
      isTrimmed,
      'the view-change of s3 reaches back before its stable checkpoint 4',
      act,
      'When a checkpoint becomes stable, keep its proof and discard the log up to its number.',
    );
    await backup.gets(...prepares(nth(7), 's4'), nth(8), letter(5));
    const reply = backup.sent({ kind: 'reply', timestamp: 5 });
    backup.cluster.expect(
      (reply?.event ?? 0) > (act?.event ?? 0),
      's3 did not repeat its reply to c1 during the view change',
      backup.cluster.delivered().at(-1),
      'Answer a repeated request from the service’s state at any time. The client may need this very reply.',
    );
  },
});

const newPrimary = labTest<Pbft>({
  id: 'D5',
  title: 'a new primary carries over the latest prepared requests, and fills the gaps',
  reading: VIEW_CHANGES,
  guide:
    'A replica joins when f + 1 others ask for later views. With 2f + 1 valid view-changes, its own included, the primary multicasts a new-view and takes requests again. Judge a certificate by the primary of its own view.',
  run: async (subject) => {
    const older = viewChange(
      's1',
      2,
      [proposal(2, letter(2)), proposal(5, letter(5)), proposal(7, letter(6))].map(certificate),
    );
    const newer = viewChange('s2', 2, [certificate(proposal(5, B, 1))], STABLE);
    for (const messages of [
      [older, newer],
      [newer, older],
    ]) {
      const primary = await new Solo(subject, 's3').gets(...messages);
      if (primary.sent({ kind: 'new-view' }) === undefined) await findRefusedViewChange(subject);
      primary.expectSent(
        { kind: 'new-view', view: 2 },
        'it is the primary of that view, and two others ask for it',
        primary.sent({ kind: 'view-change', view: 1 }) &&
          's3 has asked for view 1, which nobody else wants. If f + 1 replicas ask for views above yours, ask for the lowest of their views, which need not be your next one.',
      );
      const carried = [proposal(5, B, 2), proposal(6, null, 2), proposal(7, letter(6), 2)];
      await primary.gets(
        ...carried.flatMap((one) => [...prepares(one, 's1'), ...phases(one).slice(1)]),
        viewChange('s4', 2),
        letter(7),
      );
      primary.expectSent(
        { kind: 'reply', result: 'abcdbf' },
        'its new-view proves checkpoint 4, and numbers 5 to 7 have committed',
        'The primary enters its view like a backup: it makes min-s stable, takes that state, and collects the votes for all of O. The prepares of s1 count, because s1 is a backup in view 2. Number 6 has the null request: it commits like any other, and execution goes on after it.',
      );
      primary.expectSent(
        { kind: 'pre-prepare', sequence: 8 },
        'its new-view ends at number 7, and a new request has come',
      );
    }
    // With seven replicas, four view-changes are too few. O is empty here.
    const ofSeven = await new Solo(subject, 's3', 7).gets(
      viewChange('s1', 2, [], checkpoints(4, 's1', 's2', 's4', 's5', 's6')),
      ...['s2', 's4', 's5'].map((by) => viewChange(by, 2)),
      letter(5),
    );
    ofSeven.expectSent({ kind: 'new-view', view: 2 }, 'four others ask for that view, and f is 2');
    ofSeven.expectSent(
      { kind: 'pre-prepare', sequence: 5 },
      'its new-view proves checkpoint 4, and a new request has come',
    );
    for (const invalid of unproven(2)) {
      const primary = await new Solo(subject, 's3').gets(
        invalid,
        viewChange('s1', 2),
        viewChange('s2', 2),
      );
      primary.expectSent({ kind: 'new-view', view: 2 }, 'the view-changes of s1 and s2 are valid');
    }
  },
});

const TWO = [viewChange('s1', 1), viewChange('s2', 1)];
const THREE = [...TWO, viewChange('s4', 1, [certificate(FIRST)])];
const AGAIN = proposal(1, A, 1);
const VALID = newView(1, THREE, [AGAIN]);

const distrustfulBackup = labTest<Pbft>({
  id: 'D6',
  title: 'a backup enters a view only if the new-view proves everything that it claims',
  reading: VIEW_CHANGES,
  guide:
    'A backup that gets a valid new-view for a later view enters it, and multicasts a prepare for each of its pre-prepares.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(VALID);
    if (backup.sent({ kind: 'prepare', view: 1 }) === undefined) await findRefusedNewView(subject);
    backup.expectSent({ kind: 'prepare', view: 1 }, 'it has a valid new-view with a pre-prepare');
    for (const invalid of [
      newView(1, TWO.slice(1)),
      newView(1, TWO),
      ...[
        viewChange('s2', 1),
        viewChange('c2', 1),
        viewChange('s4', 2),
        forged(viewChange('s4', 1)),
      ]
        .flatMap((third) => inBothOrders(TWO, [third]))
        .map((three) => newView(1, three)),
      ...[
        [],
        [proposal(1, B, 1)],
        [proposal(1, null, 1)],
        [forged(AGAIN)],
        [amended(AGAIN, { request: B })],
        [amended(AGAIN, { signer: 's4' })],
        [FIRST],
        [proposal(1, A, 5)],
        [proposal(1, B, 1), AGAIN],
      ].map((wrong) => newView(1, THREE, wrong)),
      ...unproven(1).map((third, at) =>
        newView(1, TWO.toSpliced(at % 3, 0, third), third.sequence === 0 ? [AGAIN] : []),
      ),
      amended(VALID, { signer: 's4' }),
      forged(VALID),
    ]) {
      // A prepare for one of these shows that the backup has entered the view.
      await new Solo(subject, 's3').gets(invalid, proposal(5, B, 1), proposal(9, B, 1));
    }
    const both = [...TWO, viewChange('s4', 1, [FIRST, proposal(2, B)].map(certificate))];
    const second = proposal(2, B, 1);
    for (const halfForged of [
      [forged(AGAIN), second],
      [AGAIN, forged(second)],
    ]) {
      await new Solo(subject, 's3').gets(newView(1, both, halfForged), proposal(5, B, 1));
    }
    // A traitor may have kept the signed messages of earlier views.
    const later = [viewChange('s1', 5), viewChange('s2', 5)];
    const reused = { prePrepare: proposal(1, A, 4), prepares: prepares(FIRST, 's2', 's4') };
    for (const invalid of [
      newView(5, [...later, viewChange('s4', 1)]),
      newView(5, [...later, viewChange('s4', 5, [reused])], [proposal(1, A, 5)]),
    ]) {
      await new Solo(subject, 's3').gets(invalid, proposal(5, B, 5));
    }
    // These proofs would do for four replicas, and do not for seven.
    const four = [...TWO, viewChange('s5', 1), viewChange('s6', 1)];
    const weak = { prePrepare: FIRST, prepares: prepares(FIRST, 's2', 's4', 's5') };
    for (const invalid of [
      newView(1, four),
      newView(1, [...four, viewChange('s4', 1, [weak])], [AGAIN]),
      newView(1, [...four, viewChange('s4', 1, [], [...STABLE, ...checkpoints(4, 's5')])]),
    ]) {
      await new Solo(subject, 's3', 7).gets(invalid, proposal(5, B, 1));
    }
  },
});

const acrossViews = labTest<Pbft>({
  id: 'D7',
  title: 'a backup keeps its promises from view to view',
  reading: VIEW_CHANGES,
  guide:
    'In a new view, vote again for all of O, also for requests that you have executed. Then handle the messages of that view that came early.',
  run: async (subject) => {
    const next = proposal(2, B, 1);
    const leave = [viewChange('s1', 3), viewChange('s4', 3)];
    const backup = await new Solo(subject, 's3').gets(
      ...phases(FIRST),
      ...phases(next),
      VALID,
      ...prepares(AGAIN, 's4'),
    );
    backup.expectSent(
      { kind: 'commit', view: 1, sequence: 1 },
      'that number has prepared again, and other replicas may need the vote',
      backup.sent({ kind: 'prepare', view: 1, sequence: 1 })
        ? 's3 has sent its prepare in view 1. A mark such as “prepared” or “commit sent” holds for one view. Count the prepares of the new view and commit again, also for a number that you have executed.'
        : 's3 has sent no prepare for that number in view 1. Vote again for all of O, also for a number that you have executed. A pre-prepare that you have accepted takes its number only in its own view: that holds also if a new-view comes before you have asked for it.',
    );
    backup.expectSent(
      { kind: 'reply', result: 'ab' },
      'all messages for number 2 came before the new-view',
      'Keep the pre-prepares, prepares and commits of a later view, also when you leave your view. Handle them after O.',
    );
    await backup.gets(
      proposal(3, letter(2), 1),
      VALID,
      proposal(3, letter(3), 1),
      ...leave,
      VALID,
      proposal(4, letter(4), 1),
    );

    // The certificate of view 0 is still needed if the request does not prepare in view 1.
    await new Solo(subject, 's3').gets(FIRST, ...prepares(FIRST, 's4'), VALID, ...leave);
    // The primary contradicts its new-view in advance, or goes back before its checkpoint.
    await new Solo(subject, 's3').gets(...TWO, proposal(1, B, 1), VALID);
    await new Solo(subject, 's3').gets(newView(1, [...TWO, viewChange('s4', 1, [], STABLE)]), next);
    // A request that did not prepare gives up its number.
    const free = await new Solo(subject, 's3').gets(proposal(2, letter(2)), VALID, next);
    free.expectSent(
      { kind: 'prepare', view: 1, sequence: 2 },
      'its other pre-prepare for that number is of view 0',
    );
  },
});

export const partDViews: readonly LabTest[] = [
  leavingAView,
  explainedTest(newPrimary, falseNewView),
  explainedTest(distrustfulBackup, falseNewView),
  explainedTest(acrossViews, olderCertificate, falseNewView),
];
