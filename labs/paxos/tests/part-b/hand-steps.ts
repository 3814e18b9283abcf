// Steps that several scenes by hand of part B share.

import type { NodeId } from '@netsplit/simulator';
import { ROUND_TRIP_MS } from '../../given.ts';
import type { ByHand } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { ALONE_MS } from '../steering.ts';

export function lead(hand: ByHand, candidate: NodeId, ...voters: readonly NodeId[]): void {
  hand.wake(candidate, ALONE_MS);
  hand.roundTrip(candidate, ...voters);
}

/** The leader gets a command and sends it. No other replica has it yet. */
export function propose(hand: ByHand, client: NodeId, leader: NodeId, value: string): void {
  hand.askThrough(client, leader, append('x', value));
  // A leader may collect commands before it sends them.
  hand.wake(leader, ROUND_TRIP_MS);
}
