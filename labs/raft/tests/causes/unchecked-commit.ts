// Explains a follower that applies entries beyond those that any leader has compared with its log.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** Only for scenes without snapshots or restarts. */
export const uncheckedCommit: Explainer<Raft> = (cluster, { kind, event }) => {
  const applied = cluster.outputs('applied').findLast((act) => act.event === event);
  if (kind !== 'invariant' || applied === undefined) return undefined;
  const own = actsOf(cluster, applied.node);
  const got = gotIn(own, 'AppendEntries').find((act) => act.event === event);
  if (got === undefined) return undefined;
  const { index } = applied.data;
  const end = got.message.prevLogIndex + got.message.entries.length;
  const isAcknowledged = sentIn(own, 'AppendEntriesReply').some(
    (act) => act.event < got.event && act.message.success && act.message.matchIndex >= index,
  );
  if (end >= index || isAcknowledged) return undefined;
  return {
    sentence: `${got.node} applied up to index ${index} on an AppendEntries that ends at index ${end} (#${got.event})`,
    advice:
      'Raise commitIndex only when you accept an AppendEntries, and at most to prevLogIndex + entries.length. Your log may go on with entries that the leader lacks.',
  };
};
