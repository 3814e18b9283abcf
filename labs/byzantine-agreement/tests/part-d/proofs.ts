// The messages that a replica collects for its proofs, and those that it must leave out. s3 is the replica under test.

import { explainedTest, type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { digestOf, emptyService, perform, type ServiceState } from '../../given.ts';
import { unequalStates } from '../causes/false-state.ts';
import { CHECKPOINTS, VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  amended,
  B,
  certificate,
  checkpoints,
  forged,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  request,
  viewChange,
} from '../script.ts';
import {
  expectAnyOrderOfKeys,
  expectCopiesToCountOnce,
  expectFalseCopiesToBlockNothing,
} from './copies.ts';

const TWO = [viewChange('s1', 1), viewChange('s2', 1)];
const EMPTY = newView(1, [...TWO, viewChange('s4', 1)]);
const LEAVE = [viewChange('s1', 3), viewChange('s4', 3)];
const STABLE = checkpoints(4, 's1', 's2', 's4');
/** A checkpoint with the right text, and other last requests. */
const withLast = (last: ServiceState['last']) =>
  checkpoints(4, 's2').map((one) => amended(one, { state: { ...one.state, last } }));
const FORGETFUL = withLast({});
const FALSE_STATES = [
  ...FORGETFUL,
  ...withLast({ c1: { timestamp: 4, result: '?' } }),
  ...withLast({ c1: { timestamp: 3, result: 'abcd' } }),
];

const wholeProof = labTest<Pbft>({
  id: 'D20',
  title: 'a replica collects the proof of a checkpoint at any time, and compares whole states',
  reading: CHECKPOINTS,
  guide:
    'Keep every checkpoint message above your stable one: several of one replica, and during a view change, too.',
  run: async (subject) => {
    const overtaken = await new Solo(subject, 's3').gets(
      ...checkpoints(4, 's1'),
      ...checkpoints(8, 's1'),
      ...checkpoints(4, 's2', 's4'),
      nth(9),
    );
    overtaken.expectSent(
      { kind: 'prepare', sequence: 9 },
      'it has three messages for checkpoint 4; that of s1 still counts after its message for checkpoint 8',
    );

    const ahead = await new Solo(subject, 's3').gets(
      ...[1, 2, 3, 4, 5, 6, 7, 8].map(nth).flatMap(phases),
      ...checkpoints(8, 's1'),
      ...STABLE,
      ...checkpoints(8, 's2', 's4'),
      nth(13),
    );
    ahead.expectSent(
      { kind: 'prepare', sequence: 13 },
      'it has executed number 8, and has three messages for that checkpoint; one came before checkpoint 4 was stable',
    );

    const changing = await new Solo(subject, 's3').gets(
      ...TWO,
      ...STABLE,
      EMPTY,
      proposal(9, B, 1),
    );
    changing.expectSent(
      { kind: 'prepare', sequence: 9 },
      'three messages for checkpoint 4 came during its view change',
    );

    const across = await new Solo(subject, 's3').gets(
      ...checkpoints(4, 's1', 's2'),
      ...TWO,
      EMPTY,
      ...checkpoints(4, 's4'),
      proposal(9, B, 1),
    );
    across.expectSent(
      { kind: 'prepare', sequence: 9 },
      'it has three messages for checkpoint 4, two of which came before its view change',
      'A checkpoint message belongs to no view. Keep it when you leave or enter a view.',
    );

    const timedOut = await new Solo(subject, 's3').gets(B, ...checkpoints(4, 's1', 's2'));
    await timedOut.timesOut();
    await timedOut.gets(EMPTY, ...checkpoints(4, 's4'), proposal(9, B, 1));
    timedOut.expectSent(
      { kind: 'prepare', sequence: 9 },
      'it has three messages for checkpoint 4, two of which came before its timer fired',
    );

    const prepared = [1, 2, 3, 4].map(nth).map(certificate);
    const primary = await new Solo(subject, 's3').gets(
      ...checkpoints(4, 's1', 's2'),
      viewChange('s1', 2, prepared),
      viewChange('s2', 2, prepared),
      ...checkpoints(4, 's4'),
      ...LEAVE,
    );
    primary.expectSent(
      { kind: 'view-change', view: 3 },
      's1 and s4 ask for that view. Its checkpoint 4 is stable, and their view-changes have none',
      'First make D9 pass. A view-change counts also if its checkpoint is below yours, and the primary joins like any replica.',
    );
    primary.expectSent(
      { kind: 'view-change', sequence: 4 },
      'it has three messages for checkpoint 4, two of which came before it began view 2 as the primary',
      'A checkpoint message belongs to no view. Keep it also when you send a new-view.',
    );

    // The rules judge the proof in its own view-change.
    for (const lie of FALSE_STATES)
      await new Solo(subject, 's3').gets(...checkpoints(4, 's1', 's4'), lie, ...TWO);
    await new Solo(subject, 's3').gets(...checkpoints(4, 's1', 's4', 's1'), ...TWO);
    await new Solo(subject, 's3').gets(...STABLE, EMPTY, ...LEAVE);
    await new Solo(subject, 's3').gets(
      ...STABLE,
      viewChange('s1', 2),
      viewChange('s4', 2),
      ...LEAVE,
    );
    const renumbered = checkpoints(4, 's2').map((one) => amended(one, { sequence: 8 }));
    await new Solo(subject, 's3').gets(...renumbered, ...checkpoints(4, 's1', 's4'), ...TWO);
    await new Solo(subject, 's3').gets(
      newView(1, [...TWO, viewChange('s4', 1, [], STABLE)]),
      ...LEAVE,
    );

    // The four numbers have changed the state, but not its text.
    const state = perform(emptyService(), request(''));
    const sameText = await new Solo(subject, 's3').gets(
      ...STABLE.map((one) => amended(one, { state })),
      ...[5, 6, 7, 8].flatMap((sequence) => phases(proposal(sequence, B))),
    );
    sameText.expectSent(
      { kind: 'checkpoint', sequence: 8 },
      'checkpoint 4 is stable with the empty text, and numbers 5 to 8 have committed',
      'First make D3 pass. Take the whole state of a checkpoint above your last executed number, also if its text is empty or equals yours.',
    );

    await expectAnyOrderOfKeys(subject);
  },
});

const cleanProofs = labTest<Pbft>({
  id: 'D21',
  title: 'no false message slips into a view-change or a new-view',
  reading: VIEW_CHANGES,
  guide:
    'Put only matching messages into a certificate or a proof. Others may ignore a view-change with a false one, so one traitor could block every view change.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(
      ...FORGETFUL,
      ...[1, 2, 3, 4].map(nth).flatMap(phases),
      ...checkpoints(4, 's1', 's4'),
      ...prepares(proposal(5, B), 's2'),
      ...phases(nth(5)),
      ...TWO,
    );
    backup.expectSent({ kind: 'view-change' }, 's1 and s2 ask for view 1', 'First make D9 pass.');
    const act = backup.sent({ kind: 'view-change' });
    if (act?.message.kind === 'view-change') {
      backup.cluster.expect(
        new Set(act.message.checkpoints.map(({ state }) => digestOf(state))).size <= 1,
        's3 sent a view-change whose checkpoint messages have different states',
        act,
      );
      for (const { prePrepare, prepares: votes } of act.message.certificates) {
        const stray = votes.find(({ digest }) => digest !== prePrepare.digest);
        backup.cluster.expect(
          stray === undefined,
          `s3 sent a view-change whose certificate for number ${prePrepare.sequence} has a prepare of ${stray?.signer} with another digest`,
          act,
        );
      }
    }

    // s3 has checked the true view-change of s4. The primary's copy lacks the certificate.
    const genuine = viewChange('s4', 1, [certificate(proposal(1, A))]);
    const emptied = { ...genuine, certificates: [] };
    for (const copy of [emptied, forged(emptied)]) {
      await new Solo(subject, 's3').gets(genuine, newView(1, [...TWO, copy]), proposal(1, B, 1));
    }

    // "a" has prepared at s3. The primary forges a view-change of s3 that hides it.
    const prepared = [nth(1), ...prepares(nth(1), 's4')];
    await new Solo(subject, 's3').gets(
      ...prepared,
      ...TWO,
      newView(1, [...TWO, forged(viewChange('s3', 1))]),
      proposal(1, B, 1),
    );

    // s4 claims a later view for the request that s3 knows, to beat the certificate of "b".
    const claims = [
      viewChange('s1', 7, [certificate(proposal(1, B, 1))]),
      viewChange('s2', 7),
      viewChange('s4', 7, [{ prePrepare: proposal(1, A, 3), prepares: [] }]),
    ];
    await new Solo(subject, 's3').gets(...prepared, newView(7, claims, [proposal(1, A, 7)]));

    // "b" takes the number of "a", but does not prepare. The certificate of "a" stays the latest, with its own pre-prepare.
    await new Solo(subject, 's3').gets(...prepared, EMPTY, proposal(1, B, 1), ...LEAVE);

    await expectCopiesToCountOnce(subject);
    await expectFalseCopiesToBlockNothing(subject);
  },
});

export const partDProofs: readonly LabTest[] = [
  explainedTest(wholeProof, unequalStates),
  cleanProofs,
];
