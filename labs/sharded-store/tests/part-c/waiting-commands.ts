// Commands that reach a server while it waits for their shard. It may refuse them, or keep them until the shard comes.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, done, expectValue, get, move, put } from '../store.ts';
import { told } from '../told.ts';

/** Within this time, most groups take a configuration over, and most clients try both servers of a group. */
const NOTICED_MS = 400;

const copyBeforeShard = labTest<ShardedStore>({
  id: 'C40',
  title: 'a copy of an old write has no effect if it arrives while the group waits for the shard',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'First make C37 pass. If a group keeps commands until their shard comes, compare each with the answers that came with the shard. Perform it only if its number is higher.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    for (const server of serversOf('g1', cluster.nodes))
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['c1', server]] });
    const asked = cluster.request('c1', append(KEY, '2'));
    await moveTo(cluster, 'g2');
    await answerTo(cluster, asked);
    await done(cluster, append(KEY, '3'));
    // A group may put off the next configuration until it has its confirmation.
    await cluster.runFor(NOTICED_MS);
    cutGroups(cluster, 'g2', 'g1');
    const back = await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(NOTICED_MS);
    // The held messages of c1 arrive, and the data still do not.
    cluster.heal();
    cutGroups(cluster, 'g2', 'g1');
    await cluster.runFor(100);
    cluster.heal();
    const why = `c1 appended 2 and 3 at g2. Shard ${SHARD} was moved to g1, and a late copy of the first append arrived there before the data`;
    await arrival(cluster, back, why);
    await expectValue(cluster, KEY, '123', why);
  },
});

const commandAfterShard = labTest<ShardedStore>({
  id: 'C41',
  title: 'a command that has waited for its shard goes through the log, too',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide:
    'A server that waits for a shard may be behind its log, where writes follow the data already. If it keeps a command until the shard comes, it has to append the command then, a get too.',
  run: async (subject) => {
    for (const [command, due] of [
      [get(KEY), 'new'],
      [append(KEY, '2'), 'new2'],
    ] as const) {
      const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
      await cluster.runFor(NOTICED_MS);
      cutGroups(cluster, 'g1', 'g2');
      const moved = await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(NOTICED_MS);
      cluster.heal();
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[LOG, 's3']] });
      await arrival(cluster, moved, 's3 hears nothing from its log, but s4 does');
      await done(cluster, put(KEY, 'new'), { client: 'c2' });
      cluster.cutOneWay('c1', 's4');
      const asked = cluster.request('c1', command);
      await cluster.runFor(NOTICED_MS);
      cluster.heal();
      const result = await answerTo(cluster, asked, ': the network has healed');
      cluster.expect(
        result === due,
        `c1 answers '${result}' to ${told(command)}, and '${due}' is right. Shard ${SHARD} moved to g2, where c2 put new. Then c1 reached only s3 of that group, which had not yet got the data from its log`,
        asked,
      );
    }
  },
});

export const waitingCommands: readonly LabTest[] = [copyBeforeShard, commandAfterShard];
