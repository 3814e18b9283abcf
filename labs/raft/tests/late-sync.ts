// Allows for servers that sync on a timer, once for several messages. Their messages leave late. And scenes stop a
// server's clock to keep it from standing for election: such a server would then never answer.

import { type Act, type Cluster, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';

/** The handout lets a sync wait for so long. */
export const SYNC_WITHIN_MS = 10;

/** Finds the events in which a server syncs what it wrote in an earlier event. */
export class LateSyncs {
  readonly #firstWrites = new Map<NodeId, number>();
  #last: { readonly event: number; readonly write: number } | undefined;

  see({ kind, node, event }: Act<Raft>): void {
    const write = this.#firstWrites.get(node);
    if (kind === 'wrote' && write === undefined) this.#firstWrites.set(node, event);
    if (kind === 'synced' && write !== undefined && write < event) this.#last = { event, write };
    if (kind === 'synced' || kind === 'crashed') this.#firstWrites.delete(node);
  }

  /** True once any server has synced late. */
  get hasSeenOne(): boolean {
    return this.#last !== undefined;
  }

  /** The earliest event in which a server may have decided on a message that it sends in the present event. */
  decidedFrom(present: number): number {
    return this.#last?.event === present ? this.#last.write : present;
  }
}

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
