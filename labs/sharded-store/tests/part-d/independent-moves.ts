import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { invariants } from '../rules.ts';
import { ask, join, MOVED_WITHIN_MS, settled, stop, store } from '../store.ts';
import { expectIndependentDeletions } from './independent-deletions.ts';

const GROUPS = ['g1', 'g2', 'g3'];

/** Lets the `first` groups join, and then the others while one group is down. Waits for all moves that this group has no part in. */
async function expectOtherMoves(
  subject: Subject<ShardedStore>,
  first: readonly string[],
  down: string,
): Promise<void> {
  const cluster = store(subject, { groups: GROUPS.length, invariants });
  const before = await ask(cluster, join(...first));
  await settled(cluster, before);
  stop(cluster, down);
  const after = await ask(cluster, join(...GROUPS.filter((group) => !first.includes(group))));
  const moves = after.shards
    .map((to, shard) => ({ shard, from: before.shards[shard], to }))
    .filter(({ from, to }) => from !== to && from !== down && to !== down);
  const firstOpen = (): (typeof moves)[number] | undefined => {
    const served = cluster.outputs('serves');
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
  const held = first.includes(down)
    ? `${to} also waits for a shard of ${down}`
    : `${from} also keeps a shard for ${down}`;
  cluster.expect(
    false,
    `configuration ${after.number} moves shard ${shard} from ${from} to ${to}, which are both up. ${MOVED_WITHIN_MS} ms later, ${to} has not output 'serves' for it. ${held}, which is down`,
    cluster.outputs('stops').findLast(({ data }) => data.shard === shard),
  );
}

export const independentMoves = labTest<ShardedStore>({
  id: 'D18',
  title: 'a group that is down holds up no move between two other groups, and no earlier deletion',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'Each shard moves for itself. Ask for all shards that the group waits for, and hand out all that it keeps, not only the first or the last one.',
  run: async (subject) => {
    for (const down of ['g2', 'g3']) await expectOtherMoves(subject, ['g1'], down);
    for (const down of ['g1', 'g2']) await expectOtherMoves(subject, ['g1', 'g2'], down);
    await expectIndependentDeletions(subject);
  },
});
