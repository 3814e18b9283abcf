// Explains an error that comes from an index outside the log. The message that brought the index is an earlier event.

import type { StopExplainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { sentIn, type WrongStep } from './steps.ts';

/** A message of these scenes arrives within this time. */
const UNDER_WAY_MS = 10;

export const indexOutsideTheLog: StopExplainer<Raft> = (cluster, { kind, sentence }) => {
  const server = /^(\w+) failed/.exec(sentence)?.[1];
  if (kind !== 'code' || server === undefined || !/undefined|NaN/.test(sentence)) return undefined;
  return sentence.includes('prevLog')
    ? (bareRefusal(cluster, server) ?? earlierReign(cluster, server))
    : commitBeyondTheMessage(cluster, server);
};

function bareRefusal(cluster: RaftCluster, leader: NodeId): WrongStep | undefined {
  const term = cluster.outputs('elected').findLast(({ node }) => node === leader)?.data.term;
  const at = sentIn(cluster, 'AppendEntriesReply').findLast(
    ({ to, message }) =>
      to === leader && message.term === term && !message.success && !('conflictIndex' in message),
  );
  if (at === undefined || 'prevLogIndex' in at.message) return undefined;
  return {
    sentence: `${at.node} sent ${leader} a refusal of its present term without prevLogIndex and conflictIndex`,
    at,
    advice:
      'That is the reply to an AppendEntries from an earlier term of the same leader. It says nothing about the log, so leave nextIndex as it is.',
  };
}

function earlierReign(cluster: RaftCluster, leader: NodeId): WrongStep | undefined {
  const at = cluster.outputs('elected').find(({ node }) => node === leader);
  const request = sentIn(cluster, 'RequestVote').findLast(({ node }) => node === leader);
  if (at === undefined || request === undefined || request.event < at.event) return undefined;
  return {
    sentence: `${leader} has led before, in term ${at.data.term}, and its log may have been longer then`,
    at,
    advice:
      'prevLogIndex must be an index of your log. Set nextIndex anew for every follower after each election, and drop a reply of an earlier term.',
  };
}

function commitBeyondTheMessage(cluster: RaftCluster, follower: NodeId): WrongStep | undefined {
  const at = sentIn(cluster, 'AppendEntries').findLast(
    ({ to, atMs, message }) =>
      to === follower &&
      atMs < cluster.nowMs &&
      atMs >= cluster.nowMs - UNDER_WAY_MS &&
      message.leaderCommit > message.prevLogIndex + message.entries.length,
  );
  if (at === undefined) return undefined;
  const { leaderCommit, prevLogIndex, entries } = at.message;
  return {
    sentence: `${at.node} sent ${follower} leaderCommit ${leaderCommit} in an AppendEntries that ends at index ${prevLogIndex + entries.length}`,
    at,
    advice:
      'A leader may do that. The follower takes the smaller of the two as its commitIndex, because its log may lack the later entries.',
  };
}
