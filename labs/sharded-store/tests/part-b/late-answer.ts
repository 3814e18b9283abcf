import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import {
  answerTo,
  ask,
  done,
  expectValue,
  get,
  join,
  keysOf,
  put,
  type Store,
  store,
} from '../store.ts';

const LATE_MS = 500;

/** The client gets a written key, and then an empty one. Copies of the first answer arrive during the second get. */
async function expectOwnAnswer(
  cluster: Store,
  client: NodeId,
  written: string,
  empty: string,
): Promise<void> {
  const servers = cluster.nodesOf('server');
  for (const from of servers)
    cluster.inject({ kind: 'link', from, to: client, delayMs: LATE_MS, atMs: cluster.nowMs });
  const first = cluster.request(client, get(written));
  await cluster.runFor(LATE_MS / 2);
  cluster.heal();
  await answerTo(cluster, first);
  // No server hears of the next command before the late answers have arrived.
  for (const server of servers) cluster.cutOneWay(client, server);
  const next = cluster.request(client, get(empty));
  await cluster.runFor(LATE_MS);
  cluster.heal();
  const result = await answerTo(cluster, next);
  cluster.expect(
    result === '',
    `${client} answers '${result}' to get ${empty}, and nobody has written to ${empty}. A late answer to its previous command, get ${written}, arrived meanwhile`,
    next,
  );
}

/** c1 is asked for the same put twice, and c2 writes in between. An answer to the first put arrives while the second one is open. */
async function expectSecondPut(
  subject: Subject<ShardedStore>,
  isFirstOpen: boolean,
): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1'], 2);
  await done(cluster, get(KEY), { client: 'c2' });
  const servers = cluster.nodesOf('server');
  for (const from of servers)
    cluster.inject({ kind: 'link', from, to: 'c1', delayMs: LATE_MS, atMs: cluster.nowMs });
  const first = cluster.request('c1', put(KEY, '2'));
  await cluster.runFor(LATE_MS / 5);
  if (!isFirstOpen) {
    cluster.heal();
    await answerTo(cluster, first);
  }
  await done(cluster, put(KEY, 'new'), { client: 'c2' });
  for (const server of servers) cluster.cutOneWay('c1', server);
  const second = cluster.request('c1', put(KEY, '2'));
  await cluster.runFor(LATE_MS);
  cluster.heal();
  await answerTo(cluster, second);
  const why = `c1 put 2, and c2 put new. Then c1 was asked to put 2 again, and has answered. The answers to its first put were late`;
  await expectValue(
    cluster,
    KEY,
    '2',
    why,
    'c2',
    () =>
      'Two equal requests are two commands. Give each its own number, and respond only when a server has answered that number. Do not match an answer by the key, the command or the result.',
  );
}

export const lateAnswer = labTest<ShardedStore>({
  id: 'B11',
  title: 'a client does not take a late answer for that of its next command',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'A command that was sent twice may be answered twice. Put the number of the command into its answer, and let the client ignore all other numbers. Give a client one counter: with one for each key, shard or group, two commands get the same number.',
  run: async (subject) => {
    await expectOwnAnswer(await storeWithShard(subject, ['g1']), 'c1', KEY, 'z');
    // Each get of c2 is its first command for that key, that shard and that group.
    const cluster = store(subject, { groups: 2, clients: 2, invariants });
    const configuration = await ask(cluster, join('g1', 'g2'));
    const [written = ''] = keysOf('g1', configuration);
    const [empty = ''] = keysOf('g2', configuration);
    await done(cluster, put(written, '1'));
    await expectOwnAnswer(cluster, 'c2', written, empty);
    for (const isFirstOpen of [false, true]) await expectSecondPut(subject, isFirstOpen);
  },
});
