// Part B: something goes wrong just before or after a new backup copies the state.

import type { LabTest } from '@netsplit/harness';
import { PING_EVERY_MS, ROUND_TRIP_MS, VIEW_SERVICE } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, pairOfB } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, reachView, type Service } from '../service.ts';
import { repeatARead } from '../several-parts/lost-answers.ts';
import { expectAnswer } from '../stores.ts';
import { example } from '../test-kinds.ts';

const { reading } = pairOfB;

/** Makes s2 the backup of s1, which has served alone. The state does not reach s2 until the network heals. */
async function beginWithoutCopy(cluster: Service): Promise<void> {
  cluster.heal();
  cluster.cutOneWay('s1', 's2');
  await reachView(cluster, 's1', 's2', `${VIEW_SERVICE} hears s2 now`);
  await cluster.runFor(6 * PING_EVERY_MS);
}

const crashBeforeTheCopy = example({
  id: 'B41',
  title: 'a backup that crashes before it has the state loses its part',
  reading,
  guide:
    'The primary acknowledges a view at once, and reports the copy later. Only the promotion of the backup waits for that report: any other next view needs the acknowledgement alone.',
  run: async (subject) => {
    const cluster = await pairOfB.begin(subject, 1);
    await beginWithoutCopy(cluster);
    cluster.crash('s2');
    const write = cluster.request('c1', put('x', 'a'));
    await expectAnswer(cluster, write, 's2 crashed before it had the state, and s1 could serve');
    await reachView(cluster, 's1', null, 's2 has crashed');
  },
});

const sameNameAgain = example({
  id: 'B42',
  title: 'a backup without the state does not take over, whether it or its primary has restarted',
  reading,
  guide:
    'Forget the report of the copy in each new view, also if the backup has the same name as before. If the primary restarts before it has reported the copy, nobody may serve.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 1);
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s1', 's2');
    cluster.crash('s2');
    await cluster.runFor(1);
    cluster.restart('s2');
    await cluster.runFor(6 * PING_EVERY_MS);
    cluster.crash('s1');
    // Nobody has the state now, so the read may stay without an answer.
    cluster.request('c1', get('x'));
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    expectLinearizable(cluster);

    // The rules of views fail this scene if s2 takes over.
    const early = await pairOfB.begin(subject, 1);
    await done(early, 'c1', put('x', 'a'));
    await beginWithoutCopy(early);
    early.crash('s1');
    early.restart('s1');
    early.request('c1', get('x'));
    await early.runFor(NEXT_VIEW_WITHIN_MS);
    expectLinearizable(early);
  },
});

const pingFromBeforeTheCopy = example({
  id: 'B43',
  title: 'a late ping from before the copy does not keep the backup from taking over',
  reading,
  guide:
    'Pings may overtake each other. When the primary has acknowledged the view or reported the copy, that holds for the rest of the view, whatever a later ping says.',
  run: async (subject) => {
    for (const before of ['that copy', 'the view with s2']) {
      const cluster = await pairOfB.begin(subject, 1);
      await done(cluster, 'c1', put('x', 'a'));
      if (before === 'that copy') await beginWithoutCopy(cluster);
      const [atMs, forMs, delayMs] = [cluster.nowMs, PING_EVERY_MS, 2 * NEXT_VIEW_WITHIN_MS];
      cluster.inject({ kind: 'link', atMs, forMs, from: 's1', to: VIEW_SERVICE, delayMs });
      await cluster.runFor(forMs);
      cluster.heal();
      await cluster.runFor(delayMs - forMs - ROUND_TRIP_MS);
      cluster.crash('s1');
      const read = cluster.request('c1', get('x'));
      await expectAnswer(
        cluster,
        read,
        `s2 got the state long before s1 crashed. The last ping of s1 that reached ${VIEW_SERVICE} was sent before ${before}`,
      );
      expectLinearizable(cluster);
    }
  },
});

const resultsAreCopied = example({
  id: 'B44',
  title: 'a backup that takes over has the result of a write or read whose answer was lost',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'Copy the result of the last command of each client, not only its number. The next primary answers a retry with that result.',
  run: async (subject) => {
    const cluster = await pairOfB.begin(subject, 2);
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s1', 'c1');
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.heal();
    cutOff(cluster, 'c1');
    await done(cluster, 'c2', append('x', 'c'));
    await join(pairOfB, cluster, 's1', 's2');
    cluster.crash('s1');
    cluster.heal();
    await answerTo(cluster, write, ': s2 has taken over');
    expectLinearizable(cluster);
    await repeatARead(pairOfB, subject);
  },
});

const gapOfAnEarlierView = example({
  id: 'B45',
  title: 'a backup that returns drops the commands that waited behind a gap',
  reading,
  guide:
    'If a backup keeps commands that came too early, it drops them when the view changes. The primary may give their numbers to other commands.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 2);
    for (const client of ['c1', 'c2']) await done(cluster, client, get('x'));
    cluster.cutOneWay('s1', 's2');
    const writes = [cluster.request('c1', put('y', 'a'))];
    await cluster.runFor(ROUND_TRIP_MS / 2 + 1);
    cluster.heal();
    writes.push(cluster.request('c2', put('z', 'b')));
    await cluster.runFor(ROUND_TRIP_MS / 2 + 1);
    cutOff(cluster, 's2');
    await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
    for (const write of writes) await answerTo(cluster, write, ': s1 serves alone');
    cluster.heal();
    await join(pairOfB, cluster, 's1', 's2');
    const letters = ['a', 'b', 'c', 'd', 'e', 'f'];
    for (const letter of letters) await done(cluster, 'c1', append('x', letter));
    cluster.crash('s1');
    await expectValue(
      cluster,
      'c1',
      'x',
      letters.join(''),
      'c1 appended these after s2 had returned as backup',
    );
  },
});

const manyViews = example({
  id: 'B46',
  title: 'servers and clients follow more than ten views',
  reading,
  guide: "Compare the numbers of views as numbers: as text, '10' comes before '9'.",
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 1);
    let [primary, backup] = ['s1', 's2'];
    for (const letter of 'abcde') {
      cutOff(cluster, primary);
      await reachView(cluster, backup, null, `${VIEW_SERVICE} hears nothing from ${primary}`);
      const write = cluster.request('c1', append('x', letter));
      const views = cluster.outputs('view').length;
      await expectAnswer(cluster, write, `${backup} is primary after ${views} views, and c1 waits`);
      cluster.heal();
      [primary, backup] = [backup, primary];
      await join(pairOfB, cluster, primary, backup);
    }
    expectLinearizable(cluster);
  },
});

export const newBackups: readonly LabTest[] = [
  crashBeforeTheCopy,
  sameNameAgain,
  pingFromBeforeTheCopy,
  resultsAreCopied,
  gapOfAnEarlierView,
  manyViews,
];
