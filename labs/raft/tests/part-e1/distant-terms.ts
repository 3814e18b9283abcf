// Scenes of part E1: a follower that hears its leader gets a late message that names a later term.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { expectRefusals, holdQuestions, nextHeartbeatReply } from '../late-questions.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const aFollowerKeepsItsTerm = labTest<Raft>({
  id: 'E1.21',
  title: 'a follower takes no term from a late pre-vote, or from a candidate far ahead',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'A follower that hears its leader takes no term from a RequestVote, however late that term is. No server takes the term of a granted pre-vote.',
  run: async (subject) => {
    await aLatePreVote(raftCluster(subject, { invariants }));
    await aDistantCandidate(raftCluster(subject, { servers: 5, invariants }));
  },
});

async function aLatePreVote(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [asker = '', voter = ''] = except(cluster, leader);
  stopClock(cluster, leader);
  lose(cluster, { from: voter, message: 'RequestVote' });
  holdLink(cluster, voter, asker);
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  cluster.resume(leader);
  const heard = await nextHeartbeatReply(cluster, { leader, voter: asker, rivals: [] });
  cluster.heal();
  await cluster.runFor(2 * HEARTBEAT_MS);
  const own = actsOf(cluster, asker, heard.event);
  const { term } = heard.message;
  const preVote = gotIn(own, 'RequestVoteReply').find(
    ({ message }) => message.preVote && message.voteGranted && message.term > term,
  );
  // E1.15 judges a server that begins an election here.
  const hasStood = sentIn(cluster, 'RequestVote').some(
    ({ message }) => !message.preVote && message.term > term,
  );
  if (preVote === undefined || hasStood) return;
  const raised = sentIn(own, 'AppendEntriesReply').find(({ message }) => message.term > term);
  cluster.expect(
    raised === undefined,
    `${asker} followed ${leader} again (#${heard.event}) when a granted pre-vote for term ${preVote.message.term} arrived (#${preVote.event}). Now it replies with that term, though no election has begun in it`,
    raised,
    'A granted pre-vote names a term that nobody is in. Leave it out of the rule that takes a later term, in every role: it may arrive when you no longer ask.',
  );
}

async function aDistantCandidate(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [voter = '', ...rivals] = except(cluster, leader);
  const roles = { leader, voter, rivals };
  const term = cluster.outputs('elected').at(-1)?.data.term ?? 0;
  stopClock(cluster, leader);
  holdQuestions(cluster, roles);
  for (const from of rivals) lose(cluster, { from, message: 'AppendEntries' });
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' &&
      act.to === voter &&
      act.message.kind === 'RequestVote' &&
      !act.message.preVote &&
      act.message.term > term + 1,
    {
      withinMs: 3 * LEADER_WITHIN_MS,
      what: `${rivals.join(', ')}, whose heartbeats are lost, hold a second election`,
    },
  );
  cluster.resume(leader);
  await expectRefusals(cluster, roles, await nextHeartbeatReply(cluster, roles), {
    situation: `${rivals.join(', ')} have held elections without ${leader} and ${voter}`,
    advice:
      'While you hear your leader, refuse every RequestVote and keep your term. That holds for every later term, and not only for currentTerm + 1.',
  });
}
