// Scenes in which a node gets no answer for a long time, and has to go on asking.

import { labTest, type Operation } from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { LOG } from '../given.ts';
import { invariants } from './part-b.ts';
import { append, ask, done, expectValue, join, start, stop, type Store, store } from './store.ts';

const OUTAGE_MS = 10_000;
/** Long enough for a node that doubles its wait after each retry. */
const ANSWERED_WITHIN_MS = 2 * OUTAGE_MS;

function answerAfter(cluster: Store, asked: Operation<ShardedStore>, what: string): Promise<void> {
  return cluster.runUntil(() => asked.answered, { withinMs: ANSWERED_WITHIN_MS, what });
}

export const patientMaster = labTest<ShardedStore>({
  id: 'A17',
  title: 'a master still answers a request after the log was down for ten seconds',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide: 'Append a request again until it comes back. Do not limit the number of tries.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    await ask(cluster, join('g1'));
    cluster.crash(LOG);
    const asked = cluster.request('m1', join('g2'));
    await cluster.runFor(OUTAGE_MS);
    cluster.restart(LOG);
    await answerAfter(
      cluster,
      asked,
      `m1 answers join g2: the log was down for ${OUTAGE_MS} ms, and is up again`,
    );
  },
});

export const patientClient = labTest<ShardedStore>({
  id: 'B12',
  title: 'a client still answers a request after its group was down for ten seconds',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide: 'Send a command again until it is answered. Do not limit the number of tries.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, append('a', '1'));
    stop(cluster, 'g1');
    const asked = cluster.request('c1', append('a', '2'));
    await cluster.runFor(OUTAGE_MS);
    start(cluster, 'g1');
    await answerAfter(
      cluster,
      asked,
      `c1 answers a ← a + 2: g1 was down for ${OUTAGE_MS} ms, and is up again`,
    );
    await expectValue(cluster, 'a', '12', 'c1 appended 2 once, while g1 was down');
  },
});
