import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Command, Outputs } from '../contract.ts';
import { sign, signedDepth, type SignedOrder } from '../given.ts';

/** Part B: algorithm SM(m). */
export class SigningGeneral extends Node<SignedOrder, Command, never, Outputs> {
  m(): number {
    return signedDepth(this.peers.length + 1);
  }

  override onStart(): void {
    // Step 3: a lieutenant sets a timer for the end of round m + 1.
  }

  override onRequest(id: RequestId, { order }: Command): void {
    this.broadcast(sign({ kind: 'written', order }));
  }

  override onMessage(from: NodeId, message: SignedOrder): void {
    // Step 1: unwrap the message layer by layer, and check each with verify().
    // Step 2: if its order is new, keep the order, countersign the message and pass it on.
  }

  override onTimer(): void {
    // Step 3: choose from the orders that you have kept, and output 'obeys'.
  }
}
