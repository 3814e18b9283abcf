import { labTest } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { type Configuration, SHARDS } from '../../given.ts';
import { expectGroups, fewestMoves } from '../part-a.ts';
import { mastersAgree, toldConfiguration } from '../rules.ts';
import { ask, join, leave, type Store, store } from '../store.ts';
import { movedShard } from './moved-shard.ts';

async function expectFewestMoves(
  cluster: Store,
  before: Configuration,
  request: MasterRequest,
  groups: readonly string[],
): Promise<Configuration> {
  const { shards, number } = before;
  const after = await ask(cluster, request);
  const hasLeft = (group: string): boolean =>
    !before.groups.includes(group) &&
    cluster.outputs('configuration').some(({ data }) => data.groups.includes(group));
  const refused = groups.find((group) => hasLeft(group) && !after.groups.includes(group));
  cluster.expect(
    refused === undefined,
    `${refused} has left and joins again. The answer is configuration ${after.number}, without ${refused}`,
    cluster.operations.at(-1),
    'A group may join and leave any number of times. Decide by the groups of the latest configuration whether it has joined.',
  );
  expectGroups(cluster, after, number + 1, groups);
  const moved = after.shards.filter((owner, shard) => owner !== shards[shard]).length;
  const least = fewestMoves({ shards, groups });
  cluster.expect(
    moved <= least,
    `${moved} shards move, and ${least} would do. Before: ${toldConfiguration(before)}. Afterwards: ${toldConfiguration(after)}`,
    cluster.operations.at(-1),
    'Make A2 pass, and call assign with the shards of the latest configuration. Call it once for each request, however many groups the request names, and also if the same groups were there before.',
  );
  return after;
}

export const mixedChanges = labTest<ShardedStore>({
  id: 'A11',
  title: 'a join or leave skips the groups that need no change, and moves the fewest shards',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A join may name a group that is there already, and a leave one that is not. The other groups of the request still join or leave.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    let before = await ask(cluster, join('g1', 'g2'));
    for (const [request, groups] of [
      [join('g2', 'g3'), ['g1', 'g2', 'g3']],
      [join('g4'), ['g1', 'g2', 'g3', 'g4']],
      [leave('g5', 'g1'), ['g2', 'g3', 'g4']],
      [join('g5'), ['g2', 'g3', 'g4', 'g5']],
    ] as const) {
      before = await expectFewestMoves(cluster, before, request, groups);
    }
    // If the groups left one by one, g2 would give a shard away and then get another one.
    for (const shard of before.shards.keys())
      before = await movedShard(cluster, before, shard, shard < SHARDS / 2 ? 'g2' : 'g5');
    before = await expectFewestMoves(cluster, before, leave('g4', 'g5'), ['g2', 'g3']);
    // An earlier configuration had the same groups, and divided the shards in another way.
    await expectFewestMoves(cluster, before, join('g1'), ['g1', 'g2', 'g3']);
    // If two groups joined one by one, the spare shard could go to the first of them, whichever name wins a tie.
    for (const [old, one, other] of [
      ['g1', 'g2', 'g3'],
      ['g3', 'g1', 'g2'],
    ] as const) {
      const fresh = store(subject, { invariants: [mastersAgree] });
      const alone = await ask(fresh, join(old));
      await expectFewestMoves(fresh, alone, join(one, other), ['g1', 'g2', 'g3']);
    }
  },
});
