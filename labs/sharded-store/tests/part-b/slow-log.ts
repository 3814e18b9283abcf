// Scenes in which a node is behind its log, and nothing tells it so.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { BusyClients } from '../busy-clients.ts';
import { KEY, NEIGHBOUR, storeWithShard } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { answerTo, ask, done, get, join, put, store } from '../store.ts';

const LATE_MS = 600;

/** Most clients try both servers of a group within this time. */
const RETRIES_MS = 300;

/** Entries keep coming to s1, and each is old when it comes. */
async function expectNoTrustInEntries(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1'], 3);
  const writer = new BusyClients(cluster, ['c3'], (_, count) => put(NEIGHBOUR, `${count}`));
  cluster.partition(['c1'], ['s2']);
  cluster.inject({ kind: 'link', from: LOG, to: 's1', delayMs: LATE_MS, atMs: cluster.nowMs });
  await writer.workFor(LATE_MS);
  await done(cluster, put(KEY, 'new'), { client: 'c2' });
  const asked = cluster.request('c1', get(KEY));
  await writer.workFor(RETRIES_MS);
  cluster.heal();
  const result = await answerTo(cluster, asked, ': the network has healed');
  cluster.expect(
    result === 'new',
    `c2 wrote new to ${KEY}. Then c1 was asked for get ${KEY}, and it answers '${result}'. It could ask only s1, which kept getting entries from the log, each ${LATE_MS} ms late`,
    asked,
    'An entry that has just arrived may be old, so it does not show that a server is up to date. Append every get, and answer it when its own entry comes out of the log.',
  );
}

/** c2 hears only m2, which has not heard of any group. */
async function expectNoTrustInNoGroups(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { groups: 1, clients: 2, invariants });
  for (const from of [LOG, 'm1']) cluster.cutOneWay(from, 'm2');
  cluster.partition(['c2'], ['m1']);
  await ask(cluster, join('g1'));
  await done(cluster, put(KEY, '1'));
  const asked = cluster.request('c2', get(KEY));
  await cluster.runFor(RETRIES_MS);
  cluster.heal();
  const result = await answerTo(cluster, asked, ': the network has healed');
  cluster.expect(
    result === '1',
    `c1 wrote 1 to ${KEY}. Then c2 was asked for get ${KEY}, and it answers '${result}'. Of the masters it reached only m2, which had not heard that g1 had joined`,
    asked,
    'A master may be behind its log, so configuration 0 does not show that the store is empty. Let the client ask the masters in turn, until its shard has a group.',
  );
}

export const slowLog = labTest<ShardedStore>({
  id: 'B24',
  title: 'a get finds the last write although a server or a master is behind its log',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide:
    'First make B5 pass. No node can tell whether it is up to date. Only the entry of a get gives its result. A node that hears nothing useful asks the other master or server.',
  run: async (subject) => {
    await expectNoTrustInEntries(subject);
    await expectNoTrustInNoGroups(subject);
  },
});
