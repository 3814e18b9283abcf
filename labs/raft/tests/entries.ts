// Steps that wait until followers have received an entry.

import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../contract.ts';
import { propose } from './cluster-scenes.ts';
import { told, carries } from './commands.ts';
import type { RaftAct, RaftCluster } from './raft-cluster.ts';

/**
 * Time limit for an entry to reach connected followers. It leaves room for some refusals, with a heartbeat after each.
 */
const REPLICATION_WITHIN_MS = 1000;

/** Lets time pass until a new act satisfies `isWanted`. It checks each act only once. */
export async function runUntilSeen(
  cluster: RaftCluster,
  isWanted: (act: RaftAct) => boolean,
  options: Parameters<RaftCluster['runUntil']>[1],
): Promise<void> {
  let seen = cluster.acts.length;
  await cluster.runUntil(() => {
    while (seen < cluster.acts.length) {
      const act = cluster.acts[seen++];
      if (act !== undefined && isWanted(act)) return true;
    }
    return false;
  }, options);
}

/** Proposes a command to a leader, and lets time pass until these followers have received it. */
export async function replicate(
  cluster: RaftCluster,
  leader: NodeId,
  command: Command,
  followers: readonly NodeId[],
): Promise<void> {
  propose(cluster, leader, command);
  const left = new Set(followers);
  const what = `${leader} sends ${told(command)} to ${followers.join(', ')}`;
  await runUntilSeen(
    cluster,
    (act) => {
      if (followers.length === 0) return act.kind === 'requested' && act.node === leader;
      if (act.kind !== 'delivered' || act.message.kind !== 'AppendEntries') return false;
      if (carries(act.message, command)) left.delete(act.node);
      return left.size === 0;
    },
    { withinMs: REPLICATION_WITHIN_MS, what },
  );
}
