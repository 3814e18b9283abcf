// Scenes in which g1 keeps the only copy of a shard, and seems to have a reason to delete it.

import { explained, type Explainer, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Configuration, serversOf } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { earlyServes } from '../causes/early-serves.ts';
import { foreignConfirmation } from '../causes/foreign-confirmation.ts';
import {
  blamedMove,
  missedConfiguration,
  overtakenConfiguration,
  stuckStep,
} from '../causes/move-steps.ts';
import { withheldShard } from '../causes/withheld-shard.ts';
import { stoppedUnserved } from '../causes/wrong-owner.ts';
import {
  cutFromLog,
  cutGroups,
  KEY,
  moveTo,
  NEIGHBOUR,
  SHARD,
  storeWithShard,
} from '../one-shard.ts';
import {
  ask,
  done,
  expectValue,
  join,
  leave,
  move,
  MOVED_WITHIN_MS,
  put,
  start,
  stop,
  type Store,
} from '../store.ts';
import { toldRequest } from '../told.ts';
import { contains } from './kept-values.ts';
import { expectManyCopiesKept, HELD_UP } from './many-copies.ts';

const reading = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

/** The value of the shard. No name or number looks like it, so a report can search the fields for it. */
const VALUE = 'precious';

const GONE = 'no field of g1 had the value any more';

async function storeWithValue(
  subject: Subject<ShardedStore>,
  groups: readonly string[],
): Promise<Store> {
  const cluster = await storeWithShard(subject, groups);
  await done(cluster, put(KEY, VALUE));
  // A group may keep the last answer of each client.
  await done(cluster, put(NEIGHBOUR, '1'));
  return cluster;
}

/** Starts the group that g1 keeps the shard for, and expects the shard with its value where `last` has moved it. */
async function expectKeptFor(
  cluster: Store,
  group: string,
  last: Configuration,
  story: string,
): Promise<void> {
  await cluster.runFor(600);
  const isGone = serversOf('g1', cluster.nodes).every((server) => {
    const fields = cluster.inspect(server) ?? {};
    return Object.keys(fields).length > 0 && !contains(fields, VALUE);
  });
  start(cluster, group);
  const why = isGone ? `${story}. When ${group} restarted, ${GONE}` : story;
  await arrival(cluster, last, why, 4 * MOVED_WITHIN_MS);
  await expectValue(cluster, KEY, VALUE, why);
}

/** g2 has had the shard before, and knows the configuration that gives it to g3. */
async function expectKeptForAThirdGroup(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithValue(subject, ['g1', 'g2', 'g3']);
  for (const group of ['g2', 'g1']) await moveTo(cluster, group);
  stop(cluster, 'g3');
  const moved = await ask(cluster, move(SHARD, 'g3'));
  const story = `shard ${SHARD} moved from g1 to g2 and back. Then it was moved to g3, which was down for 600 ms`;
  await expectKeptFor(cluster, 'g3', moved, story);
}

/** g3 is the owner by now, and knows the configuration of the move to g2. */
async function expectKeptForAnEarlierOwner(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithValue(subject, ['g1', 'g2', 'g3']);
  stop(cluster, 'g2');
  await ask(cluster, move(SHARD, 'g2'));
  const moved = await ask(cluster, move(SHARD, 'g3'));
  const story = `while g2 was down, shard ${SHARD} was moved from g1 to g2, and on to g3`;
  await expectKeptFor(cluster, 'g2', moved, story);
}

/** g1 comes to a configuration that is not about it any more. */
async function expectKeptByAFormerMember(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithValue(subject, ['g1', 'g2', 'g3']);
  stop(cluster, 'g2');
  const moved = await ask(cluster, move(SHARD, 'g2'));
  for (const group of ['g1', 'g3']) await ask(cluster, leave(group));
  const story = `while g2 was down, shard ${SHARD} was moved from g1 to g2. Then g1 left, and then g3`;
  await expectKeptFor(cluster, 'g2', moved, story);
}

const keptAfterLeave = labTest<ShardedStore>({
  id: 'D19',
  title: 'a copy is kept until it is confirmed, whichever group leaves or joins',
  reading,
  guide:
    'A group that has left still goes through all its moves. It hands out its copies, and it gets the shards of earlier configurations, although the latest one does not name it.',
  run: async (subject) => {
    for (const changes of [[leave('g2')], [leave('g1'), join('g1')]]) {
      const cluster = await storeWithValue(subject, ['g1', 'g2']);
      stop(cluster, 'g2');
      await ask(cluster, move(SHARD, 'g2'));
      for (const change of changes) await ask(cluster, change);
      const back = await ask(cluster, move(SHARD, 'g1'));
      const story = `while g2 was down, shard ${SHARD} was moved from g1 to g2. Then came ${changes.map(toldRequest).join(' and ')}, and the shard was given back to g1`;
      await expectKeptFor(cluster, 'g2', back, story);
    }
    await expectKeptForAThirdGroup(subject);
    await expectKeptForAnEarlierOwner(subject);
    await expectKeptByAFormerMember(subject);
    await expectManyCopiesKept(subject);
  },
});

/** g1 hears the confirmation, but its entry is lost. Afterwards g1 can only append it from memory. */
async function loseConfirmation(cluster: Store): Promise<void> {
  cutFromLog(cluster, 'g1');
  cutFromLog(cluster, 'g2');
  await cluster.runFor(200);
  cutGroups(cluster, 'g2', 'g1');
  await cluster.runFor(20);
  cluster.heal();
  cutGroups(cluster, 'g2', 'g1');
}

const confirmsTheOldMove = labTest<ShardedStore>({
  id: 'D20',
  title: 'a group that waits for a shard again confirms only the earlier move',
  reading,
  guide:
    'A confirmation has the number of the move that it confirms. The present configuration of its sender may be that of a later move, whose data are not in its log yet. A server that remembers a confirmation remembers that number, too.',
  run: async (subject) => {
    for (const isEntryLost of [false, true]) {
      const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3']);
      await moveTo(cluster, 'g2');
      cutGroups(cluster, 'g1', 'g2');
      cutGroups(cluster, 'g2', 'g1');
      // A group may put off the next configuration until it has its confirmation, so these moves need not end yet.
      for (const group of ['g3', 'g1']) await ask(cluster, move(SHARD, group));
      const again = await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(800);
      cluster.heal();
      if (isEntryLost) await loseConfirmation(cluster);
      cutFromLog(cluster, 'g2');
      await cluster.runFor(400);
      cluster.heal();
      const why = `shard ${SHARD} moved from g1 to g2. While the two were cut apart, it was moved to g3, to g1 and to g2 again. Then g2 could confirm the first move, but its entries were lost for ${isEntryLost ? '620 ms, and at first those of g1, too' : '400 ms'}`;
      await arrival(cluster, again, why, 3 * MOVED_WITHIN_MS);
      await expectValue(cluster, KEY, '1', why);
    }
  },
});

/** The copy was gone before the group of its move could confirm anything. */
const deletedUnconfirmed: Explainer<ShardedStore> = (cluster, violation) =>
  violation.sentence.includes(GONE) &&
  (violation.kind !== 'stalled' || blamedMove(cluster, violation)?.from === 'g1')
    ? {
        advice:
          'The group of that move was down, so it has confirmed nothing. Find the event in which g1 removed the copy. Only the confirmation of that very group deletes it: not that of an earlier or later owner, and no configuration in which a group leaves or joins.',
      }
    : undefined;

/** The earlier scenes of the test have passed, so g1 keeps a single copy long enough. */
const tooManyCopies: Explainer<ShardedStore> = (cluster, violation) =>
  violation.sentence.includes(HELD_UP) && blamedMove(cluster, violation)?.from === 'g1'
    ? {
        advice:
          'Look whether g1 still has the copy for that move. A shard may leave a group again before its earlier move is confirmed, so there may be more copies than shards. Limit neither their number nor their age: only its own confirmation deletes a copy. If the copy is there, find the condition that keeps g1 from sending it.',
      }
    : undefined;

/** The advice on a stuck move says that the copy has to be kept. The guide adds what is special in the scene. */
function withGuide(explain: Explainer<ShardedStore>): Explainer<ShardedStore> {
  return (cluster, violation, test) => {
    const found = explain(cluster, violation, test);
    return found && { ...found, advice: `${found.advice} ${test.guide}` };
  };
}

export const onlyCopy: readonly LabTest[] = explained<ShardedStore>(
  [keptAfterLeave, confirmsTheOldMove],
  tooManyCopies,
  stoppedUnserved,
  missedConfiguration,
  overtakenConfiguration,
  foreignConfirmation,
  deletedUnconfirmed,
  earlyServes,
  withGuide(withheldShard),
  withGuide(stuckStep),
);
