import type { NodeId } from '@netsplit/simulator';
import type { ByHand } from '../by-hand.ts';

/** Two round trips are enough for both phases of a ballot, or for a vote and the news that its value is chosen. */
export function twoTrips(hand: ByHand, caller: NodeId, ...callees: readonly NodeId[]): void {
  for (let trip = 0; trip < 2; trip++) hand.roundTrip(caller, ...callees);
}
