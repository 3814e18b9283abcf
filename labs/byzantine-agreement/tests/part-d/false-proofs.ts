// View-changes of the traitor s2 that pass a check with a shortcut in it.

import { type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { type NewView, VIEW_TIMEOUT_MS, type ViewChange } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  amended,
  B,
  certificate,
  checkpoints,
  forged,
  newView,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const FIRST = proposal(1, A);
const UNPROVEN = { prePrepare: FIRST, prepares: prepares(FIRST, 's2') };
const IN_OWN_NAME = {
  prePrepare: FIRST,
  prepares: [...UNPROVEN.prepares, ...prepares(FIRST, 's3').map(forged)],
};

const FALSE: readonly ViewChange[] = [
  viewChange('s2', 2, [IN_OWN_NAME]),
  viewChange('s2', 2, [], [...checkpoints(4, 's1', 's2'), ...checkpoints(4, 's3').map(forged)]),
  // s2 was the primary of view 1, so it can sign this pre-prepare.
  viewChange('s2', 2, [certificate(amended(proposal(1, A, 1), { request: null }))]),
];

const OF_S2 = checkpoints(4, 's2');
const FALSE_STATE = OF_S2.map((one) => amended(one, { state: { ...one.state, last: {} } }));
const withPrepares = (...last: ReturnType<typeof prepares>) => [
  { prePrepare: FIRST, prepares: [...prepares(FIRST, 's2', 's2'), ...last] },
];

/** Each proof begins with enough copies of one message. The messages that bring the other signers are false. */
const PADDED: readonly ViewChange[] = [
  viewChange('s2', 2, withPrepares(...prepares(FIRST, 's4').map(forged))),
  viewChange('s2', 2, withPrepares(...prepares(proposal(1, B), 's4'))),
  viewChange(
    's2',
    2,
    [],
    [...FALSE_STATE, ...FALSE_STATE, ...FALSE_STATE, ...checkpoints(4, 's1', 's4')],
  ),
];

const loyal = (view: number) => ['s1', 's4'].map((by) => viewChange(by, view));

function expectNewView(primary: Solo): void {
  primary.expectSent(
    { kind: 'new-view', view: 2 },
    'it is the primary of that view, and s1 and s4 have sent valid view-changes',
  );
}

/** s2 is the primary of the views 1 and 5. */
async function expectNoPaddedNewView(subject: Subject<Pbft>): Promise<void> {
  const own = viewChange('s2', 5);
  const backup = await new Solo(subject, 's3').gets(
    newView(5, [own, own, own, ...loyal(1)]),
    proposal(1, A, 5),
  );
  const vote = backup.sent({ kind: 'prepare' });
  backup.cluster.expect(
    vote === undefined,
    's3 voted in view 5. Its new-view has three copies of the view-change of s2, and those of s1 and s4 are for view 1',
    vote,
    'Count only the signers of messages that you have checked. If you check the first 2f + 1 messages, a traitor puts copies of its own there.',
  );
}

const noShortcuts = labTest<Pbft>({
  id: 'D33',
  title: 'a message inside a proof gets every check, also in your own name or with a null request',
  reading: VIEW_CHANGES,
  guide:
    'Check each message inside a view-change like one that comes alone, and count only the signers of those that you have checked. Ignore an invalid view-change, and go on counting the others.',
  run: async (subject) => {
    // The rules object to a new-view that rests on the false view-change.
    for (const lie of [...FALSE, ...PADDED])
      expectNewView(await new Solo(subject, 's3').gets(lie, ...loyal(2)));
    await expectNoPaddedNewView(subject);

    // With seven replicas, 2f backups remain beside s3 and the false signer.
    const ofBackup = {
      prePrepare: amended(FIRST, { signer: 's2' }),
      prepares: prepares(FIRST, 's4', 's5', 's6', 's7'),
    };
    const primary = await new Solo(subject, 's3', 7).gets(
      viewChange('s2', 2, [ofBackup]),
      ...['s1', 's4', 's5', 's6'].map((by) => viewChange(by, 2)),
    );
    primary.expectSent(
      { kind: 'new-view', view: 2 },
      'it is the primary of that view, and four others have sent valid view-changes',
    );
  },
});

/** A replica that checks view-changes only for V has counted this one by then. */
async function expectNoPartInTimers(subject: Subject<Pbft>): Promise<void> {
  const invalid = viewChange('s2', 1, [UNPROVEN]);
  const advice =
    'Check a view-change when it comes, and keep it only if it is valid. An invalid one counts neither among the f + 1 that make you join, nor among the 2f + 1 that start the timer.';
  const backup = await new Solo(subject, 's3').gets(invalid, viewChange('s4', 1));
  const joined = backup.sent({ kind: 'view-change' });
  backup.cluster.expect(
    joined === undefined,
    's3 asked for another view, although only the view-change of s4 is valid. That of s2 has a certificate with one prepare, where 2 are needed',
    joined,
    advice,
  );

  const waiting = await new Solo(subject, 's3').gets(A);
  await waiting.timesOut();
  await waiting.gets(invalid, viewChange('s4', 1));
  await waiting.cluster.runFor(4 * VIEW_TIMEOUT_MS);
  const hasty = waiting.sent({ kind: 'view-change', view: 2 });
  waiting.cluster.expect(
    hasty === undefined,
    's3 gave up view 1, although it has valid view-changes of only s3 and s4, and 2f + 1 is 3. That of s2 has a certificate with one prepare, where 2 are needed',
    hasty,
    `First make D9 pass. ${advice}`,
  );
}

const oneTooMany = labTest<Pbft>({
  id: 'D34',
  title: 'an invalid view-change counts for nothing beside 2f + 1 valid ones',
  reading: VIEW_CHANGES,
  guide:
    'It is not enough that 2f + 1 view-changes are valid. Every one that goes into V, or from which you compute O, must be.',
  run: async (subject) => {
    const primary = await new Solo(subject, 's3').gets(
      viewChange('s2', 2, [UNPROVEN]),
      ...loyal(2),
    );
    expectNewView(primary);
    const act = primary.sent({ kind: 'new-view' });
    const sent = act?.message as NewView;
    primary.cluster.expect(
      sent.viewChanges.every(({ signer }) => signer !== 's2'),
      's3 sent a new-view with the view-change of s2, whose certificate has only one prepare',
      act,
    );

    for (const place of [0, 3]) {
      const backup = await new Solo(subject, 's3').gets(...loyal(1));
      backup.expectSent(
        { kind: 'view-change', view: 1 },
        'two others ask for that view',
        'First make D9 pass.',
      );
      const own = backup.sent({ kind: 'view-change' })?.message as ViewChange;
      const all = [...loyal(1), own].toSpliced(place, 0, viewChange('s2', 1, [UNPROVEN]));
      await backup.gets(newView(1, all, [proposal(1, A, 1)]));
      const vote = backup.sent({ kind: 'prepare' });
      backup.cluster.expect(
        vote === undefined,
        's3 sent a prepare for number 1 of O, but the only certificate for it, in the view-change of s2, has one prepare where 2 are needed',
        vote,
      );
    }
    await expectNoPartInTimers(subject);
  },
});

export const partDFalseProofs: readonly LabTest[] = [noShortcuts, oneTooMany];
