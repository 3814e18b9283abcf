// Explains a stall by a leader that commits only the last index of its log.

import { HEARTBEAT_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { carries, put, told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type WrongStep } from './steps.ts';

/** The follower of B18 cannot apply its entry, because the leader of three does not commit it. */
export function starvedCommit(cluster: RaftCluster): WrongStep | undefined {
  const command = put('x', 'missed');
  const sent = sentIn(cluster, 'AppendEntries').find(({ message }) => carries(message, command));
  if (sent === undefined || Chronicle.of(cluster).appliersOf(command).size > 0) return undefined;
  const { term, prevLogIndex, entries } = sent.message;
  if (Chronicle.of(cluster).latestReign?.term !== term) return undefined;
  const at = gotIn(actsOf(cluster, sent.node, sent.event), 'AppendEntriesReply').find(
    ({ message }) => message.success && message.matchIndex >= prevLogIndex + entries.length,
  );
  if (at === undefined || at.atMs > cluster.nowMs - 4 * HEARTBEAT_MS) return undefined;
  return {
    sentence: `The leader ${at.node} has not applied ${told(command)} either, though it knows that a majority has it (#${at.event})`,
    at,
    advice:
      'Commit the highest index of your term that a majority has. While commands keep coming, that is not the last index of your log.',
  };
}
