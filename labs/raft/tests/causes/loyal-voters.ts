// Finds a server that grants pre-votes only to the candidate that has its vote of the present term (dissertation §9.6).

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { isBehind } from '../vote-rules.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** At the end of a stall, a voter says yes to its old leader, and no to another server with as good a log. */
export const loyalVoter: Explainer<Raft> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  for (const voter of cluster.nodes) {
    const own = actsOf(cluster, voter);
    const replies = sentIn(own, 'RequestVoteReply');
    const vote = replies.findLast(({ message }) => message.voteGranted && !message.preVote);
    const recent = replies.filter(
      ({ atMs, message }) => message.preVote && atMs > cluster.nowMs - 4 * ELECTION_TIMEOUT_MAX_MS,
    );
    const yes = recent.findLast(({ message }) => message.voteGranted);
    const at = recent.findLast(({ message }) => !message.voteGranted);
    if (vote === undefined || yes === undefined || at === undefined) continue;
    if (recent.some(({ to, message }) => message.voteGranted !== (to === vote.to))) continue;
    const [granted, refused] = [yes, at].map(
      (reply) => gotIn(own, 'RequestVote').find(({ event }) => event === reply.event)?.message,
    );
    if (granted === undefined || refused?.term !== granted.term) continue;
    if (refused.term <= at.message.term || isBehind(refused, granted)) continue;
    return {
      sentence: `${violation.sentence.split('. ')[0]}. It goes wrong at #${at.event}: ${voter} refused ${at.to} a pre-vote for term ${refused.term}. It grants that only to ${vote.to}, for which it voted in term ${vote.message.term} (#${vote.event})`,
      isWhole: true,
      at,
      advice:
        'votedFor belongs to currentTerm, and a pre-vote asks about a later term. So votedFor is no reason to refuse it, and neither is a leader that you have not heard for ELECTION_TIMEOUT_MIN_MS.',
    };
  }
  return undefined;
};
