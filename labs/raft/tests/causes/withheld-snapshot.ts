// Explains a stall in which a follower needs an entry that its leader has discarded, and gets no snapshot.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { type Election, type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, type Got, gotIn, sentIn, type WrongStep } from './steps.ts';
import { missingIn } from './unsent-entries.ts';

/** A leader may wait for a while before it sends so large a message again. */
const ENDLESS_REFUSALS = 20;

interface Compaction {
  readonly election: Election;
  /** The leader's answer to take-snapshot, and the index in that answer. */
  readonly taken: RaftAct;
  readonly index: number;
}

export function withheldSnapshot(cluster: RaftCluster): WrongStep | undefined {
  const election = cluster.outputs('elected').at(-1);
  const taken = cluster
    .responses(
      ({ node, response }) => node === election?.node && response.kind === 'snapshot-taken',
    )
    .at(-1);
  if (election === undefined || taken?.response.kind !== 'snapshot-taken') return undefined;
  const compaction = { election, taken, index: taken.response.index };
  return serversOf(cluster)
    .filter((server) => server !== election.node)
    .map((one) => ignoredRefusals(cluster, compaction, one) ?? silence(cluster, compaction, one))
    .find((step) => step !== undefined);
}

function ignoredRefusals(
  cluster: RaftCluster,
  { election, taken, index }: Compaction,
  follower: NodeId,
): WrongStep | undefined {
  const { node: leader, data } = election;
  const sent = sentIn(actsOf(cluster, leader, election.event), 'InstallSnapshot').findLast(
    ({ to }) => to === follower,
  );
  const since = Math.max(election.event, taken.event, sent?.event ?? 0);
  const replies = gotIn(actsOf(cluster, leader, since), 'AppendEntriesReply').filter(
    ({ from, message }) => from === follower && message.term === data.term,
  );
  const refusals = replies.filter((reply) => lackedIn(reply) <= index);
  const [at] = refusals;
  if (at === undefined || refusals.length < ENDLESS_REFUSALS) return undefined;
  if (refusals.at(-1) !== replies.at(-1)) return undefined;
  if (gotIn(actsOf(cluster, follower, since), 'InstallSnapshot').length > 0) return undefined;
  const outcome =
    sent === undefined
      ? 'It has sent no snapshot'
      : `Its last snapshot (#${sent.event}) never arrived, and it has sent no other`;
  return {
    sentence: `${follower} lacks index ${lackedIn(at)}, and has said so in ${refusals.length} refusals. ${leader} has that entry in its snapshot (#${taken.event}). ${outcome}`,
    at,
    advice:
      'A refusal moves nextIndex back. If that entry is discarded, send InstallSnapshot, and send it again if it was lost. If you pause a follower until it replies, or ignore a refusal with another prevLogIndex than you expect, check that a snapshot does not leave the follower paused for ever.',
  };
}

/** An index at which the follower lacks the leader's entry: its log is too short, or has another entry there. */
function lackedIn(reply: Got<'AppendEntriesReply'>): number {
  if (reply.message.success) return Infinity;
  return missingIn(reply) ?? reply.message.prevLogIndex ?? Infinity;
}

/** The leader still sends heartbeats to others, and nothing to this follower. */
function silence(
  cluster: RaftCluster,
  { election, taken }: Compaction,
  follower: NodeId,
): WrongStep | undefined {
  const { node: leader } = election;
  const sent = cluster.sent(({ node, event }) => node === leader && event >= election.event);
  const at = sent.findLast(
    ({ to, message }) =>
      to === follower && (message.kind === 'AppendEntries' || message.kind === 'InstallSnapshot'),
  );
  const heartbeat = sent.findLast(({ message }) => message.kind === 'AppendEntries');
  if (at === undefined || heartbeat === undefined) return undefined;
  const silentMs = Math.round(heartbeat.atMs - at.atMs);
  const hadStopped = at.atMs < taken.atMs - ELECTION_TIMEOUT_MAX_MS;
  if (hadStopped || silentMs < 2 * ELECTION_TIMEOUT_MAX_MS) return undefined;
  return {
    sentence: `${leader} has taken a snapshot (#${taken.event}). After this message to ${follower}, it has sent heartbeats only to the others for ${silentMs} ms`,
    at,
    advice:
      'Every follower gets a message each HEARTBEAT_MS, also while you wait for its reply, and also if its nextIndex is discarded: that reply may never come. Send the snapshot, or a heartbeat whose prevLogIndex is the end of the snapshot.',
  };
}
