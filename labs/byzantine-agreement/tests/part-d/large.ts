// Large numbers, distant views, and lists with several members. s3 is the replica under test.

import { explainedTest, type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { falseNewView } from '../causes/false-new-view.ts';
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
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const OTHERS = ['s1', 's2', 's4'];
const TWO = [viewChange('s1', 1), viewChange('s2', 1)];
const stable = (sequence: number) => checkpoints(sequence, ...OTHERS);

const FAR = 1000;
const FAR_VIEW = 21;

const farAhead = labTest<Pbft>({
  id: 'D27',
  title: 'a replica keeps a message however far ahead its number or its view is',
  reading: CHECKPOINTS,
  guide:
    'Set no limit on early pre-prepares, prepares and commits. They will not come again, and a checkpoint or a new-view may take you to them in one step.',
  run: async (subject) => {
    const proof = stable(4).map((one) => amended(one, { sequence: FAR }));
    const next = proposal(FAR + 1, letter(5));
    const behind = await new Solo(subject, 's3').gets(...proof, next);
    behind.expectSent(
      { kind: 'prepare', sequence: FAR + 1 },
      `it has three messages for checkpoint ${FAR}`,
      'A checkpoint is stable with 2f + 1 equal messages, however far ahead it is.',
    );
    const overtaken = await new Solo(subject, 's3').gets(...phases(next), ...proof);
    overtaken.expectSent(
      { kind: 'reply', result: 'abcde' },
      `checkpoint ${FAR} is stable, and all messages for number ${FAR + 1} came before it`,
    );

    const begin = newView(
      FAR_VIEW,
      OTHERS.map((by) => viewChange(by, FAR_VIEW)),
    );
    const first = proposal(1, A, FAR_VIEW);
    const unasked = await new Solo(subject, 's3').gets(begin, first);
    unasked.expectSent(
      { kind: 'prepare', view: FAR_VIEW },
      'it has a valid new-view for that view, and a pre-prepare',
      'Follow a valid new-view for any later view, not only for the next one.',
    );
    const early = await new Solo(subject, 's3').gets(...phases(first), begin);
    early.expectSent(
      { kind: 'reply', result: 'a' },
      `view ${FAR_VIEW} has begun, and all its messages for number 1 came before the new-view`,
    );
  },
});

const wholeLists = labTest<Pbft>({
  id: 'D28',
  title: 'a replica checks every certificate of a view-change, and every member of O',
  reading: VIEW_CHANGES,
  guide:
    'A view-change is valid if all its certificates are. O is valid if it has exactly the numbers and requests that you compute.',
  run: async (subject) => {
    const prepared = [1, 2, 3].map(nth);
    const carried = [1, 2, 3].map((number) => proposal(number, letter(number), 1));
    const three = [...TWO, viewChange('s4', 1, prepared.map(certificate))];
    const backup = await new Solo(subject, 's3').gets(newView(1, three, carried));
    backup.expectSent(
      { kind: 'prepare', view: 1, sequence: 3 },
      'it has a valid new-view with three pre-prepares',
      'First make D6 pass.',
    );

    // The rules object to a prepare that follows one of these.
    for (const invalid of [
      newView(1, three, [...carried, proposal(4, B, 1)]),
      newView(1, three, carried.slice(0, 2)),
      newView(1, three, carried.with(2, proposal(4, letter(3), 1))),
      newView(1, three, carried.with(1, proposal(2, B, 1))),
    ]) {
      const misled = await new Solo(subject, 's3').gets(invalid);
      await misled.gets(newView(1, three, carried));
      misled.expectSent(
        { kind: 'prepare', view: 1, sequence: 3 },
        'a valid new-view has followed the invalid one',
        'An invalid new-view changes nothing. Finish all checks before you change a field.',
      );
    }
    for (const unproven of prepared) {
      const certificates = prepared.map((one) =>
        one === unproven ? { prePrepare: one, prepares: prepares(one, 's4') } : certificate(one),
      );
      await new Solo(subject, 's3').gets(
        newView(1, [...TWO, viewChange('s4', 1, certificates)], carried),
      );
      await new Solo(subject, 's3').gets(viewChange('s4', 2, certificates), viewChange('s1', 2));
    }

    // s3 has no use for proofs up to its own checkpoint. But a backup that is behind will check them.
    for (const invalid of [
      viewChange('s4', 2, [{ prePrepare: nth(1), prepares: [] }]),
      viewChange('s4', 2, [], checkpoints(4, 's4')),
    ]) {
      await new Solo(subject, 's3').gets(...stable(4), invalid, viewChange('s1', 2));
    }
  },
});

export const partDLarge: readonly LabTest[] = [farAhead, explainedTest(wholeLists, falseNewView)];
