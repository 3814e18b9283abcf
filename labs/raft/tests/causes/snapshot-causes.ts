// Explains why a follower did not get the snapshot that it needs. These functions run only after a test has failed, so
// they change its report and never its verdict.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { Chronicle } from '../chronicle.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { stateLosses } from './evidence.ts';
import { stuckFollower } from './stall-causes.ts';

type Cause = StallCause<Raft> | undefined;

/** The reason why a leader that has answered `take-snapshot` sends no snapshot to a follower that lacks its last entry. */
export function noSnapshot(cluster: RaftCluster, leader: NodeId, follower: NodeId): Cause {
  return (
    keptEntries(cluster, leader, follower) ??
    needlessElection(cluster, leader) ??
    stuckFollower(cluster, [follower])
  );
}

/** A leader whose log still has applied entries after `take-snapshot`. */
export function keptEntries(cluster: RaftCluster, leader: NodeId, follower: NodeId): Cause {
  const answer = cluster
    .responses(({ node, response }) => node === leader && response.kind === 'snapshot-taken')
    .at(-1);
  if (answer?.response.kind !== 'snapshot-taken') return undefined;
  const { index } = answer.response;
  const taken = `${leader} answered take-snapshot with index ${index} (#${answer.event})`;
  const applied = cluster
    .outputs('applied')
    .findLast(({ node, atMs }) => node === leader && atMs <= answer.atMs);
  if (applied !== undefined && applied.event <= answer.event && applied.data.index > index) {
    return {
      sentence: `${taken}, and it had applied index ${applied.data.index} (#${applied.event})`,
      at: answer,
      advice: 'A snapshot holds the store as it is at lastApplied, so its index is lastApplied.',
    };
  }
  const [sent] = cluster.sent(
    ({ node, to, event, message }) =>
      node === leader &&
      to === follower &&
      event > answer.event &&
      message.kind === 'AppendEntries' &&
      message.entries.length > 0 &&
      message.prevLogIndex < index,
  );
  if (sent === undefined) return undefined;
  const { crash } = stateLosses(cluster, leader, answer.event, sent.event);
  if (crash !== undefined) {
    return {
      sentence: `${taken}, crashed (#${crash.event}), and later sent ${follower} an entry that this snapshot covers (#${sent.event})`,
      at: sent,
      advice:
        'Sync the snapshot before you answer take-snapshot, and read it in onStart. The log then begins after the snapshot, also after a restart.',
    };
  }
  return {
    sentence: `${taken}, and later sent ${follower} an entry that this snapshot covers (#${sent.event})`,
    at: sent,
    advice:
      'On take-snapshot, discard every entry that the snapshot covers. You may keep some of them only when you take a snapshot by yourself. If nextIndex names a discarded entry, send InstallSnapshot.',
  };
}

/** An election after that of a leader which the scene never cuts off from its majority. */
export function needlessElection(cluster: RaftCluster, leader: NodeId): Cause {
  const { reigns } = Chronicle.of(cluster);
  const asked = cluster.acts.findLast(
    (act) => act.kind === 'requested' && act.node === leader && act.request.kind === 'propose',
  );
  const next = reigns.find(({ election }) => election.event > (asked?.event ?? Infinity));
  if (next === undefined) return undefined;
  return {
    sentence: `${leader} led, and could reach a majority all the time. Yet there was another election, which ${next.leader} won (#${next.election.event})`,
    at: next.election,
    advice:
      'A leader sends AppendEntries to every follower each HEARTBEAT_MS, and a follower sets its election timer anew for each of them. Make the tests of part A pass first.',
  };
}
