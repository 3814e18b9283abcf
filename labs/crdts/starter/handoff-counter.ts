import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Count, Outputs, Retire } from '../contract.ts';
import type { Done } from '../given.ts';

/** The messages are yours to design. */
type Message = unknown;

/** Part D. One class serves all tiers: `tierOf(this.id)` of '../given.ts' tells which. */
export class HandoffCounter extends Node<Message, Count | Retire, Done, Outputs> {
  override onStart(): void {
    // Load the state of the handout, show its value, and set a timer.
  }

  override onRequest(id: RequestId, request: Count | Retire): void {
    // Count at once. Keep the other request until this phone has handed everything off.
  }

  override onTimer(): void {
    // Send the state to the next lower tier. Hubs and gateways also send it to their own tier.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Go through the steps of the merge, save, show, and reply to a higher tier.
  }
}
