// Explains elections that fail for ever although each pre-vote succeeds.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** A voter grants a pre-vote, which shows that the log is no reason to refuse. Then it refuses its first vote of that term. */
export const voteOfAnEarlierTerm: Explainer<Raft> = (cluster, violation) => {
  if (violation.kind !== 'stalled' || violation.advice !== undefined) return undefined;
  const lastElection = cluster.outputs('elected').at(-1)?.event ?? 0;
  for (const at of sentIn(cluster, 'RequestVoteReply').toReversed()) {
    const { term, voteGranted, preVote } = at.message;
    if (at.event < lastElection) return undefined;
    if (voteGranted || preVote) continue;
    const own = { acts: actsOf(cluster, at.node).acts.filter(({ event }) => event <= at.event) };
    const granted = sentIn(own, 'RequestVoteReply').filter(({ message }) => message.voteGranted);
    const promise = granted.findLast(
      ({ to, message }) => message.preVote && to === at.to && message.term === term,
    );
    const old = [...granted, ...sentIn(own, 'RequestVote')]
      .filter(({ message }) => !message.preVote)
      .sort((one, other) => one.event - other.event)
      .at(-1);
    if (promise === undefined || old === undefined || old.message.term >= term) continue;
    const hasChanged = [
      ...gotIn(own, 'AppendEntries'),
      ...own.acts.filter(({ kind }) => kind === 'crashed'),
    ].some(({ event }) => event > promise.event);
    if (hasChanged) continue;
    return {
      sentence: `this did not happen within ${Math.round(violation.withinMs)} ms: ${violation.goal}. ${at.node} granted ${at.to} its pre-vote for term ${term} (#${promise.event}), and then refused the vote. Its last vote was in term ${old.message.term} (#${old.event})`,
      isWhole: true,
      at,
      advice:
        'Clear votedFor whenever you take a later term: in every role, a follower too, and whichever message brings the term.',
    };
  }
  return undefined;
};
