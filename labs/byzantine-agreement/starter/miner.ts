import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { FindPayment, Mine, Mined, Outputs, Receipt } from '../contract.ts';
import { ANNOUNCE_MS, GENESIS, type MinerMessage } from '../given.ts';

/** Part E: a miner. '../given/blocks.ts' has blocks, solve() and hasProof(). */
export class Miner extends Node<MinerMessage, Mine | FindPayment, Mined | Receipt, Outputs> {
  tip = GENESIS;

  override onStart(): void {
    this.setTimer('announce', ANNOUNCE_MS);
  }

  override onRequest(id: RequestId, request: Mine | FindPayment): void {
    // Step 1: make a block on the tip, adopt it, broadcast it and respond.
    // Step 5: look for a payment in the chain that ends in the tip.
  }

  override onMessage(from: NodeId, message: MinerMessage): void {
    // Steps 2 and 3: check a block and keep it. Has its chain more work than yours?
    // Step 4: ask for missing ancestors, and answer such questions.
  }

  override onTimer(): void {
    // Step 4: broadcast the tip, and set the timer again.
  }
}
