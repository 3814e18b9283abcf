// Part D: a replica takes itself for a member too early, or does not know yet that it is one.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import { expectAnAnswer } from '../by-hand.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  getDone,
  lastHeardBy,
  type LogCluster,
  put,
  restart,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { holdersOf } from '../part-b/sent-stores.ts';
import { ALONE_MS, connectOnly, finish, lawsWith } from '../steering.ts';
import { MembersByHand } from './members-by-hand.ts';
import { promiseOfAFormerMember } from './former-member.ts';
import { nodesWith, OLD, SPARE } from './nodes.ts';
import { voteOfAReturningMember } from './returning-member.ts';

const reading = { work: 'lamport-2001', section: '§3' };
const spec = { nodes: nodesWith({ clients: 3 }), invariants: logLaws, network: { delayMs: 5 } };

/** One of the first members leads, and x is 'a'. r4 and r5 are down. */
async function begin(subject: Subject<ReplicatedLog>, invariants = logLaws): Promise<LogCluster> {
  const cluster = subject.cluster({ ...spec, invariants });
  await cluster.runFor(1);
  for (const replica of SPARE) cluster.crash(replica);
  await getDone(cluster, 'c1', put('x', 'a'));
  return cluster;
}

const ONLY_ACCEPTED =
  'In this scene only the leader and r4 accept a change that makes r4 the only member. That change is not chosen. Unlike in Raft, the members change when you apply the command, and not when you accept it.';

const ONLY_SAVED =
  'In this scene only the leader accepts a change that makes it the only member, and then it restarts. A vote on the disk may not be chosen. In onStart, take the members from the saved store and from the chosen slots that you apply.';

async function restartWithAVote(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = await begin(subject, lawsWith(ONLY_SAVED));
  const leader = lastHeardBy(cluster, 'c1');
  await cluster.runFor(2 * HEARTBEAT_MS);
  connectOnly(cluster, leader, 'c1');
  const asked = cluster.request('c1', { kind: 'members', replicas: [leader] });
  await cluster.runFor(HEARTBEAT_MS);
  await restart(cluster, leader);
  await cluster.runFor(2 * ALONE_MS);
  cluster.expect(
    !asked.answered,
    `of the members r1, r2 and r3, c1 reaches only ${leader}, and answered ${told(asked.request)}`,
    asked,
    ONLY_SAVED,
  );
  await finish(cluster);
}

const acceptedChange = labTest<ReplicatedLog>({
  id: 'D33',
  title: 'a change that is only accepted makes nobody a member',
  reading,
  guide: ONLY_ACCEPTED,
  run: async (subject) => {
    const cluster = await begin(subject, lawsWith(ONLY_ACCEPTED));
    const leader = lastHeardBy(cluster, 'c1');
    cluster.restart('r4');
    await cluster.runFor(2 * HEARTBEAT_MS);
    connectOnly(cluster, leader, 'r4', 'c1');
    cluster.request('c1', { kind: 'members', replicas: ['r4'] });
    await cluster.runFor(HEARTBEAT_MS);
    const followers = OLD.filter((replica) => replica !== leader);
    cluster.heal();
    cluster.partition([leader, 'r5', 'c1'], ['r4', 'c2'], [...followers, 'c3']);
    const asked = cluster.request('c2', append('x', 'b'));
    await cluster.runFor(2 * ALONE_MS);
    cluster.expect(
      !asked.answered,
      `of the members r1, r2 and r3, only ${leader} has got the change. c2 reaches only r4, and answered ${told(asked.request)}`,
      asked,
    );
    await getDone(cluster, 'c3', append('x', 'c'));
    await finish(cluster);
    await restartWithAVote(subject);
  },
});

const ALWAYS_SAVE =
  'In this scene r4 has missed the change that makes it a member. The leaders count its answers, and it restarts. Save each promise and each vote before you send it, also if you take yourself for no member. Name those votes in your promises like a member.';

const KEEP_THE_PROMISE =
  'In this scene r4 promises a ballot of r5, and then learns of the change that has made it a member. r5 has counted that promise. A change of the members ends no promise.';

/** r1, r4 and r5 are the members, and r1 leads with the promise of r4. Only r4 has missed the change. */
function unawareMember(subject: Subject<ReplicatedLog>, advice = ALWAYS_SAVE): MembersByHand {
  const invariants = lawsWith(advice);
  const hand = new MembersByHand(subject.cluster({ ...spec, invariants, isByHand: true }));
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2', 'r5');
  hand.askOnce('c1', 'r1', { kind: 'members', replicas: ['r1', 'r4', 'r5'] });
  // A leader may collect commands before it sends them.
  hand.wake('r1', ROUND_TRIP_MS);
  hand.roundTrip('r1', 'r2', 'r5');
  hand.deliverFirst('r1', 'r5', Infinity);
  hand.lose('r1', 'r4');
  hand.wake('r1');
  hand.roundTrip('r1', 'r4');
  hand.lose('r1', 'r4');
  return hand;
}

function leadWithR5(hand: MembersByHand): void {
  hand.wake('r5', 3 * ALONE_MS);
  hand.roundTrip('r5', 'r4');
  hand.lose('r5', 'r4');
}

function chooseWithR4(hand: MembersByHand, client: string, leader: string): void {
  hand.askOnce(client, leader, append('x', client));
  hand.wake(leader, ROUND_TRIP_MS);
  hand.roundTrip(leader, 'r4');
}

const unawareSaves = labTest<ReplicatedLog>({
  id: 'D34',
  title: 'a member that has missed its change keeps its promise and its vote, also after a restart',
  reading,
  guide: 'First make D1 and D2 pass.',
  run: async (subject) => {
    await expectAnAnswer(subject.cluster(spec));
    const voted = unawareMember(subject);
    chooseWithR4(voted, 'c2', 'r1');
    voted.restart('r4');
    leadWithR5(voted);
    chooseWithR4(voted, 'c3', 'r5');

    const promised = unawareMember(subject);
    leadWithR5(promised);
    promised.restart('r4');
    chooseWithR4(promised, 'c2', 'r1');
    chooseWithR4(promised, 'c3', 'r5');

    const informed = unawareMember(subject, KEEP_THE_PROMISE);
    leadWithR5(informed);
    // r4 says how far it is, and gets the change.
    informed.wake('r5', HEARTBEAT_MS);
    informed.roundTrip('r5', 'r4');
    informed.roundTrip('r5', 'r4');
    chooseWithR4(informed, 'c2', 'r1');
    chooseWithR4(informed, 'c3', 'r5');

    promiseOfAFormerMember(subject);
    voteOfAReturningMember(subject);
  },
});

const outsidersCatchUp = labTest<ReplicatedLog>({
  id: 'D35',
  title: 'a replica that is no member catches up',
  reading,
  guide:
    'All replicas learn the log, and a slot is deleted only when all have it. So send the missed slots to every replica that is behind, member or not.',
  run: async (subject) => {
    const cluster = await begin(subject);
    const missed = append('x', 'missed');
    await getDone(cluster, 'c1', missed);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.restart('r4');
    await cluster.runUntil(() => holdersOf(cluster, missed).has('r4'), {
      withinMs: ANSWER_WITHIN_MS,
      what: `r4, which is no member, applies ${told(missed)}. It was down when that was chosen`,
    });
  },
});

export const earlyAndLate: readonly LabTest[] = [acceptedChange, unawareSaves, outsidersCatchUp];
