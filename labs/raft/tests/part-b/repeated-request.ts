// A scene of part B: the request of a candidate with an older log arrives twice (§5.4.1).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, scatter } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { askAfterARefusal } from './free-vote.ts';
import { askAfterEntries } from './kept-vote.ts';

export const aRepeatedRequest = labTest<Raft>({
  id: 'B41',
  title: 'a voter compares the logs for every request, also in a term that it knows already',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.1' },
  guide:
    'First make B7 pass. Compare the logs before every vote. A server that has refused a candidate is in its term, and its vote is still free.',
  run: async (subject, { seed }) => {
    // The voter may begin a term of its own before the requests arrive. Then the round shows nothing.
    for (let round = 1; round <= 3; round++) {
      await askAfterARefusal(raftCluster(subject, { seed: seed + round, servers: 7, invariants }));
      await askAfterEntries(raftCluster(subject, { seed: seed + round, servers: 5, invariants }));
    }
    const cluster = raftCluster(subject, { invariants });
    const voter = await agreeOn(cluster, put('x', 1));
    const command = put('x', 2);
    scatter(cluster);
    const proposal = propose(cluster, voter, command);
    // With CheckQuorum, the old leader steps down in this time. Until then it refuses every candidate.
    await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
    if (proposal.response?.kind === 'not-leader') return;
    // A candidacy of its own would use up the voter's vote.
    stopClock(cluster, voter);
    await cluster.runFor(HEARTBEAT_MS);
    cluster.heal();
    lose(cluster, { from: voter });
    lose(cluster, { to: voter, message: 'AppendEntries' });
    const request = { to: voter, message: 'RequestVote' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...request, verdict: 'duplicate' });
    const from = cluster.eventCount;
    await leaderOf(cluster, { among: except(cluster, voter) });
    await cluster.runFor(HEARTBEAT_MS);
    // The candidates of later terms may have an entry of the new leader, and so a newer log.
    const election = cluster.outputs('elected').find(({ event }) => event > from);
    const replies = sentIn(actsOf(cluster, voter, from), 'RequestVoteReply').filter(
      ({ message }) => !message.preVote && message.term <= (election?.data.term ?? 0),
    );
    const vote = replies.find(({ message }) => message.voteGranted);
    if (vote === undefined) return;
    const { term } = vote.message;
    const refusal = replies.find(
      ({ event, to, message }) => event < vote.event && to === vote.to && message.term === term,
    );
    const before =
      refusal === undefined ? '' : `. It had refused the same request (#${refusal.event})`;
    cluster.expect(
      false,
      `${voter} voted for ${vote.to} in term ${term}, although its own log ends with ${told(command)}, which ${vote.to} lacks${before}`,
      vote,
      'Compare the last entries of both logs before every vote, also if the request brings no later term and votedFor is null. Uncommitted entries count, too.',
    );
  },
});
