import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Command, Done, Outputs } from '../contract.ts';
import { HEARTBEAT_MS } from '../given.ts';

/** The messages of part E are yours to design. This one is a beginning. */
type Message = { readonly kind: 'accept'; readonly slot: number; readonly command: Command };

/** Part E: the replicas own the slots in turn, and each takes requests itself. */
export class RotatingReplica extends Node<Message, Command, Done, Outputs> {
  override onStart(): void {
    // Step 1: find your first slot: ownerOf(slot, replicasOf([this.id, ...this.peers])) === this.id.
    // Step 6: load your saved promises, votes and next unused slot.
    this.setTimer('heartbeat', HEARTBEAT_MS);
  }

  override onRequest(id: RequestId, command: Command): void {
    // Step 1: ask all replicas to accept the command for your next slot. Answer when you apply it.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 1: accept, count, learn and apply, as in part B.
    // Step 2: another replica uses a slot. Skip your unused slots before it.
  }

  override onTimer(timer: TimerName): void {
    if (timer === 'heartbeat') {
      // Step 5: repeat open questions, tell the others how far you are, and set this timer again.
    }
    // Step 3: the log stands still. Revoke the open slots, with both phases of part A.
  }
}
