// Part D: the steps of its scenes by hand.

import type { NodeId } from '@netsplit/simulator';
import type { Command, Members } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, ROUND_TRIP_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import type { LogCluster } from '../log-cluster.ts';
import { FIVE } from './nodes.ts';

export class MembersByHand extends ByHand {
  readonly #cluster: LogCluster;

  constructor(cluster: LogCluster) {
    super(cluster);
    this.#cluster = cluster;
  }

  /** Only one copy of the request arrives. A leader may give each copy a slot, and the scenes have no round trips for that. */
  askOnce(client: NodeId, replica: NodeId, command: Command | Members): void {
    this.ask(client, command);
    this.wake(client, FIVE.length * LEADER_TIMEOUT_MAX_MS);
    const before = this.#cluster.acts.length;
    this.deliverFirst(client, replica, 1);
    // A leader may collect commands before it sends them. Without its timers, the scene would end here.
    const isSilent = this.#cluster.acts.slice(before).every(({ kind }) => kind !== 'sent');
    if (isSilent) this.wake(replica, ROUND_TRIP_MS);
  }
}
