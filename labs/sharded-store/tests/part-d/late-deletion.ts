import { explained, labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { possibleDeletion } from '../causes/move-steps.ts';
import { moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move, start, stop, type Store } from '../store.ts';
import { expectServedShardKept } from './returned-shard.ts';

/** Moves the shard to g2 while g2 is down, and delivers all that was held up. */
async function expectKept(cluster: Store, story: string): Promise<void> {
  stop(cluster, 'g2');
  const again = await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(200);
  cluster.heal();
  await cluster.runFor(50);
  start(cluster, 'g2');
  await arrival(cluster, again, story);
}

async function moveTwice(subject: Subject<ShardedStore>, slow: string): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[slow, LOG]] });
  await moveTo(cluster, 'g2');
  await cluster.runFor(200);
  await moveTo(cluster, 'g1');
  await expectKept(
    cluster,
    `the shard moved to g2 twice, and what ${slow} appended during the first move reached the log during the second, while g2 was down`,
  );
}

/** The last move has number 22 or 33. As text, that begins and ends with the number of the first move. */
async function moveOften(subject: Subject<ShardedStore>, slow: string, far: string): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  const links: [string, string][] = [
    [slow, LOG],
    [far, 's1'],
    [far, 's2'],
  ];
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links });
  const { number: first } = await moveTo(cluster, 'g2');
  await cluster.runFor(200);
  for (let number = first + 1; number < 11 * first; number++)
    await moveTo(cluster, (number - first) % 2 === 0 ? 'g2' : 'g1');
  await expectKept(
    cluster,
    `the shard moved to g2 in every second configuration from ${first} on. What ${slow} appended and what ${far} sent to g1 in that time arrived during the last move, while g2 was down`,
  );
}

export const lateDeletion = explained(
  [
    labTest<ShardedStore>({
      id: 'D14',
      title: 'a confirmation that reaches the log during a later move deletes nothing',
      reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
      guide:
        "First make D6 pass. Put the number of the configuration into the entry with the confirmation, and compare it in onEntry. The group may keep a newer copy of the same shard by then. Compare the whole number: as text, '33' begins and ends with '3'.",
      run: async (subject) => {
        for (const slow of ['s1', 's2']) await moveTwice(subject, slow);
        await moveOften(subject, 's1', 's3');
        await moveOften(subject, 's2', 's4');
        await expectServedShardKept(subject);
      },
    }),
  ],
  possibleDeletion,
);
