import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Command, Outputs } from '../contract.ts';
import { COMMANDER, type Oral, oralDepth, ROUND_MS } from '../given.ts';

// Run `npx netsplit test byzantine-agreement A` after each step, and read what it says.

/** Part A: algorithm OM(m). The commander and the lieutenants all run this class. */
export class OralGeneral extends Node<Oral, Command, never, Outputs> {
  m(): number {
    return oralDepth(this.peers.length + 1);
  }

  override onStart(): void {
    if (this.id !== COMMANDER) this.setTimer('round', ROUND_MS);
  }

  override onRequest(id: RequestId, command: Command): void {
    // Step 1: the commander sends its order to every lieutenant.
  }

  override onMessage(from: NodeId, message: Oral): void {
    // Step 2: keep the order under its path, unless the message is late or names another sender.
  }

  override onTimer(): void {
    // Step 3: a round is over. Pass its orders on, and set the timer again.
    // Step 4: after round m + 1, work out the majorities and output 'obeys'.
  }
}
