// Scenes in which a server leads twice, and a reply from its first term arrives in its second one (§5.1).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { expectLinearizable } from '../history.ts';
import { safetyInvariants } from '../invariants.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { connect, crown, hearOneWay } from '../reigns.ts';
import { stopClock } from '../stopped-clocks.ts';
import { firstApplication } from '../causes/evidence.ts';
import { deliverARecentReply } from '../part-b/close-reigns.ts';
import { deliverAnOldRequest } from '../part-b/old-requests.ts';

/** Long enough for two elections and some split votes. */
const REPLIES_TAKE_MS = 10 * ELECTION_TIMEOUT_MAX_MS;

/** Delays a follower's replies to AppendEntries from now on. Returns the earliest time at which one arrives. */
function delayReplies(cluster: RaftCluster, from: NodeId, to: NodeId): number {
  const slow = { message: 'AppendEntriesReply', from, to, verdict: 'delay' } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: REPLIES_TAKE_MS });
  return cluster.nowMs + REPLIES_TAKE_MS;
}

export const aReplyOfAnEarlierTerm = labTest<Raft>({
  id: 'B16',
  title: 'a reply to entries of an earlier term counts for nothing in the present one',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.1' },
  guide:
    'The follower had those entries, and another leader may have replaced them since. Compare the term of each AppendEntriesReply with ' +
    'currentTerm, and drop the reply if they differ.',
  run: async (subject) => {
    await deliverARecentReply(raftCluster(subject, { servers: 5, invariants: safetyInvariants }));
    await deliverAnOldRequest(raftCluster(subject, { servers: 5, invariants: safetyInvariants }));
    const cluster = raftCluster(subject, { servers: 5, invariants: safetyInvariants });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const [follower = '', next = '', third = '', fourth = ''] = except(cluster, leader);
    // The follower gets many entries that no majority has. Its replies are slow.
    connect(cluster, leader, [follower]);
    const arrivesMs = delayReplies(cluster, follower, leader);
    for (let number = 0; number < 20; number++)
      propose(cluster, leader, put('x', `lost ${number}`));
    await cluster.runFor(2 * HEARTBEAT_MS);
    // Another leader replaces these entries in the log of the old leader, which then leads again.
    await crown(cluster, next, [third, fourth]);
    connect(cluster, next, [leader, third, fourth]);
    await agreeOn(cluster, put('x', 'second'), { by: [leader, next, third, fourth] });
    await crown(cluster, leader, [third, fourth]);
    hearOneWay(cluster, leader, [third, fourth], [follower]);
    // The elections took so long that the delayed replies are no longer under way. There is nothing left to test.
    if (cluster.nowMs > arrivesMs) return;
    await cluster.runFor(arrivesMs + 3 * HEARTBEAT_MS - cluster.nowMs);
    connect(cluster, leader, [third]);
    const command = put('x', 'third');
    propose(cluster, leader, command);
    await cluster.runFor(HEARTBEAT_MS);
    cluster.expect(
      Chronicle.of(cluster).appliersOf(command).size === 0,
      `only ${leader} and ${third} have ${told(command)}, two of five servers, and ${leader} has applied it: ${follower} acknowledged ` +
        'other entries, in an earlier term',
      firstApplication(cluster, command),
    );
    cluster.heal();
    await agreeOn(cluster, put('x', 'the end'));
  },
});

export const aRoundOfAnEarlierTerm = labTest<Raft>({
  id: 'F2.11',
  title: 'a reply to a heartbeat of an earlier term confirms no read',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Rounds are counted from the beginning in each term, so an old reply may have a high number. Compare its term with currentTerm before ' +
    'you look at its round. After each election, forget the rounds that your followers have answered before.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: safetyInvariants });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const others = except(cluster, leader);
    const [next = '', ...rest] = others;
    const followers = rest.slice(0, 2);
    // The leader's first term is much longer than its second, so that the old replies have higher round numbers.
    await cluster.runFor(20 * HEARTBEAT_MS);
    const [arrivesMs = 0] = followers.map((from) => delayReplies(cluster, from, leader));
    await cluster.runFor(2 * HEARTBEAT_MS);
    await crown(cluster, next, followers);
    cluster.heal();
    await agreeOn(cluster, put('x', 'second'));
    await crown(cluster, leader, followers);
    await agreeOn(cluster, put('x', 'third'), { by: [leader, ...followers] });
    // With its clock stopped, the old leader still believes that it leads. The others elect another leader.
    stopClock(cluster, leader);
    cluster.heal();
    cutOff(cluster, leader);
    await agreeOn(cluster, put('x', 'fourth'), { by: others });
    hearOneWay(cluster, leader, [], followers);
    // The elections took so long that the delayed replies are no longer under way. There is nothing left to test.
    if (cluster.nowMs > arrivesMs) return;
    cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(arrivesMs + 3 * HEARTBEAT_MS - cluster.nowMs);
    // A leader may note the old rounds, and look at them only when the next read arrives.
    cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(HEARTBEAT_MS);
    expectLinearizable(cluster);
    cluster.resume(leader);
    cluster.heal();
    await agreeOn(cluster, put('x', 'the end'));
  },
});
