// Steps that stop clocks, so that a chosen server stands for election.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../given.ts';
import { runUntilSeen } from './entries.ts';
import type { RaftCluster } from './raft-cluster.ts';

/** Until it resumes, this server's timers do not fire. */
export function stopClock(cluster: RaftCluster, node: NodeId): void {
  cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node, frozen: true });
}

/**
 * Heals a network in which all links are cut. A cut takes a message only when it arrives, so all clocks stand still until
 * no message is under way.
 */
export async function healWhenQuiet(cluster: RaftCluster): Promise<void> {
  for (const node of cluster.nodes) stopClock(cluster, node);
  await cluster.runFor(10);
  for (const node of cluster.nodes) cluster.resume(node);
  cluster.heal();
}

/**
 * Lets time pass until a server begins an election. A pre-vote does not count.
 *
 * @param stopped the voters whose clocks stand still. A server may refuse votes for a while after its start, and with
 * a stopped clock it would do so for ever. So if a pre-vote fails, these clocks run for an election timeout, and all
 * messages are lost meanwhile.
 */
export async function untilItStands(
  cluster: RaftCluster,
  server: NodeId,
  stopped: readonly NodeId[] = [],
): Promise<void> {
  const preVotes = new Set<number>();
  const isRefused = (): boolean => stopped.length > 0 && preVotes.size > 1;
  await runUntilSeen(
    cluster,
    (act) => {
      if (act.kind !== 'sent' || act.node !== server || act.message.kind !== 'RequestVote')
        return false;
      if (!act.message.preVote) return true;
      preVotes.add(act.event);
      return isRefused();
    },
    { withinMs: 3000, what: `${server}, which hears of no leader, asks for votes` },
  );
  if (!isRefused()) return;
  const forMs = ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, verdict: 'drop', forMs });
  for (const node of stopped) cluster.resume(node);
  await cluster.runFor(forMs - 1);
  for (const node of stopped) stopClock(cluster, node);
  await untilItStands(cluster, server);
}
