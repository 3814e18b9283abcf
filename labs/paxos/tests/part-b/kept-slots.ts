// Part B: the replicas delete their first slots while one of them still lacks the later ones, and then they restart.

import {
  explainedTest,
  type Explainer,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { choiceNotSaved, placeForgotten, slotNotLoaded } from '../causes/forgotten-slots.ts';
import { whereItStops, whoIsBehind } from '../causes/log-stalls.ts';
import { deletedWhileLacking } from '../causes/lacking-replica.ts';
import { onlyStores } from '../causes/only-stores.ts';
import { replacedChoice } from '../causes/replaced-choice.ts';
import { deletedSlotOfAGap } from '../causes/slot-deletions.ts';
import { whyTwoValues } from '../causes/two-values.ts';
import { chosenSlotReused } from '../causes/used-slot.ts';
import {
  cutOff,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, favour, lawsWith } from '../steering.ts';
import { DELETED_WITHIN_MS, expectToCatchUp } from './catching-up.ts';
import { lead, propose } from './hand-steps.ts';

const guide =
  'In these scenes the replicas may delete their first slot, one of them lacks later slots, and the others restart. If a write deletes a later slot, check that every replica had applied it. If none does, check that onStart loads those slots.';

/** Their slots have two digits, and begin like the first. */
const LATER_COMMANDS = 11;
const LATE_MS = 500;

interface Parts {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly away: NodeId;
}

/** The leader hears that `away` has the first command only when the others have many more. */
async function deleteTheFirstSlot(cluster: LogCluster): Promise<Parts> {
  await getDone(cluster, 'c1', put('x', 'a'));
  const leader = lastHeardBy(cluster, 'c1');
  const [away = '', follower = ''] = except(cluster, leader);
  const late = { from: away, to: leader, delayMs: LATE_MS, forMs: LATE_MS };
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...late });
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.crash(away);
  for (let at = 0; at < LATER_COMMANDS; at++) await getDone(cluster, 'c1', put('y', at));
  await cluster.runFor(LATE_MS + DELETED_WITHIN_MS);
  // A crash takes back a deletion until something is synced.
  await getDone(cluster, 'c1', put('z', 'b'));
  await cluster.runFor(HEARTBEAT_MS);
  return { leader, follower, away };
}

function restartBoth(cluster: LogCluster, { leader, follower }: Parts): Promise<void> {
  return restart(cluster, leader, follower);
}

/** The leader leads again after its restart, and then crashes for good. Only the follower has the slots. */
async function restartTheLeader(cluster: LogCluster, { leader, follower }: Parts): Promise<void> {
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: follower, forMs: ALONE_MS });
  await restart(cluster, leader);
  await cluster.runFor(2 * ALONE_MS);
  cluster.crash(leader);
}

/** The replica that was away leads. It learns the later slots from promises, which a design may keep apart from its log. */
async function restartBothToFollow(
  cluster: LogCluster,
  { leader, follower, away }: Parts,
): Promise<void> {
  cluster.restart(away);
  await favour(cluster, away, [leader, follower]);
}

/** The leader applies a command, and reports that to the next leader. It crashes before it has a reason to save its store. */
async function restartAFormerLeader(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { invariants: logLaws, maxEvents: 1_000_000 });
  await getDone(cluster, 'c1', put('x', 'a'));
  const old = lastHeardBy(cluster, 'c1');
  const [away = ''] = except(cluster, old);
  cluster.crash(away);
  await getDone(cluster, 'c1', put('y', 'b'));
  await cluster.runFor(2 * HEARTBEAT_MS);
  cutOff(cluster, old);
  cluster.restart(away);
  await cluster.runFor(ALONE_MS);
  cluster.heal();
  for (const to of except(cluster, old)) {
    const late = { from: old, to, delayMs: LATE_MS, forMs: LATE_MS };
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...late });
  }
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.crash(old);
  await cluster.runFor(LATE_MS + DELETED_WITHIN_MS);
  cluster.restart(old);
  await expectToCatchUp(cluster, old, 'c1');
}

/** The code decides whether the heartbeat that lets r2 delete follows the request for b at once, or only later. */
function voteBehindADeletedSlot(subject: Subject<ReplicatedLog>): void {
  const invariants = lawsWith(
    'In this scene all replicas have applied a. r2 votes for b in the next slot, and then hears that it may delete the slot of a. Delete nothing behind the last slot that all have applied: a later vote may be chosen.',
  );
  for (const isAtOnce of [true, false]) {
    const hand = new ByHand(logCluster(subject, { clients: 3, invariants, isByHand: true }));
    lead(hand, 'r1', 'r2', 'r3');
    propose(hand, 'c1', 'r1', 'a');
    for (const waitMs of [0, 0, HEARTBEAT_MS]) {
      hand.wake('r1', waitMs);
      hand.roundTrip('r1', 'r2', 'r3');
    }
    propose(hand, 'c2', 'r1', 'b');
    hand.deliverFirst('r1', 'r2', isAtOnce ? 2 : 1);
    hand.deliverFirst('r2', 'r1', Infinity);
    hand.lose('r1', 'r2');
    if (!isAtOnce) {
      hand.wake('r1', DELETED_WITHIN_MS);
      hand.deliverFirst('r1', 'r2', Infinity);
    }
    lead(hand, 'r3', 'r2');
    propose(hand, 'c3', 'r3', 'c');
    hand.roundTrip('r3', 'r2');
  }
}

const test = labTest<ReplicatedLog>({
  id: 'B84',
  title: 'replicas that delete their first slots keep the later ones, also after a restart',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide,
  run: async (subject) => {
    for (const restarts of [restartBoth, restartTheLeader, restartBothToFollow]) {
      const cluster = logCluster(subject, { invariants: logLaws, maxEvents: 1_000_000 });
      const parts = await deleteTheFirstSlot(cluster);
      await restarts(cluster, parts);
      if (!cluster.isUp(parts.away)) cluster.restart(parts.away);
      await expectToCatchUp(cluster, parts.away, 'c1');
    }
    await restartAFormerLeader(subject);
    voteBehindADeletedSlot(subject);
  },
});

/** The scene by hand has advice of its own. */
function unlessSteered(explain: Explainer<ReplicatedLog>): Explainer<ReplicatedLog> {
  return (...failure) =>
    failure[1].advice?.startsWith('In this scene') === true ? undefined : explain(...failure);
}

export const keptSlots: LabTest = explainedTest(
  test,
  onlyStores,
  deletedSlotOfAGap,
  placeForgotten,
  chosenSlotReused,
  choiceNotSaved,
  deletedWhileLacking,
  slotNotLoaded,
  ...[replacedChoice, whyTwoValues].map(unlessSteered),
  whereItStops,
  whoIsBehind,
);
