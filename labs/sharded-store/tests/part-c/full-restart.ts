import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { invariants } from '../rules.ts';
import {
  append,
  ask,
  done,
  expectValue,
  join,
  KEYS,
  leave,
  settled,
  start,
  stop,
  store,
} from '../store.ts';

const GROUPS = ['g1', 'g2', 'g3'];
const ROUNDS = [[join('g1')], [join('g2'), join('g3'), leave('g1')], [leave('g2'), join('g1')]];

export const fullRestart = labTest<ShardedStore>({
  id: 'C22',
  title: 'thirty keys that grew in several groups are whole after all servers restart',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide:
    'First make C2 and C14 pass. A server that restarts has only its log, so the data of each move have to be in it.',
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
  },
});
