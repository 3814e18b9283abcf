// Part D: a leader does not know of a change of the members, or does not know that it is chosen.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, type Members } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  cutOff,
  doneWith,
  expectResult,
  getDone,
  lastHeardBy,
  type LogCluster,
  put,
  told,
} from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';
import { ALONE_MS, connectOnly, favour, lawsWith, runAtMost } from '../steering.ts';
import { choiceBehindAnOpenSlot } from './hidden-change.ts';
import { nodesWith, OLD, SPARE } from './nodes.ts';

const reading = { work: 'lamport-2001', section: '§3' };
const TO_R4: Members = { kind: 'members', replicas: ['r4'] };

interface Beginning {
  readonly cluster: LogCluster;
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
}

/** One of the first members leads, and x is 'a'. r4 and r5 are down. */
async function begin(subject: Subject<ReplicatedLog>, invariants = logLaws): Promise<Beginning> {
  const nodes = nodesWith({ clients: 4 });
  const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
  await cluster.runFor(1);
  for (const replica of SPARE) cluster.crash(replica);
  await getDone(cluster, 'c1', put('x', 'a'));
  await cluster.runFor(2 * HEARTBEAT_MS);
  const leader = lastHeardBy(cluster, 'c1');
  return { cluster, leader, followers: OLD.filter((replica) => replica !== leader) };
}

async function changeIsApplied(cluster: LogCluster, replica: NodeId): Promise<void> {
  await cluster.runUntil(() => appliersOf(cluster, TO_R4).has(replica), {
    withinMs: ANSWER_WITHIN_MS,
    what: `${replica} applies ${told(TO_R4)}`,
  });
}

const ONE_SLOT_AT_A_TIME =
  'An open slot may still get a change that an earlier leader proposed, and then other members choose the next slot. Propose for a slot only when you have applied all slots before it.';

const hiddenChange = labTest<ReplicatedLog>({
  id: 'D9',
  title: 'the old members choose nothing behind a slot that may still get a change',
  reading,
  guide: ONE_SLOT_AT_A_TIME,
  run: async (subject) => {
    const invariants = lawsWith(ONE_SLOT_AT_A_TIME);
    // A heartbeat may repeat the lost message, so there are two tries at different times.
    for (const laterMs of [5, 30]) {
      const { cluster, leader, followers } = await begin(subject, invariants);
      const [second = '', third = ''] = followers;
      // Only the first leader accepts the change.
      connectOnly(cluster, leader, 'c1');
      cluster.request('c1', TO_R4);
      await cluster.runFor(20);
      cluster.crash(leader);
      connectOnly(cluster, second, third, 'c2', 'c3');
      await favour(cluster, second, [third]);
      // Two commands reach the second leader 10 ms apart. Only the later one gets to the third member.
      const [atMs, forMs] = [cluster.nowMs, ALONE_MS + laterMs];
      for (const [at, client] of ['c2', 'c3'].entries()) {
        cluster.cutOneWay(client, third);
        cluster.inject({ kind: 'hold', atMs, links: [[client, second]], forMs: forMs + 10 * at });
        cluster.request(client, append('x', client));
      }
      cluster.inject({
        kind: 'rule',
        atMs: atMs + forMs - 1,
        from: second,
        verdict: 'drop',
        forMs: 9,
      });
      await cluster.runFor(forMs + 22);
      // The third leader finds the change in the open slot. Then r4 chooses the next slot alone.
      cluster.crash(second);
      connectOnly(cluster, leader, third, 'r4', 'c1');
      cluster.restart(leader);
      await favour(cluster, leader, [third]);
      const hasApplied = (): boolean => appliersOf(cluster, TO_R4).has(leader);
      await runAtMost(cluster, ALONE_MS, hasApplied);
      if (hasApplied()) cluster.crash(third);
      cluster.restart('r4');
      // r4 may get a whole store instead, and apply nothing.
      await runAtMost(cluster, 3 * ALONE_MS, () => appliersOf(cluster, TO_R4).has('r4'));
      connectOnly(cluster, 'r4', 'c4');
      await getDone(cluster, 'c4', append('x', 'c4'));
      cluster.heal();
      cluster.restart(second);
      for (const asked of cluster.operations) await doneWith(cluster, asked);
      await cluster.runFor(3 * HEARTBEAT_MS);
      expectLinearizable(cluster);
    }
    choiceBehindAnOpenSlot(subject, invariants);
  },
});

const leaderOfTheGone = labTest<ReplicatedLog>({
  id: 'D10',
  title: 'a leader that waits for members that were switched off does not stop the new ones',
  reading,
  guide:
    'r5 has missed the change. If it leads, it waits for the old members, and its heartbeats keep r4 from leading. When you are asked to accept a slot that you know to be chosen, tell the leader its value.',
  run: async (subject) => {
    const { cluster, leader, followers } = await begin(subject);
    cluster.restart('r4');
    const asked = cluster.request('c1', TO_R4);
    await changeIsApplied(cluster, leader);
    // The followers have accepted the change, and do not hear that it is chosen.
    for (const follower of followers) cluster.crash(follower);
    await doneWith(cluster, asked);
    for (const replica of [leader, 'r4']) cluster.crash(replica);
    cluster.restart('r5');
    await favour(cluster, 'r5', followers, 2 * ALONE_MS);
    for (const follower of followers) cluster.crash(follower);
    cluster.restart('r4');
    await expectResult(cluster, 'c2', append('x', 'b'), 'ab');
  },
});

const COUNT_AFTER_LEARNING =
  'A promise may tell you of a chosen change. Apply it first, and then count the promises of the new members.';

const changeInAPromise = labTest<ReplicatedLog>({
  id: 'D11',
  title: 'a replica that learns of a change from promises needs promises of the new members',
  reading,
  guide: COUNT_AFTER_LEARNING,
  run: async (subject) => {
    const { cluster, leader, followers } = await begin(subject, lawsWith(COUNT_AFTER_LEARNING));
    // One follower misses the change. So the promise that completes the old majority is the first to tell of it.
    const [unaware = '', aware = ''] = followers;
    cluster.crash(unaware);
    cluster.restart('r4');
    await doneWith(cluster, cluster.request('c1', TO_R4));
    for (const replica of [leader, aware]) cluster.crash(replica);
    await getDone(cluster, 'c1', append('x', 'b'));
    cluster.crash('r4');
    cluster.restart('r5');
    await favour(cluster, 'r5', followers, 2 * ALONE_MS);
    const asked = cluster.request('c2', append('x', 'c'));
    await cluster.runFor(ALONE_MS);
    cluster.restart('r4');
    await doneWith(cluster, asked);
    expectLinearizable(cluster);
  },
});

const MEMBERS_OF_THE_SLOT =
  'A command is chosen only when a majority of the members of its slot has accepted it. A vote in a promise does not show that, and members of later slots do not count.';

const LATE_MS = 3000;

const voteOfAnHeir = labTest<ReplicatedLog>({
  id: 'D12',
  title: 'a vote that a replica cast before it became a member chooses nothing',
  reading,
  guide: MEMBERS_OF_THE_SLOT,
  run: async (subject) => {
    const { cluster, leader, followers } = await begin(subject, lawsWith(MEMBERS_OF_THE_SLOT));
    for (const replica of SPARE) cluster.restart(replica);
    await cluster.runFor(2 * HEARTBEAT_MS);
    // The leader and the two replicas that are no members accept b. The answer of r4 is late.
    connectOnly(cluster, leader, 'r4', 'r5', 'c1');
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'rule', atMs, from: 'r4', to: leader, verdict: 'delay', byMs: LATE_MS });
    const asked = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(20);
    for (const replica of SPARE) cluster.crash(replica);
    // The other members choose the change for that slot.
    connectOnly(cluster, ...followers, 'c2');
    const change = cluster.request('c2', TO_R4);
    await runAtMost(cluster, 2 * ALONE_MS, () => appliersOf(cluster, TO_R4).size > 0);
    connectOnly(cluster, ...followers, 'r4', 'c2');
    cluster.restart('r4');
    await doneWith(cluster, change);
    // The first leader learns of the change before the late answer arrives. r5 hears only that leader.
    cluster.heal();
    cutOff(cluster, 'c1');
    for (const other of [...followers, 'r4']) cluster.cutOneWay(other, 'r5');
    for (const other of [...OLD, 'r4']) cluster.cutOneWay('r5', other);
    const forMs = 2 * HEARTBEAT_MS;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, from: leader, verdict: 'drop', forMs });
    cluster.restart('r5');
    await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + HEARTBEAT_MS);
    cluster.heal();
    await doneWith(cluster, asked);
    expectLinearizable(cluster);
  },
});

export const unseenChanges: readonly LabTest[] = [
  hiddenChange,
  leaderOfTheGone,
  changeInAPromise,
  voteOfAnHeir,
];
