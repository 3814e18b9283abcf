// Steps that leave a follower behind the leader's snapshot, and delay that snapshot.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../given.ts';
import { noSnapshot } from './causes/snapshot-causes.ts';
import { agreeOn } from './cluster-scenes.ts';
import { append } from './commands.ts';
import { discardEntries } from './discarded-entries.ts';
import { nextSent } from './next-message.ts';
import { except, type RaftCluster } from './raft-cluster.ts';

/** Long enough for the leader to send the snapshot again, and for another command. */
const SNAPSHOT_TAKES_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

/** A follower is down for one command, and restarts when the others have it only in their snapshots. */
export async function leaveBehind(
  cluster: RaftCluster,
): Promise<{ leader: NodeId; behind: NodeId }> {
  const [behind = ''] = except(cluster, await agreeOn(cluster, append('x', 'a')));
  const rest = except(cluster, behind);
  cluster.crash(behind);
  const leader = await agreeOn(cluster, append('x', 'b'), { by: rest });
  await discardEntries(cluster, rest);
  cluster.restart(behind);
  return { leader, behind };
}

/** Delays the leader's next snapshot, and lets time pass until it is sent. Returns the earliest time of its arrival. */
export async function delaySnapshot(
  cluster: RaftCluster,
  leader: NodeId,
  behind: NodeId,
): Promise<number> {
  const slow = { message: 'InstallSnapshot', nth: 1, verdict: 'delay' } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: SNAPSHOT_TAKES_MS });
  await nextSent(
    cluster,
    leader,
    'InstallSnapshot',
    `${leader} sends its snapshot to the follower that lacks an entry of it`,
    () => noSnapshot(cluster, leader, behind),
  );
  return cluster.nowMs + SNAPSHOT_TAKES_MS;
}
