// A scene of part E1: the last message that a follower gets from its leader has entries.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const entriesAreWordFromTheLeader = labTest<Raft>({
  id: 'E1.20',
  title: 'a server refuses votes after a message with entries, as after a heartbeat',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'Note the time of every AppendEntries of your leader, with or without entries. For ELECTION_TIMEOUT_MIN_MS after it, refuse votes and pre-votes.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [rival = '', voter = ''] = except(cluster, leader);
    // No heartbeat is under way when the command leaves.
    await nextSent(cluster, voter, 'AppendEntriesReply', `${voter} replies to a heartbeat`);
    await cluster.runFor(HEARTBEAT_MS / 4);
    const command = put('x', 2);
    propose(cluster, leader, command);
    const what = `${leader} sends ${told(command)} to ${rival} and ${voter}`;
    const until = (goal: () => boolean) =>
      cluster.runUntil(goal, { withinMs: LEADER_WITHIN_MS, what });
    await until(() =>
      sentIn(cluster, 'AppendEntries').some(
        ({ to, message }) => to === voter && carries(message, command),
      ),
    );
    holdLink(cluster, leader, voter);
    lose(cluster, { from: leader, to: voter });
    // The rival has the command, too. So the logs are no reason to refuse it.
    await until(() =>
      gotIn(cluster, 'AppendEntries').some(
        ({ node, message }) => node === rival && carries(message, command),
      ),
    );
    for (const from of [leader, voter]) lose(cluster, { from });
    lose(cluster, { to: leader });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    await nextSent(cluster, rival, 'RequestVote', `${rival}, which hears nobody, asks for votes`);
    // The held message arrives at once. The request for a vote takes 5 ms.
    const since = cluster.eventCount;
    cluster.heal();
    lose(cluster, { from: leader });
    await cluster.runFor(HEARTBEAT_MS);
    const own = actsOf(cluster, voter, since + 1);
    const heard = gotIn(own, 'AppendEntries').find(({ message }) => carries(message, command));
    const isAccepted = sentIn(own, 'AppendEntriesReply').some(({ message }) => message.success);
    if (heard === undefined || !isAccepted) return;
    const vote = sentIn(own, 'RequestVoteReply').find(
      ({ event, message }) => event > heard.event && message.voteGranted,
    );
    cluster.expect(
      vote === undefined,
      `${voter} accepted entries of its leader ${leader} (#${heard.event}), and granted ${rival} a ${vote?.message.preVote ? 'pre-vote' : 'vote'} before ELECTION_TIMEOUT_MIN_MS had passed`,
      vote,
    );
  },
});
