import type { NodeId } from '@netsplit/simulator';
import type { Command, Members } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import type { ByHand } from '../by-hand.ts';
import { FIVE } from './nodes.ts';

/** Only one copy of the request arrives. A leader may give each copy a slot, and scenes of part D have no round trips for that. */
export function askOnce(
  hand: ByHand,
  client: NodeId,
  replica: NodeId,
  command: Command | Members,
): void {
  hand.ask(client, command);
  hand.wake(client, FIVE.length * LEADER_TIMEOUT_MAX_MS);
  hand.deliverFirst(client, replica, 1);
}
