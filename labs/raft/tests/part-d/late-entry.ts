// Steps of D52: an entry, and later a snapshot that ends with it, take long to reach a follower.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { carries, put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import type { RaftCluster } from '../raft-cluster.ts';

/** Longer than the leader needs to find out that it has to send a snapshot. */
export const LATE_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

const covered = put('x', 2);

export function delay(
  cluster: RaftCluster,
  message: 'AppendEntries' | 'InstallSnapshot',
  to: NodeId,
): void {
  cluster.inject({
    kind: 'rule',
    to,
    verdict: 'delay',
    byMs: LATE_MS,
    atMs: cluster.nowMs,
    message,
  });
}

/** Returns when the leader has sent the entry of a new command. */
export async function sendLateEntry(
  cluster: RaftCluster,
  leader: NodeId,
  follower: NodeId,
): Promise<void> {
  delay(cluster, 'AppendEntries', follower);
  propose(cluster, leader, covered);
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' && act.message.kind === 'AppendEntries' && carries(act.message, covered),
    { withinMs: LEADER_WITHIN_MS, what: `${leader} sends the entry of a new command` },
  );
}
