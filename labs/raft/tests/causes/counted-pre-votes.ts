// Explains a leader that has taken pre-votes for votes.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { majority } from '../../given.ts';
import { serversOf } from '../raft-cluster.ts';
import { actsOf, gotIn } from './steps.ts';

/** For scenes whose members stay the same. */
export const countedPreVotes: Explainer<Raft> = (cluster, { kind, event = Infinity }) => {
  if (kind !== 'invariant') return undefined;
  const needed = majority(serversOf(cluster).length) - 1;
  for (const election of cluster.outputs('elected')) {
    if (election.event > event) break;
    const { node, data } = election;
    const grants = gotIn(actsOf(cluster, node), 'RequestVoteReply').filter(
      (act) => act.event <= election.event && act.message.voteGranted,
    );
    const ofItsTerm = grants.filter(({ message }) => message.term === data.term);
    // Votes of earlier terms may explain the majority, too.
    const voters = new Set(grants.flatMap(({ from, message }) => (message.preVote ? [] : [from])));
    const promisers = Map.groupBy(
      ofItsTerm.filter(({ from }) => !voters.has(from)),
      ({ from }) => from,
    );
    if (voters.size >= needed || voters.size + promisers.size < needed) continue;
    const named = [...promisers].map(([from, [first]]) => `${from} (#${first?.event})`);
    return {
      sentence: `It goes wrong at #${election.event}: ${node} leads term ${data.term}, but has a majority only with the pre-vote of ${named.join(' and of ')}`,
      at: election,
      advice:
        'A pre-vote is no vote. When a majority has granted pre-votes, raise your term, begin a new set of voters that has only yourself, and ask again. From then on, count only replies without the preVote flag. If your code does that, check that you wait for majority(…) of all servers.',
    };
  }
  return undefined;
};
