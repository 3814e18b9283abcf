import { labTest, type Subject } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { type Configuration, groupOf, SHARDS } from '../../given.ts';
import { moveTo } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { ask, join, leave, MOVED_WITHIN_MS, settled, stop, type Store, store } from '../store.ts';
import { expectIndependentDeletions } from './independent-deletions.ts';

const GROUPS = ['g1', 'g2', 'g3'];

const NO_SHARED_LIMIT =
  'The same has worked with fewer moves. If a group works on only a few moves at a time, those with a group that is down may take all places. Work on all open moves, or give each other group a limit of its own.';

/** Lets the `first` groups join, and then the others while one group is down. */
async function expectMovesOfJoin(
  subject: Subject<ShardedStore>,
  first: readonly string[],
  down: string,
): Promise<void> {
  const cluster = store(subject, { groups: GROUPS.length, invariants });
  const before = await ask(cluster, join(...first));
  await settled(cluster, before);
  const others = GROUPS.filter((group) => !first.includes(group));
  await expectOtherMoves(cluster, before, join(...others), down);
}

/** Gives each shard to its owner, and lets all owners leave while one group is down. As many moves as possible then wait for that group. */
async function expectMovesOfLeave(
  subject: Subject<ShardedStore>,
  ownerOf: (shard: number) => string,
  down: string,
): Promise<void> {
  const cluster = store(subject, { groups: GROUPS.length, invariants });
  let before = await ask(cluster, join(...GROUPS));
  await settled(cluster, before);
  for (const shard of before.shards.keys()) before = await moveTo(cluster, ownerOf(shard), shard);
  // A group may wait for the confirmations of these moves before it goes on.
  await cluster.runFor(MOVED_WITHIN_MS);
  const owners = GROUPS.filter((group) => before.shards.includes(group));
  await expectOtherMoves(cluster, before, leave(...owners), down, NO_SHARED_LIMIT);
}

/** Stops a group and makes a change. Waits for all moves that this group has no part in. */
async function expectOtherMoves(
  cluster: Store,
  before: Configuration,
  change: MasterRequest,
  down: string,
  advice?: string,
): Promise<void> {
  stop(cluster, down);
  const after = await ask(cluster, change);
  const all = after.shards
    .map((to, shard) => ({ shard, from: before.shards[shard], to }))
    .filter(({ from, to }) => from !== to);
  const moves = all.filter(({ from, to }) => from !== down && to !== down);
  const firstOpen = (): (typeof moves)[number] | undefined => {
    const served = cluster.outputs('serves').filter(({ data }) => data.number === after.number);
    return moves.find(
      ({ shard, to }) =>
        !served.some(({ node, data }) => data.shard === shard && groupOf(node) === to),
    );
  };
  for (let ms = 0; ms < MOVED_WITHIN_MS && firstOpen() !== undefined; ms += 50)
    await cluster.runFor(50);
  const open = firstOpen();
  if (open === undefined) return;
  const { shard, from, to } = open;
  const awaited = all.filter((one) => one.from === down && one.to === to).length;
  const kept = all.filter((one) => one.from === from && one.to === down).length;
  const held = before.shards.includes(down)
    ? `${to} also waits for ${toldShards(awaited)} of ${down}`
    : `${from} also keeps ${toldShards(kept)} for ${down}`;
  cluster.expect(
    false,
    `configuration ${after.number} moves shard ${shard} from ${from} to ${to}, which are both up. ${MOVED_WITHIN_MS} ms later, ${to} has not output 'serves' for it. ${held}, which is down`,
    cluster.outputs('stops').findLast(({ data }) => data.shard === shard),
    advice,
  );
}

function toldShards(count: number): string {
  return count === 1 ? 'a shard' : `${count} shards`;
}

export const independentMoves = labTest<ShardedStore>({
  id: 'D18',
  title: 'a group that is down holds up no move between two other groups, and no earlier deletion',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'Each shard moves for itself. Ask for all shards that the group waits for, and hand out all that it keeps, not only the first or the last one.',
  run: async (subject) => {
    for (const down of ['g2', 'g3']) await expectMovesOfJoin(subject, ['g1'], down);
    for (const down of ['g1', 'g2']) await expectMovesOfJoin(subject, ['g1', 'g2'], down);
    await expectIndependentDeletions(subject);
    for (const down of ['g2', 'g3']) await expectMovesOfLeave(subject, () => 'g1', down);
    // The only move that can end is the first of ten, or the last.
    await expectMovesOfLeave(subject, (shard) => (shard === 0 ? 'g1' : 'g2'), 'g2');
    await expectMovesOfLeave(subject, (shard) => (shard < SHARDS - 1 ? 'g1' : 'g2'), 'g1');
  },
});
