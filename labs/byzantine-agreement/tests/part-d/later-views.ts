// State that outlasts a view: null requests, a primary's numbers, and messages that came early.

import { type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { A, B, certificate, newView, phases, prepares, proposal, viewChange } from '../script.ts';
import { expectSevenPrimaries } from './seven-primaries.ts';

const TWO = [viewChange('s1', 1), viewChange('s2', 1)];
const EMPTY = newView(1, [...TWO, viewChange('s4', 1)]);

const nullRequests = labTest<Pbft>({
  id: 'D22',
  title: 'a null request has a certificate and a checkpoint like any other',
  reading: VIEW_CHANGES,
  guide:
    'A null request leaves the service as it is, and gets no reply. Everywhere else, treat it like a client’s request.',
  run: async (subject) => {
    const primary = await new Solo(subject, 's3').gets(
      viewChange('s1', 2, [certificate(proposal(1, A))]),
      viewChange('s2', 2, [proposal(1, null, 1), proposal(2, B, 1)].map(certificate)),
    );
    primary.expectSent(
      { kind: 'new-view', view: 2 },
      'two others ask for that view, and a certificate for the null request is valid',
    );

    const carried = [null, null, null, null, A].map((asked, at) => proposal(at + 1, asked, 1));
    const backup = await new Solo(subject, 's3').gets(
      newView(1, [...TWO, viewChange('s4', 1, [certificate(proposal(5, A))])], carried),
      ...carried.flatMap((one) => phases(one).slice(1)),
    );
    backup.expectSent(
      { kind: 'checkpoint', sequence: 4 },
      'numbers 1 to 4 have committed, with null requests',
    );
    // The rules object if its view-change lacks the certificate of a null request.
    await backup.gets(viewChange('s1', 3), viewChange('s4', 3));
  },
});

const primaryAgain = labTest<Pbft>({
  id: 'D23',
  title: 'a replica that is primary again forgets its proposals that did not prepare',
  reading: VIEW_CHANGES,
  guide:
    'In a new view, only O says which requests have a number. The next number follows min-s and max-s, even if you have given out higher ones before: nothing is executed behind a gap.',
  run: async (subject) => {
    const primary = await new Solo(subject, 's1').gets(
      A,
      viewChange('s2', 4),
      viewChange('s3', 4),
      A,
    );
    primary.expectSent(
      { kind: 'new-view', view: 4 },
      'it is the primary of that view, and two others ask for it',
      'First make D5 pass.',
    );
    primary.expectSent(
      { kind: 'pre-prepare', view: 4 },
      'c1 has repeated its request, whose number from view 0 is not in O',
    );
    primary.expectSent({ kind: 'pre-prepare', view: 4, sequence: 1 }, 'min-s is 0 and O is empty');

    await primary.gets(viewChange('s2', 8), viewChange('s3', 8), A);
    const again =
      'A replica leads every fourth view here. A mark such as “new-view sent” or “proposed” holds for one view.';
    primary.expectSent(
      { kind: 'new-view', view: 8 },
      'it is the primary of that view, as it was of view 4, and two others ask for it',
      again,
    );
    primary.expectSent(
      { kind: 'pre-prepare', view: 8, sequence: 1 },
      'min-s is 0, O is empty, and c1 has repeated its request',
      again,
    );
  },
});

/** Views 1 and 5 have the same primary, so their messages differ only in the view. */
async function expectTwoEarlyViews(subject: Subject<Pbft>): Promise<void> {
  const views = [1, 5];
  for (const order of [views, views.toReversed()]) {
    const backup = await new Solo(subject, 's3').gets(
      ...order.map((view) => proposal(1, A, view)).flatMap((one) => [one, ...prepares(one, 's4')]),
    );
    for (const view of views) {
      await backup.gets(
        newView(
          view,
          ['s1', 's2', 's4'].map((by) => viewChange(by, view)),
        ),
      );
      backup.expectSent(
        { kind: 'commit', view },
        'that view has begun. In view 0, it got a pre-prepare and a prepare for number 1 of view 1, and the same of view 5',
        'Tell early messages apart by kind, view, number and signer. One for a later view must neither replace nor block one for another later view.',
      );
    }
  }
}

/** The others have gone on to view 1, and need the commit of s3 there. */
async function expectVoteToOutlastExecution(subject: Subject<Pbft>): Promise<void> {
  const [first, carried] = [proposal(1, A), proposal(1, A, 1)];
  const backup = await new Solo(subject, 's3').gets(
    ...prepares(carried, 's4'),
    ...phases(first),
    newView(1, [...TWO, viewChange('s4', 1, [certificate(first)])], [carried]),
  );
  backup.expectSent(
    { kind: 'commit', view: 1 },
    'number 1 is in O, and s4 has sent a prepare for it in that view. That prepare came before s3 executed the number in view 0',
    'First make D7 pass. Executing a number discards none of its messages: a later view may run it again. Only a stable checkpoint ends a number.',
  );
}

/** The new-view is slow, so all three phases of number 1 overtake it. They come before or after s3 asks for the view. */
async function expectOvertakingPhases(subject: Subject<Pbft>): Promise<void> {
  const early = phases(proposal(1, A, 1));
  for (const [messages, when] of [
    [[...early, ...TWO], 'before s3 asked for that view'],
    [[...TWO, ...early], 'while s3 waited for the new-view'],
  ] as const) {
    const backup = await new Solo(subject, 's3').gets(...messages, EMPTY);
    for (const [kind, held] of [
      ['prepare', 'The pre-prepare'],
      ['commit', 'The prepare of s4'],
      ['reply', 'The commits of s1 and s4'],
    ] as const) {
      backup.expectSent(
        { kind },
        `view 1 has begun. ${held} for number 1 of that view came ${when}`,
        'Keep the pre-prepares, prepares and commits of a view that has not begun, also during the view change. They will not come again. Handle them when you enter the view.',
      );
    }
  }
}

const ofLaterViews = labTest<Pbft>({
  id: 'D24',
  title: 'a message for a later view is kept, and judged by that view',
  reading: VIEW_CHANGES,
  guide:
    'Keep the messages of later views, also when you enter a view. A prepare counts unless its signer is the primary of the prepare’s own view.',
  run: async (subject) => {
    const next = proposal(1, A, 1);
    const backup = await new Solo(subject, 's3').gets(...prepares(next, 's1'), EMPTY, next);
    backup.expectSent(
      { kind: 'commit', view: 1 },
      'it has its own prepare and an early one of s1, which is a backup in that view',
    );
    await new Solo(subject, 's3').gets(...prepares(next, 's2'), EMPTY, next);

    const far = proposal(1, A, 3);
    const third = newView(
      3,
      ['s1', 's2', 's4'].map((by) => viewChange(by, 3)),
    );
    const across = await new Solo(subject, 's3').gets(...prepares(far, 's1'), EMPTY, third, far);
    across.expectSent(
      { kind: 'commit', view: 3 },
      'it has its own prepare and one of s1, which came before view 1 began',
    );

    const primary = await new Solo(subject, 's2').gets(A, viewChange('s3', 1));
    await primary.timesOut();
    await primary.gets(viewChange('s4', 1));
    primary.expectSent(
      { kind: 'new-view', view: 1 },
      's3 asked for that view before the timer of s2 fired, and s4 afterwards',
      'Keep the view-changes of others when your timer fires. They will not come again.',
    );

    const joining = await new Solo(subject, 's3').gets(
      viewChange('s1', 3),
      EMPTY,
      viewChange('s4', 3),
    );
    joining.expectSent(
      { kind: 'view-change', view: 3 },
      's1 asked for that view before view 1 began, and s4 afterwards',
    );

    const proposed = await new Solo(subject, 's3').gets(far, EMPTY, third);
    proposed.expectSent(
      { kind: 'prepare', view: 3 },
      'the pre-prepare of that view came before view 1 began',
    );

    const skipping = await new Solo(subject, 's3').gets(next, far, proposal(2, B, 1), third);
    skipping.expectSent(
      { kind: 'prepare', view: 3 },
      'that view has begun, and its pre-prepare came early, between two of view 1, which never began',
      'When a view begins, handle every message that has waited. Drop one of an earlier view, and go on with the next.',
    );

    const votes = [...prepares(next, 's4'), ...prepares(proposal(1, A), 's4')];
    for (const both of [votes, votes.toReversed()]) {
      const voter = await new Solo(subject, 's3').gets(...both, EMPTY, next);
      voter.expectSent(
        { kind: 'commit', view: 1 },
        'it has its own prepare and one of s4, which has sent a prepare for that number in view 0, too',
        'Keep the votes of each view apart. A replica’s vote must neither replace nor block its vote in another view.',
      );
    }
    await expectTwoEarlyViews(subject);
    await expectVoteToOutlastExecution(subject);
    await expectSevenPrimaries(subject);
    await expectOvertakingPhases(subject);
  },
});

export const partDLaterViews: readonly LabTest[] = [nullRequests, primaryAgain, ofLaterViews];
