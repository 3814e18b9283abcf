// A backup's timer over several requests and views. Each wait is the handout's bound: twice the timeout.

import { type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { VIEW_TIMEOUT_MS } from '../../given.ts';
import { DELAY_NOT_TIME, LATE_START_MS } from '../late-start.ts';
import { LIVENESS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  B,
  certificate,
  checkpoints,
  letter,
  newView,
  nth,
  phases,
  proposal,
  request,
  viewChange,
} from '../script.ts';

const askFor = (view: number) => ['s1', 's2', 's3'].map((by) => viewChange(by, view));

/** Waits until s4 asks for the view after `view`. */
async function expectToLeave(backup: Solo, view: number, awaited: string): Promise<void> {
  const { cluster } = backup;
  const timeoutMs = VIEW_TIMEOUT_MS * 2 ** view;
  await cluster.runUntil(() => backup.sent({ kind: 'view-change', view: view + 1 }) !== undefined, {
    withinMs: 2 * timeoutMs,
    what: `s4 asks for view ${view + 1}`,
    cause: () => ({
      sentence: `s4 has not given up view ${view}, although it has waited ${2 * timeoutMs} ms for ${awaited}, and the timeout is ${timeoutMs} ms`,
      at: cluster.delivered(({ node }) => node === 's4').at(-1),
    }),
  });
}

async function expectToStay(backup: Solo, although: string): Promise<void> {
  await backup.cluster.runFor(4 * VIEW_TIMEOUT_MS);
  const hasty = backup.sent({ kind: 'view-change', view: 2 });
  backup.cluster.expect(hasty === undefined, `s4 gave up view 1, although ${although}`, hasty);
}

const noPostponing = labTest<Pbft>({
  id: 'D17',
  title: 'neither a busy client nor a traitor can put off a timeout',
  reading: LIVENESS,
  guide:
    'Time requests in the order of their first arrival, not by their timestamps: a retry keeps its place, and a client’s next request goes to the end.',
  run: async (subject) => {
    const high = request('b', 9, 'c2');
    for (const [starved, ...retries] of [[B], [B, B], [high]] as const) {
      // s3 lags behind, so each request of c1 comes before it has executed the last one.
      const backup = await new Solo(subject, 's3').gets(letter(1), starved);
      for (let sequence = 1; sequence <= 4; sequence++) {
        await backup.gets(letter(sequence + 1), ...retries, ...phases(nth(sequence)));
        await backup.cluster.runFor(VIEW_TIMEOUT_MS / 2);
      }
      backup.expectSent(
        { kind: 'view-change' },
        'the request of c2 has been the oldest waiting one for twice VIEW_TIMEOUT_MS',
      );
    }

    const backup = await new Solo(subject, 's3').gets(viewChange('s1', 1), viewChange('s4', 1));
    for (let view = 2; view < 10; view++) {
      await backup.cluster.runFor(VIEW_TIMEOUT_MS / 2);
      await backup.gets(viewChange('s2', view));
    }
    backup.expectSent(
      { kind: 'view-change', view: 2 },
      'it has waited twice its timeout for a new-view, while only s2 sent more view-changes',
      'Start the timer for a new-view once for each view. Another setTimer replaces the running timer.',
    );

    const misled = await new Solo(subject, 's4').gets(...askFor(1), newView(1, []));
    for (let count = 0; count < 8; count++) {
      await misled.cluster.runFor(VIEW_TIMEOUT_MS / 2);
      await misled.gets(newView(1, []));
    }
    misled.expectSent(
      { kind: 'view-change', view: 2 },
      'it has waited twice its timeout, and every new-view was invalid',
      'Check a new-view before you stop or set the timer. An invalid one changes nothing.',
    );

    const served = await new Solo(subject, 's4').gets(
      letter(1),
      ...askFor(1),
      ...checkpoints(4, 's1', 's2', 's3'),
    );
    await served.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    served.expectSent(
      { kind: 'view-change', view: 2 },
      'it has waited twice its timeout for a new-view. In that time, the stable checkpoint 4 ended the wait of its only request',
      'During a view change, the timer belongs to the new-view. It goes on after a checkpoint, also if no request waits any more. A checkpoint discards no view-change.',
    );
  },
});

const everyView = labTest<Pbft>({
  id: 'D18',
  title: 'each view has a timer of its own, twice as long as the last one',
  reading: LIVENESS,
  guide:
    'Double the timeout once for each view change. Stop the timer when you leave or enter a view. Start it anew with 2f + 1 view-changes, and when you enter a view with a waiting request. If the timer is right, look for a check that refuses the valid new-view: it need not have your own view-change.',
  run: async (subject) => {
    for (const begins of [false, true]) {
      const backup = await new Solo(subject, 's4').gets(B);
      for (const view of [1, 2]) {
        const asking = askFor(view);
        await backup.gets(...asking, ...(begins ? [newView(view, asking), B] : []));
        await expectToLeave(backup, view, begins ? 'the request of c2' : 'the new-view');
      }
    }

    const first = newView(1, askFor(1));
    const unasked = await new Solo(subject, 's4').gets(B, first, B);
    await expectToLeave(unasked, 1, 'the request of c2');

    const few = await new Solo(subject, 's4', 7).gets(B, ...askFor(1));
    await expectToStay(few, 'only four replicas have asked for it, and 2f + 1 is 5');
    const idle = await new Solo(subject, 's4').gets(...askFor(1), first);
    await expectToStay(idle, 'its new-view has come, and no request waits');

    const late = new Solo(subject, 's4');
    await late.cluster.runFor(LATE_START_MS);
    await late.gets(...askFor(1));
    await late.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    late.expectSent(
      { kind: 'view-change', view: 2 },
      `all replicas asked for view 1 at ${LATE_START_MS} ms, and it has waited twice its timeout for the new-view. After a view change at 0 ms, it does go on`,
      DELAY_NOT_TIME,
    );
  },
});

/** A traitor can repeat an old request at any time. If that shortens the timeout, no view lasts on a slow network. */
async function expectTimeoutToOutlastReplies(subject: Subject<Pbft>): Promise<void> {
  const asking = (view: number) =>
    ['s1', 's2', 's4'].map((by) => viewChange(by, view, [certificate(nth(1))]));
  const backup = await new Solo(subject, 's3').gets(...phases(nth(1)), B);
  for (const view of [1, 3, 4]) await backup.gets(...asking(view), letter(1));
  await backup.gets(newView(4, asking(4), [proposal(1, letter(1), 4)]), letter(1), B);
  // Half the timeout is enough, as in the other scenes.
  await backup.cluster.runFor(3 * VIEW_TIMEOUT_MS);
  const hasty = backup.sent({ kind: 'view-change', view: 5 });
  backup.cluster.expect(
    hasty === undefined,
    `s3 gave up view 4 long before its timeout of ${8 * VIEW_TIMEOUT_MS} ms. Since its last execution, it has joined three view changes, repeated a reply to c1 and entered view 4`,
    hasty,
    'Set the timeout back only when you execute a request, not when you repeat a reply or enter a view. A traitor can send an old request at any time. The timer of a waiting request takes the doubled timeout, too.',
  );
}

export const fullTime = labTest<Pbft>({
  id: 'D25',
  title: 'a backup gives each request and each view its full time',
  reading: LIVENESS,
  guide:
    'Start the timer anew when the next request becomes the oldest. For a new-view, start it only when 2f + 1 different replicas have asked.',
  run: async (subject) => {
    const busy = await new Solo(subject, 's3').gets(letter(1), B);
    for (const next of [nth(1), proposal(2, B)]) {
      await busy.cluster.runFor(0.8 * VIEW_TIMEOUT_MS);
      await busy.gets(...phases(next));
    }
    busy.expectNoViewChange('no request has been the oldest waiting one for VIEW_TIMEOUT_MS');

    // s3 lags behind, so the next request of c1 comes just before it executes the last one.
    const lagging = await new Solo(subject, 's3').gets(letter(1));
    for (const sequence of [1, 2]) {
      await lagging.cluster.runFor(0.8 * VIEW_TIMEOUT_MS);
      await lagging.gets(letter(sequence + 1), ...phases(nth(sequence)));
    }
    lagging.expectNoViewChange(
      'no request has waited for VIEW_TIMEOUT_MS: each request of c1 has a time of its own',
    );

    const few = await new Solo(subject, 's4', 7).gets(...askFor(1), viewChange('s1', 2));
    await expectToStay(few, 'its five view-changes are of only four replicas, and 2f + 1 is 5');

    // Of ten replicas, s10 is the primary of none of these views.
    const backup = new Solo(subject, 's10', 10);
    const { cluster } = backup;
    const advice =
      'Double the timeout once for each view change, without a limit. Set the timer for the new-view with that timeout, not with a constant.';
    // View 7 has 64 s, so a limit of 30 s on the timeout fails too.
    for (const view of [1, 2, 3, 4, 5, 6, 7]) {
      const fromMs = cluster.nowMs;
      const timeoutMs = VIEW_TIMEOUT_MS * 2 ** view;
      await backup.gets(...askFor(view), ...['s4', 's5', 's6'].map((by) => viewChange(by, view)));
      const next = { kind: 'view-change', view: view + 1 } as const;
      for (let quarter = 0; quarter < 8 && backup.sent(next) === undefined; quarter++) {
        await cluster.runFor(timeoutMs / 4);
      }
      backup.expectSent(next, `it has waited ${2 * timeoutMs} ms for a new-view`, advice);
      // The paper begins to double one view later, so half the time is enough.
      const [hasty] = cluster.sent(
        ({ message, atMs }) =>
          message.kind === next.kind && message.view === next.view && atMs < fromMs + timeoutMs / 2,
      );
      cluster.expect(
        hasty === undefined,
        `s10 gave up view ${view} in less than ${timeoutMs / 2} ms, although its timeout has doubled to ${timeoutMs} ms by that view`,
        hasty,
        advice,
      );
    }

    const joining = new Solo(subject, 's10', 10);
    for (const view of [1, 2, 3, 4]) {
      await joining.gets(...askFor(view), ...['s4', 's5', 's6'].map((by) => viewChange(by, view)));
    }
    await joining.cluster.runFor(4 * VIEW_TIMEOUT_MS);
    const early = joining.sent({ kind: 'view-change', view: 5 });
    joining.cluster.expect(
      early === undefined,
      `s10 gave up view 4 long before its timeout of ${16 * VIEW_TIMEOUT_MS} ms. It had joined four view changes of others`,
      early,
      'Double the timeout also when you join f + 1 others, not only when your own timer fires.',
    );
    await expectTimeoutToOutlastReplies(subject);
  },
});

export const partDTimers: readonly LabTest[] = [noPostponing, everyView];
