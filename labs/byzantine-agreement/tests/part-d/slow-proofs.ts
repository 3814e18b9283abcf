// The message that completes a checkpoint or a view change comes a minute late.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { RETRY_MS, WINDOW } from '../../given.ts';
import { WAIT, WAIT_MS, withWaitAdvice } from '../long-wait.ts';
import { VIEW_CHANGES } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  checkpoints,
  commits,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

async function backupAtHighMark(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(
    ...[1, 2, 3, 4].map(nth).flatMap(phases),
    ...checkpoints(4, 's1'),
    nth(9),
  );
  await backup.cluster.runFor(WAIT_MS);
  await backup.gets(nth(10), ...checkpoints(4, 's2'));
  // The request in a pre-prepare may start the timer.
  if (backup.sent({ kind: 'view-change' }) !== undefined) return;
  backup.expectSent(
    { kind: 'prepare', sequence: 9 },
    `s1, s2 and s3 have signed checkpoint 4. The pre-prepare and the checkpoint of s1 came ${WAIT} ago`,
  );
}

async function primaryAtHighMark(subject: Subject<Pbft>): Promise<void> {
  const primary = new Solo(subject, 's1');
  for (let n = 1; n <= WINDOW; n++)
    await primary.gets(letter(n), ...prepares(nth(n), 's2', 's3'), ...commits(nth(n), 's2', 's3'));
  await primary.gets(letter(WINDOW + 1));
  await primary.cluster.runFor(WAIT_MS);
  await primary.gets(letter(WINDOW + 1));
}

/** The rules also look for the old certificate in the view-change. */
async function oneOtherAsks(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(...phases(nth(1)), viewChange('s4', 1));
  await backup.cluster.runFor(WAIT_MS);
  // A vote for number 1 could rebuild a lost certificate.
  await backup.gets(...commits(nth(2), 's4'));
  const joined = backup.sent({ kind: 'view-change' });
  backup.cluster.expect(
    joined === undefined,
    's3 asked for another view, although no request waits and only s4 wants one',
    joined,
    'First make D8 and D9 pass. Join only f + 1 replicas, however long fewer have waited: they may be traitors.',
  );
  await backup.gets(viewChange('s1', 1));
  backup.expectSent(
    { kind: 'view-change', view: 1 },
    `s1 asks for that view, and s4 did so ${WAIT} ago`,
  );
}

/** Nobody follows s3 out of view 0. First the client keeps asking. Then a checkpoint covers its request, and all is quiet. */
async function leavesAlone(subject: Subject<Pbft>): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(A);
  await backup.timesOut();
  while (backup.cluster.nowMs < WAIT_MS / 2) {
    await backup.gets(A, nth(1));
    await backup.cluster.runFor(4 * RETRY_MS);
  }
  await backup.gets(...checkpoints(4, 's1', 's2', 's4'));
  await backup.cluster.runFor(WAIT_MS);
  await backup.gets(nth(5), nth(6));
}

/** The node and s4 ask for view 1, and no third replica does. */
async function waitsForView(subject: Subject<Pbft>, node: string): Promise<Solo> {
  const replica = await new Solo(subject, node).gets(A);
  await replica.timesOut();
  await replica.gets(viewChange('s4', 1), ...(node === 's2' ? [] : [proposal(1, B, 1)]));
  await replica.cluster.runFor(WAIT_MS);
  await replica.gets(A, proposal(1, A));
  const hasty = replica.sent({ kind: 'view-change', view: 2 });
  replica.cluster.expect(
    hasty === undefined,
    `${node} gave up view 1, although only ${node} and s4 have asked for it, and 2f + 1 is 3`,
    hasty,
    'Until 2f + 1 replicas ask for your view or a later one, wait without a limit. A replica that runs ahead cannot vote in the view that the others begin.',
  );
  return replica;
}

export const slowProofs = withWaitAdvice(
  labTest<Pbft>({
    id: 'D39',
    title: `a wait of ${WAIT} moves no water mark, begins no view and erases no proof`,
    reading: VIEW_CHANGES,
    guide:
      'First make D1 to D9 and D24 pass. Keep checkpoints, view-changes and early messages, however old they are. They will not come again.',
    run: async (subject) => {
      await backupAtHighMark(subject);
      await primaryAtHighMark(subject);
      await oneOtherAsks(subject);
      await leavesAlone(subject);

      const backup = await waitsForView(subject, 's3');
      const asking = ['s1', 's2', 's4'].map((by) => viewChange(by, 1));
      await backup.gets(newView(1, asking));
      backup.expectSent(
        { kind: 'prepare', view: 1 },
        `it has the new-view now, and got a pre-prepare of that view ${WAIT} ago`,
      );

      const primary = await waitsForView(subject, 's2');
      await primary.gets(viewChange('s3', 1));
      primary.expectSent(
        { kind: 'new-view', view: 1 },
        `s3 asks for that view, and s2 and s4 did so ${WAIT} ago`,
      );
    },
  }),
  'The other replicas may only be slow. No wait replaces the proof of a checkpoint or a new view, takes back a view-change or ends a certificate.',
);
