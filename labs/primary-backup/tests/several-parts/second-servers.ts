// Parts B and C: the second server is gone, or has not got the state.

import { explainedTest, type Violation } from '@netsplit/harness';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import type { Finding } from '../causes/explained.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { expectLinearizable } from '../history.ts';
import { both, pairOfB, pairOfC } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, reachView, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const noOtherBackup = example({
  id: 'B33',
  title: 'a write that waits for a crashed backup is answered in the view without a backup',
  reading: pairOfB.reading,
  guide:
    'No confirmation will come. When the primary learns of a view without a backup, it finishes all commands that wait, not only the first.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 1);
    await done(cluster, 'c1', put('x', 'a'));
    cluster.crash('s2');
    await done(cluster, 'c1', append('x', 'b'), ': s2 has crashed, and s1 can serve alone');
    await expectValue(cluster, 'c1', 'x', 'ab', 'c1 appended b to a, once');

    const busy = await both(pairOfB, subject, 2);
    busy.crash('s2');
    const writes = ['c1', 'c2'].map((client) => busy.request(client, put(client, 'a')));
    for (const write of writes)
      await answerTo(busy, write, ': two writes waited for s2, and s1 can serve alone');
  },
});

const backupOfThePromoted = example({
  id: 'B34',
  title: 'the backup of a promoted server does not take over without the state',
  reading: pairOfB.reading,
  guide:
    'A promoted server had the state as backup. That says nothing about its own backup: each view begins with a backup that has nothing.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { servers: 3, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s2', 's3');
    cluster.crash('s1');
    await reachView(cluster, 's2', 's3', 's1 has crashed');
    await cluster.runFor(4 * PING_EVERY_MS);
    cluster.crash('s2');
    // Nobody has the state now, so the read may stay without an answer.
    cluster.request('c1', get('x'));
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    expectLinearizable(cluster);
  },
});

const stateOfAnEarlierPlace = example({
  id: 'C33',
  title: 'a server that had the state only in an earlier place does not become head',
  reading: pairOfC.reading,
  guide:
    'Let each ping name the place for which the server has the state. The master counts that only if it is the present place of the server.',
  run: async (subject) => {
    // s1 had the state without a copy, as the first server of all.
    for (const [away, staying] of [
      ['s2', 's1'],
      ['s1', 's2'],
    ] as const) {
      const cluster = await both(pairOfC, subject, 1);
      await done(cluster, 'c1', put('x', 'a'));
      cutOff(cluster, away);
      await pairOfC.reach(cluster, staying, null, `${MASTER} hears nothing from ${away}`);
      await done(cluster, 'c1', append('x', 'b'));
      cluster.heal();
      cluster.partition(['s1'], ['s2']);
      await cluster.runFor(4 * PING_EVERY_MS);
      cutOff(cluster, staying);
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      cluster.heal();
      await expectValue(
        cluster,
        'c1',
        'x',
        'ab',
        `${staying} has it, and was only cut off for a while`,
      );
    }
  },
});

/** Advice if s1 became head again without a copy. */
function firstHeadAgain(_cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  if (kind !== 'invariant' || !sentence.startsWith('s1 is the head')) return undefined;
  return {
    advice:
      's1 needed no copy for its place in the first chain, and has lost that place. For a later place, it needs the state like any other server. Make the exception for that place, not for the name of the server.',
  };
}

export const secondServers = {
  B: [noOtherBackup, backupOfThePromoted],
  C: [explainedTest(stateOfAnEarlierPlace, firstHeadAgain)],
};
