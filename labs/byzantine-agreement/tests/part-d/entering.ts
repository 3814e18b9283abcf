// A backup enters view 1 with a gap in O, or with a log that is ahead of the view-changes.

import { type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { Checkpoint, PrePrepare } from '../../given.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { expectRepeatedReply } from '../repeated-reply.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  certificate,
  checkpoints,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const asking = (prepared: readonly PrePrepare[], proof: readonly Checkpoint[] = []) =>
  ['s1', 's2', 's4'].map((by) => viewChange(by, 1, prepared.map(certificate), proof));

const gaps = labTest<Pbft>({
  id: 'D35',
  title: 'a gap in O holds the null request and no other, in any order of the certificates',
  reading: VIEW_CHANGES,
  guide:
    'Compute O from the view-changes in the new-view alone, not from your log. Their certificates may come in any order. A number with the null request is taken.',
  run: async (subject) => {
    const [first, third] = [proposal(1, A), proposal(3, B)];
    const withSecond = (request: PrePrepare['request']) =>
      [A, request, B].map((one, at) => proposal(at + 1, one, 1));
    const valid = newView(1, asking([first, third]), withSecond(null));

    const backup = await new Solo(subject, 's3').gets(valid);
    backup.expectSent({ kind: 'prepare', sequence: 2 }, 'a valid new-view has null there');
    // The rules object to a vote for a request in the gap, after O or inside it.
    await backup.gets(proposal(2, letter(2), 1));
    await new Solo(subject, 's3').gets(newView(1, valid.viewChanges, withSecond(letter(2))));

    const alone = await new Solo(subject, 's3').gets(nth(2), ...prepares(nth(2), 's4'), valid);
    alone.expectSent(
      { kind: 'prepare', view: 1, sequence: 2 },
      'O rightly has null there: that number prepared only at s3, whose view-change is not in the new-view',
    );

    const unsorted = await new Solo(subject, 's3').gets(
      newView(1, asking([third, first]), withSecond(null)),
    );
    unsorted.expectSent(
      { kind: 'prepare', sequence: 3 },
      'the new-view is valid: its view-changes have certificates for the numbers 3 and 1, in that order',
    );
  },
});

const ahead = labTest<Pbft>({
  id: 'D36',
  title: 'a backup that has executed past min-s keeps its state, and still checks all of O',
  reading: VIEW_CHANGES,
  guide:
    'Take the state of min-s only if you have not executed that number. Check O and vote for it also where you have executed it.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(...[1, 2, 3, 4, 5].map(nth).flatMap(phases));
    backup.expectSent(
      { kind: 'reply', result: 'abcde' },
      'numbers 1 to 5 have committed',
      'First make C5 pass.',
    );
    const carried = proposal(5, letter(5), 1);
    await backup.gets(
      newView(1, asking([nth(5)], checkpoints(4, 's1', 's2', 's4')), [carried]),
      ...phases(carried),
      ...phases(proposal(6, letter(6), 1)),
    );
    backup.expectSent(
      { kind: 'reply', result: 'abcdef' },
      'it had executed number 5, and 6 has committed in view 1',
    );
    backup.expectSent(
      { kind: 'reply', result: 'abcdef', view: 1 },
      'it has executed that request in view 1',
      'Put your present view into a reply. A client may learn the new primary from it.',
    );

    // Between two views, no commit can make up for a state that was turned back.
    const changing = await new Solo(subject, 's3').gets(
      ...[1, 2, 3, 4, 5].map(nth).flatMap(phases),
      ...asking([]).slice(0, 2),
      ...checkpoints(4, 's1', 's2', 's4'),
    );
    await expectRepeatedReply(
      changing,
      letter(5),
      'Checkpoint 4 became stable after s3 had executed number 5. Take the state of a checkpoint only if you have not executed its number. Repeat replies during a view change, too.',
    );

    // The rules object to a vote for the other request.
    await new Solo(subject, 's3').gets(
      ...phases(nth(1)),
      newView(1, asking([nth(1)]), [proposal(1, B, 1)]),
    );
  },
});

export const partDEntering: readonly LabTest[] = [gaps, ahead];
