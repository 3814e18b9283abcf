import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { serversOf } from '../given.ts';
import { KEY, storeWithShard } from './one-shard.ts';
import { answerTo, get } from './store.ts';

const LATE_MS = 500;

export const lateAnswer = labTest<ShardedStore>({
  id: 'B11',
  title: 'a client does not take a late answer for that of its next command',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'A command that was sent twice may be answered twice. Put the number of the command into its answer, and let the client ignore all other numbers.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1']);
    const servers = serversOf('g1', cluster.nodes);
    for (const from of servers)
      cluster.inject({ kind: 'link', from, to: 'c1', delayMs: LATE_MS, atMs: cluster.nowMs });
    const first = cluster.request('c1', get(KEY));
    await cluster.runFor(LATE_MS / 2);
    cluster.heal();
    await answerTo(cluster, first);
    // No server hears of the next command before the late answers have arrived.
    for (const server of servers) cluster.cutOneWay('c1', server);
    const next = cluster.request('c1', get('z'));
    await cluster.runFor(LATE_MS);
    cluster.heal();
    const result = await answerTo(cluster, next);
    cluster.expect(
      result === '',
      `c1 answers '${result}' to get z, and nobody has written to z. A late answer to its previous command, get ${KEY}, arrived meanwhile`,
      next,
    );
  },
});
