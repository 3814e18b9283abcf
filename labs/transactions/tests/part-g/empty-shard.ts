// Part G. A shard without any data moves before an old message or a repeated request arrives.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { MOVE_MS, store } from './groups.ts';
import { lockedShard } from './locked-shard.ts';

const LATE_MS = 3 * MOVE_MS;
const guide =
  'A shard has no data while transactions only read it, and it still has a record of them. Move that record too, or a late message locks a key for ever.';

/** The transaction has ended at all groups before the move begins. */
async function lostAnswer(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, { nodes: groups(1) });
  for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
  const reader = cluster.request('c1', transact('read x, read y'));
  await cluster.runFor(500);
  cluster.request(MASTER, assign('g3 g3 g3'));
  await cluster.runFor(MOVE_MS);
  cluster.heal();
  await answeredIn(
    cluster,
    reader,
    'No answer could reach c1 until the shards of r1 had moved to g3',
    'The client finds the new group, and repeats its request there. The answers of finished transactions move with their shard, also when every group has acknowledged the commit.',
  );
}

export const emptyShard = labTest<Transactions>({
  id: 'G35',
  title: 'a shard without data, or with locks, remembers its transactions when it moves',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: `First make G6 pass. ${guide}`,
  run: async (subject) => {
    const late = { kind: 'link', atMs: 0, delayMs: LATE_MS, forMs: 200 } as const;
    const cluster = store(subject, {
      nodes: groups(1),
      faults: [
        { ...late, from: 's1', to: 's2' },
        { ...late, from: 's2', to: 's1' },
      ],
    });
    await answered(cluster, cluster.request('c1', transact('read x, read y')));
    // While a decision is still repeated, it would free the lock of a late message.
    await cluster.runFor(500);
    for (const move of ['g3 g3 g3', 'g1 g2 g3']) {
      cluster.request(MASTER, assign(move));
      await cluster.runFor(MOVE_MS);
    }
    await answeredIn(
      cluster,
      cluster.request('c2', transact('read x2, read y2')),
      'The shards of x and y went to g3 and back, and no other transaction uses its keys',
      'A move has not ended. First make G6 pass. One configuration may take several shards from a group, and give them to different groups. Keep each until its own new group has it, also a shard without data.',
    );
    await cluster.runFor(Math.max(0, LATE_MS + 300 - cluster.nowMs));
    const writer = cluster.request('c2', transact('append x, append y'));
    await answeredIn(
      cluster,
      writer,
      'It began after two moves and the late messages of r1',
      guide,
    );
    await lostAnswer(subject);
    await lockedShard(subject);
  },
});
