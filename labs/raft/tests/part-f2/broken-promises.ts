// Scenes of F2.23: a follower has just heard its leader, and a late reply tempts it into an election (dissertation §6.4.1).

import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { delaySnapshot, leaveBehind } from '../late-snapshot.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

/** The voter takes a later term from a refused pre-vote. The old leader does not know that, and has renewed its lease. */
export async function aLaterTermKeepsThePromise(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [rival = '', voter = ''] = except(cluster, leader);
  stopClock(cluster, leader);
  lose(cluster, { from: rival, to: leader });
  lose(cluster, { from: voter, message: 'RequestVote' });
  await untilItStands(cluster, rival);
  cluster.heal();
  lose(cluster, { from: rival, to: leader });
  holdLink(cluster, rival, voter);
  // The rival refuses the voter a pre-vote, and then asks for one itself. Both messages are held.
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
  cluster.resume(leader);
  const heard = await nextSent(
    cluster,
    voter,
    'AppendEntriesReply',
    `${voter} replies to a heartbeat`,
  );
  if (!heard.message.success) return;
  cluster.heal();
  lose(cluster, { from: rival, to: leader });
  await cluster.runFor(HEARTBEAT_MS);
  const since = actsOf(cluster, voter, heard.event);
  const later = gotIn(since, 'RequestVoteReply').find(
    ({ message }) => !message.voteGranted && message.term > heard.message.term,
  );
  const granted = sentIn(since, 'RequestVoteReply').find(({ message }) => message.voteGranted);
  // E1.2 judges a vote that no later term comes before.
  if (later === undefined || granted === undefined || granted.event < later.event) return;
  cluster.expect(
    false,
    `${voter} replied to a heartbeat of ${leader} (#${heard.event}), which may renew its lease. It then learned of term ${later.message.term} from a reply (#${later.event}), and granted ${rival} a ${granted.message.preVote ? 'pre-vote' : 'vote'} before ELECTION_TIMEOUT_MIN_MS had passed`,
    granted,
    'Keep the time at which you last heard a leader when you take a later term. That leader does not know of the term, and its lease counts on your refusal.',
  );
}

/** A copy of a snapshot ends a round of pre-votes, as a heartbeat does in E1.15. */
export async function aSnapshotEndsPreVotes(cluster: RaftCluster): Promise<void> {
  const { leader, behind: asker } = await leaveBehind(cluster);
  const arrivesMs = await delaySnapshot(cluster, leader, asker);
  await agreeOn(cluster, append('x', 'c'));
  const [voter = ''] = except(cluster, leader, asker);
  await cluster.runFor(Math.max(1, arrivesMs - 2 * ELECTION_TIMEOUT_MAX_MS - cluster.nowMs));
  lose(cluster, { from: leader });
  lose(cluster, { from: voter, message: 'RequestVote' });
  holdLink(cluster, voter, asker);
  await cluster.runFor(Math.max(1, arrivesMs - cluster.nowMs));
  const began = cluster.eventCount;
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS / 5);
  const since = () => actsOf(cluster, asker, began);
  const [snapshot] = gotIn(since(), 'InstallSnapshot');
  const [reply] = sentIn(since(), 'InstallSnapshotReply');
  if (snapshot === undefined || reply?.message.term !== snapshot.message.term) return;
  // The held pre-votes arrive at once.
  cluster.heal();
  lose(cluster, { from: leader });
  await cluster.runFor(HEARTBEAT_MS);
  const election = sentIn(since(), 'RequestVote').find(({ message }) => !message.preVote);
  cluster.expect(
    election === undefined,
    `${asker} asked for pre-votes, and then got a snapshot from its leader ${leader} (#${snapshot.event}). It still began an election when the pre-vote of ${voter} arrived`,
    election,
    'InstallSnapshot of your term makes you a follower, as AppendEntries does, also if the snapshot brings nothing new. A follower counts no replies.',
  );
}
