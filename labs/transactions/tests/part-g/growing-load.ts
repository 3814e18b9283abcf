// Part G. The load on the logs must not grow with each finished transaction, or with the length of a wait.

import { labTest, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf, PATIENCE_MS, serversOf } from '../../given.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { store } from './groups.ts';
import { answered, isolate, type Run } from '../run.ts';
import { commits, KEY_OF_SHARD } from '../workloads.ts';

const WINDOW_MS = 100;
const MOST_APPENDS = 1000;
const FINISHED = 8;
const WAIT_MS = 7000;

const spec = { nodes: groups(3, 3), network: { delayMs: 5 } };

function expectNoFlood(cluster: Run, fromMs: number, when: string, advice: string): void {
  const appends = cluster.sent(
    ({ atMs, message }) => atMs >= fromMs && nameOf(message) === 'append-to-log',
  );
  const excess = appends.find(
    ({ atMs }, at) => atMs - (appends[at - MOST_APPENDS]?.atMs ?? -Infinity) < WINDOW_MS,
  );
  cluster.expect(
    excess === undefined,
    `the servers appended more than ${MOST_APPENDS} entries within ${WINDOW_MS} ms, ${when}`,
    excess,
    advice,
  );
}

async function afterTransactions(cluster: Run): Promise<void> {
  for (let count = 0; count < FINISHED; count++)
    await commits(cluster, 'c1', KEY_OF_SHARD.map((key) => `append ${key}`).join(', '));
  await cluster.runFor(PATIENCE_MS);
  const atMs = cluster.nowMs;
  const servers = cluster.nodesOf('server');
  for (const from of servers)
    for (const to of servers.filter((server) => groupOf(server) !== groupOf(from)))
      cluster.inject({ kind: 'link', atMs, from, to, duplicateProbability: 1 });
  await cluster.runFor(2 * WINDOW_MS);
  expectNoFlood(
    cluster,
    atMs,
    `although all ${FINISHED} transactions had been answered ${PATIENCE_MS} ms before`,
    'Stop repeating a commit when its acknowledgement is in the log, and do not append that acknowledgement again.',
  );
}

async function afterAWait(cluster: Run): Promise<void> {
  isolate(cluster, ...serversOf('g2', cluster.nodes));
  // The first transaction holds x or z, in whichever direction it takes its locks.
  const asked = [
    cluster.request('c1', transact('append x, append y, append z')),
    cluster.request('c2', transact('append x'), { atMs: 200 }),
    cluster.request('c3', transact('append z'), { atMs: 200 }),
  ];
  await cluster.runFor(WAIT_MS);
  cluster.heal();
  await answered(cluster, ...asked);
  expectNoFlood(
    cluster,
    WAIT_MS,
    `for three transactions, after g2 had been cut off for ${WAIT_MS} ms`,
    'Queue a waiting transaction once. Otherwise each copy of its request gets a vote when the lock is free.',
  );
}

export const growingLoad = labTest<Transactions>({
  id: 'G16',
  title: 'neither finished transactions nor a long wait lead to a flood of appends',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide: 'Append a repeated message only if it would change the state of the group.',
  run: async (subject) => {
    await afterTransactions(store(subject, spec));
    await afterAWait(store(subject, spec));
  },
});
