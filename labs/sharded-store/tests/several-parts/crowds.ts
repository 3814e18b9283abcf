// Scenes with more requests, keys or configurations than a small buffer holds.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, expectValue, done, move, put, start, stop } from '../store.ts';
import { told } from '../told.ts';
import { lastingShard } from './long-wait.ts';
import { keysOfShard, MANY_KEYS, overtakingCommands, overtakingPieces } from './mixed-up-links.ts';

const MANY = 40;
const MISSED = 20;

/** More than one piece of 256 keys, and more commands than a byte can count. */
const HUNDREDS = 260;
/** Enough for groups that send one key at a time. */
const HUNDREDS_WITHIN_MS = 60_000;

export const longQueue = labTest<ShardedStore>({
  id: 'B16',
  title: 'a client answers forty requests that it gets at once',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'A client has to answer all requests, so its queue has no limit. Equal requests are still separate commands: neither the client nor a server may merge them. Give each the next number, and compare those as numbers.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1']);
    const asked = Array.from({ length: MANY }, () => cluster.request('c1', append(KEY, '2')));
    for (const [at, one] of asked.entries())
      await answerTo(cluster, one, `, request ${at + 1} of ${MANY} that it got at once`);
    await expectValue(cluster, KEY, `1${'2'.repeat(MANY)}`, `c1 appended 2 to it ${MANY} times`);
    await overtakingCommands(subject);
  },
});

/** Code with pieces of 50 or 100 keys never cuts a smaller shard. */
async function moveHundreds(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await lastingShard(subject, ['g1', 'g2']);
  await moveTo(cluster, 'g2');
  const keys = keysOfShard(HUNDREDS);
  for (const [at, key] of keys.entries()) {
    const nth = `its command number ${at + 2}`;
    const asked = cluster.request('c1', put(key, key));
    const result = await answerTo(cluster, asked, `, ${nth}`);
    cluster.expect(
      result === key,
      `c1 answers '${result}' to ${told(put(key, key))}, ${nth}. The result of a put is its value`,
      asked,
      'The numbers of a client’s commands grow without a limit. A server takes a command with a lower number for an old copy.',
    );
  }
  // A piece with fewer than ten keys is the last one, or the scene with forty keys has tested it.
  const sample = keys.filter((_, at) => at % 10 === 0 || at === HUNDREDS - 1);
  await overtakingPieces(cluster, sample, HUNDREDS_WITHIN_MS);
}

export const largeShard = labTest<ShardedStore>({
  id: 'C31',
  title: 'a shard with forty keys moves whole, and so does one with 260',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide:
    'Send all keys of the shard, however many. If you send them in pieces, serve and confirm the shard only when all pieces are in the log. They may come twice, and in any order.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    for (const key of MANY_KEYS) await done(cluster, put(key, key));
    await moveTo(cluster, 'g2');
    // A limit cuts off the oldest keys or the newest.
    for (const key of [...MANY_KEYS.slice(0, 3), ...MANY_KEYS.slice(-3)])
      await expectValue(cluster, key, key, `the shard moved to g2 with more than ${MANY} keys`);
    await overtakingPieces(cluster);
    await moveHundreds(subject);
  },
});

export const farBehind = labTest<ShardedStore>({
  id: 'C32',
  title: 'a group gets its shard although it is twenty configurations behind',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A group may be any number of configurations behind. The masters have to tell it each of them, and the old group has to keep the data until the new group has them.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3']);
    stop(cluster, 'g2');
    const moved = await ask(cluster, move(SHARD, 'g2'));
    const other = moved.shards.indexOf('g3');
    for (let made = 0; made < MISSED; made++)
      await ask(cluster, move(other, made % 2 === 0 ? 'g1' : 'g3'));
    // g1 need not get far: it may put off the next configuration until g2 has the shard.
    await cluster.runFor(1500);
    start(cluster, 'g2');
    await arrival(
      cluster,
      moved,
      `g2 was down when the shard was moved to it, and for ${MISSED} more configurations`,
    );
  },
});
