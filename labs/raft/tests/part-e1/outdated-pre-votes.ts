// Scenes of part E1: a pre-vote arrives after a heartbeat, or a server asks for one in a term that is over.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const outdatedPreVotes = labTest<Raft>({
  id: 'E1.15',
  title: 'a heartbeat ends a round of pre-votes, and an earlier term gets no pre-vote',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'The rules of an election hold for pre-votes, too. A server that hears the leader of its term becomes a follower, and a request of an earlier term is refused.',
  run: async (subject) => {
    await afterAHeartbeat(raftCluster(subject, { invariants }));
    await ofAnEarlierTerm(raftCluster(subject, { invariants }));
  },
});

async function afterAHeartbeat(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [asker = '', voter = ''] = except(cluster, leader);
  stopClock(cluster, leader);
  lose(cluster, { from: voter, message: 'RequestVote' });
  holdLink(cluster, voter, asker);
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  cluster.resume(leader);
  const reply = await nextSent(
    cluster,
    asker,
    'AppendEntriesReply',
    `${asker} replies to a heartbeat`,
  );
  if (!reply.message.success) return;
  // The held pre-votes arrive at once.
  cluster.heal();
  await cluster.runFor(HEARTBEAT_MS);
  const election = sentIn(actsOf(cluster, asker, reply.event), 'RequestVote').find(
    ({ message }) => !message.preVote,
  );
  cluster.expect(
    election === undefined,
    `${asker} asked for pre-votes, and then accepted a heartbeat of ${leader} (#${reply.event}). It still began an election when the pre-vote of ${voter} arrived`,
    election,
    'Become a follower when you hear the leader of your term, also while you ask for pre-votes. A follower counts no replies.',
  );
}

async function ofAnEarlierTerm(cluster: RaftCluster): Promise<void> {
  const [asker, voter] = ['s3', 's2'];
  // The voter's term grows. It hears no leader, so its log stays empty.
  cutOff(cluster, asker);
  lose(cluster, { from: voter, message: 'RequestVote' });
  lose(cluster, { message: 'AppendEntries' });
  await runUntilSeen(
    cluster,
    (act) => act.kind === 'output' && act.output === 'elected' && act.data.term > 1,
    {
      withinMs: LEADER_WITHIN_MS,
      what: 's1, whose heartbeats are lost, steps down and is elected again',
    },
  );
  cluster.heal();
  cutOff(cluster, 's1');
  lose(cluster, { from: voter });
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  const granted = sentIn(actsOf(cluster, voter), 'RequestVoteReply').find(
    ({ to, message }) =>
      to === asker && message.preVote && message.voteGranted && message.term === 1,
  );
  cluster.expect(
    granted === undefined,
    `${voter} granted ${asker} a pre-vote for term 1, though it has voted in a later term`,
    granted,
    'Answer a pre-vote as you would vote: refuse a term that is earlier than yours. The refusal has your term, so the sender catches up.',
  );
}
