// Scenes stop a server's clock to keep it from standing for election. A server that syncs on a timer, once for several
// messages, would then never answer.

import { type Cluster, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';

/** The handout lets a sync wait for so long. */
const SYNC_WITHIN_MS = 10;

/**
 * Forbids nothing. It moves the stopped clock of a server forward when the server has writes to sync. That begins once the code has
 * shown that it syncs late: a handler wrote, and neither synced nor sent anything.
 */
export const stoppedClocksLetServersSync = invariant<Raft>(
  'a server whose clock stands still can sync',
  (_report, cluster) => {
    const stopped = new Set<NodeId>();
    const unsynced = new Set<NodeId>();
    const moved = new Set<NodeId>();
    let silentWrite: number | undefined;
    let syncsLate = false;
    return (act) => {
      const { kind, node, event } = act;
      syncsLate ||= silentWrite !== undefined && event > silentWrite;
      if (kind === 'wrote' && !unsynced.has(node)) silentWrite = event;
      if (kind === 'wrote') unsynced.add(node);
      if (kind === 'sent' || kind === 'synced' || kind === 'crashed') silentWrite = undefined;
      if (kind === 'synced' || kind === 'crashed') {
        unsynced.delete(node);
        moved.delete(node);
      }
      if (kind === 'fault-began' || kind === 'fault-ended') {
        const isStop = act.fault.kind === 'clock' && act.fault.frozen === true;
        if (isStop && kind === 'fault-began') stopped.add(node);
        else if (isStop || act.fault.kind === 'resume') stopped.delete(node);
      }
      if (!syncsLate) return;
      for (const server of stopped) {
        if (!unsynced.has(server) || moved.has(server)) continue;
        moved.add(server);
        moveClock(cluster, server);
      }
    };
  },
);

function moveClock(cluster: Cluster<Raft>, server: NodeId): void {
  const atMs = cluster.nowMs;
  // The election timer may fire, too.
  cluster.inject({
    kind: 'rule',
    atMs,
    forMs: 1,
    from: server,
    message: 'RequestVote',
    verdict: 'drop',
  });
  cluster.inject({ kind: 'clock', atMs, node: server, jumpMs: SYNC_WITHIN_MS });
}
