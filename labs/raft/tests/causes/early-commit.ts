// Explains a follower that applies a wrong entry, or leaves one out, after it has refused a leaderCommit that covers it.

import type { Finding, Violation } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

export function refusedCommit(
  cluster: RaftCluster,
  violation: Violation,
): Finding<Raft> | undefined {
  const applied = cluster.outputs('applied');
  const node = applied.find(({ event }) => event === violation.event)?.node;
  if (node === undefined || violation.kind === 'stalled') return undefined;
  const terms = new Map(
    applied.filter((act) => act.node === node).map(({ data }) => [data.index, data.term]),
  );
  const last = Math.max(...terms.keys());
  const missed = applied.find(
    ({ data }) => data.index <= last && terms.get(data.index) !== data.term,
  );
  if (missed === undefined) return undefined;
  const own = actsOf(cluster, node);
  const refusals = sentIn(own, 'AppendEntriesReply').filter(({ message }) => !message.success);
  const refused = gotIn(own, 'AppendEntries').find(
    ({ event, message }) =>
      message.leaderCommit >= missed.data.index && refusals.some((act) => act.event === event),
  );
  if (refused === undefined) return undefined;
  return {
    sentence: `${node} had refused an AppendEntries with leaderCommit ${refused.message.leaderCommit} (#${refused.event})`,
    advice:
      'Raise commitIndex only after the message has passed the check of prevLogIndex and prevLogTerm, and at most to prevLogIndex + entries.length. If your code does that, check that it replaces conflicting entries, and then applies each entry up to commitIndex.',
  };
}
