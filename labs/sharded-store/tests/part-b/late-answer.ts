import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { answerTo, ask, done, get, join, keysOf, put, type Store, store } from '../store.ts';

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
  },
});
