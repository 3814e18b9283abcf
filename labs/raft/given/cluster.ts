// The members of the cluster, the size of a majority, and the timeouts of all servers.

import type { NodeId } from '@netsplit/simulator/node';

/**
 * The first configuration of a cluster: every server except the newcomers, in the order of their names. A node's
 * `peers` also include the newcomers `n1`, `n2` … and the clients `c1`, `c2` ….
 *
 * @param nodes all nodes of the cluster: a node's own id, and its peers
 */
export function firstMembers(nodes: readonly NodeId[]): NodeId[] {
  return nodes
    .filter((node) => node.startsWith('s'))
    .sort((one, other) => Number(one.slice(1)) - Number(other.slice(1)));
}

/** The size of a majority: 2 of 3 servers, 3 of 4, 3 of 5. */
export function majority(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/**
 * An election timeout is a random time between these two, drawn again each time (§5.2). The range is the paper's. In a
 * healthy network, a message and its reply usually take at most 20 ms together.
 */
export const ELECTION_TIMEOUT_MIN_MS = 150;
export const ELECTION_TIMEOUT_MAX_MS = 300;

/** The time between two heartbeats of a leader. It has to be well below the election timeout (§5.6). */
export const HEARTBEAT_MS = 50;

/** Part D. A server takes a snapshot by itself when it has applied this many entries since its last one. */
export const SNAPSHOT_AFTER_ENTRIES = 100;

/**
 * Part F2. The largest error in the rate of a clock, in parts per million: in one second, a clock advances by 0.9 to
 * 1.1 seconds. Clocks of real machines are about a thousand times better. The bound is this large so that a mistake
 * shows.
 */
export const CLOCK_DRIFT_PPM = 100_000;
