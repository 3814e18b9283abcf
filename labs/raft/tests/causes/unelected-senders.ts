// Finds a candidate that takes a command.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, sentIn } from './steps.ts';

/** A server that has asked for votes, and replicates a request before it has won that election. */
export function candidateWithACommand(cluster: RaftCluster): Finding<Raft> | undefined {
  const elections = cluster.outputs('elected');
  const at = sentIn(cluster, 'AppendEntries').find(
    (act) =>
      !elections.some(
        ({ node, event, data }) =>
          node === act.node && event <= act.event && data.term === act.message.term,
      ),
  );
  if (at === undefined) return undefined;
  const { term } = at.message;
  const own = actsOf(cluster, at.node);
  const request = sentIn(own, 'RequestVote').find(
    ({ message }) => message.term === term && !message.preVote,
  );
  const isAsked = own.acts.some(({ kind, event }) => kind === 'requested' && event === at.event);
  if (request === undefined || !isAsked) return undefined;
  return {
    sentence: `${at.node} asked for votes in term ${term} (#${request.event}), and has not said that it is elected. It took a command all the same, and sent AppendEntries in that term`,
    isWhole: true,
    at,
    advice:
      "Only a leader appends a command. A candidate answers { kind: 'not-leader', leader: null }, like a follower that knows no leader.",
  };
}
