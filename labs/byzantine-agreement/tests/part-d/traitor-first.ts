// A log with one place for each sequence number lets a traitor fill that place.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { emptyService } from '../../given.ts';
import { CHECKPOINTS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  amended,
  B,
  certificate,
  checkpoints,
  commits,
  newView,
  nth,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

/** With seven replicas, 2f + 1 correct ones can be ahead of s3. */
async function falseCheckpoint(subject: Subject<Pbft>, place: number): Promise<void> {
  const correct = ['s1', 's2', 's4', 's5', 's6'];
  const lie = checkpoints(4, 's7').map((one) => amended(one, { state: emptyService() }));
  const backup = await new Solo(subject, 's3', 7).gets(
    ...checkpoints(4, ...correct).toSpliced(place, 0, ...lie),
    nth(5),
    ...prepares(nth(5), 's2', 's4', 's5'),
    ...commits(nth(5), 's1', 's2', 's4', 's5'),
  );
  backup.expectSent(
    { kind: 'reply', result: 'abcde' },
    'number 5 has committed, and five of seven replicas have signed the same checkpoint 4. The traitor s7 has signed another state',
    'First make D3 pass. Count the checkpoints of a number apart for each state. Neither the first message nor the latest decides which state is true.',
  );
}

async function proposalOfLaterView(subject: Subject<Pbft>, place: number): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(
    ...[proposal(1, A, 1)].toSpliced(place, 0, proposal(1, B, 3)),
    newView(
      1,
      ['s1', 's2', 's4'].map((by) => viewChange(by, 1)),
    ),
  );
  backup.expectSent(
    { kind: 'prepare', view: 1, sequence: 1 },
    'it has a valid new-view, and the pre-prepare came before that. The traitor s4 has proposed the same number for view 3',
    'Keep early pre-prepares by view and number, and handle them when their view begins. Each traitor is the primary of some later view.',
  );
}

/** The traitor s1 shows its certificate only to the new primary, or only to s3. */
async function twoViewChanges(subject: Subject<Pbft>, isCarried: boolean): Promise<void> {
  const asking = (shows: boolean) =>
    viewChange('s1', 1, shows ? [certificate(proposal(1, A))] : []);
  const backup = await new Solo(subject, 's3').gets(
    asking(!isCarried),
    newView(
      1,
      [asking(isCarried), viewChange('s2', 1), viewChange('s4', 1)],
      isCarried ? [proposal(1, A, 1)] : [],
    ),
    ...(isCarried ? [] : [proposal(1, B, 1)]),
  );
  backup.expectSent(
    { kind: 'prepare', view: 1, sequence: 1 },
    'it has a valid new-view and a pre-prepare. The traitor s1 has sent one view-change to s3, and a different one to the primary',
    'First make D6 pass. Judge a new-view and compute O only by the view-changes inside it. Those that you have got yourself may differ.',
  );
}

export const traitorFirst = labTest<Pbft>({
  id: 'D40',
  title:
    'a traitor’s checkpoint, view-change or early pre-prepare does not take the place of the true one',
  reading: CHECKPOINTS,
  guide:
    'A traitor can sign a message for any sequence number. Keep it beside the others of that number.',
  run: async (subject) => {
    for (const place of [0, 4]) await falseCheckpoint(subject, place);
    for (const place of [0, 1]) await proposalOfLaterView(subject, place);
    for (const isCarried of [false, true]) await twoViewChanges(subject, isCarried);
  },
});
