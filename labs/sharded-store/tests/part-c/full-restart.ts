import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import {
  append,
  ask,
  done,
  expectValue,
  join,
  KEYS,
  leave,
  move,
  settled,
  start,
  stop,
  store,
} from '../store.ts';

const GROUPS = ['g1', 'g2', 'g3'];
const ROUNDS = [[join('g1')], [join('g2'), join('g3'), leave('g1')], [leave('g2'), join('g1')]];

/** g1 restarts twice while it keeps the only copy of a shard. */
async function expectCopyAfterRestarts(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  stop(cluster, 'g2');
  const moved = await ask(cluster, move(SHARD, 'g2'));
  for (let count = 0; count < 2; count++) {
    await cluster.runFor(1000);
    stop(cluster, 'g1');
    start(cluster, 'g1');
  }
  start(cluster, 'g2');
  const why = `shard ${SHARD} was moved from g1 to g2, which was down. g1 restarted twice before g2 came back, and needs its copy after each restart`;
  await arrival(cluster, moved, why);
  await expectValue(cluster, KEY, '1', why);
}

export const fullRestart = labTest<ShardedStore>({
  id: 'C22',
  title: 'thirty keys that grew in several groups are whole after all servers restart',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide:
    'First make C2 and C14 pass. A server that restarts has only its log, so the data of each move have to be in it. The copies that it keeps for other groups have to come back, too.',
  run: async (subject) => {
    const cluster = store(subject, {
      groups: 3,
      clients: 1,
      invariants,
    });
    // The code of d is 100, so it does not change the shard of a key.
    const values = new Map(
      KEYS.flatMap((key) => [key, `${key}d`, `${key}dd`]).map((key) => [key, '']),
    );
    const expectAll = async (why: string): Promise<void> => {
      for (const [key, value] of values) await expectValue(cluster, key, value, why);
    };
    for (const [round, changes] of ROUNDS.entries()) {
      for (const change of changes) await settled(cluster, await ask(cluster, change));
      for (const [key, value] of values) {
        await expectValue(cluster, key, value, 'a move changes no value');
        await done(cluster, append(key, `${key}${round}`));
        values.set(key, `${value}${key}${round}`);
      }
    }
    await expectAll('c1 has appended to it three times');
    for (const group of GROUPS) stop(cluster, group);
    await cluster.runFor(100);
    for (const group of GROUPS) start(cluster, group);
    await expectAll('it had this value before all servers restarted');
    await expectCopyAfterRestarts(subject);
  },
});
