import { Node, type NodeId } from '@netsplit/simulator/node';
import type { SynodMessage } from '../given.ts';

// Part A. Run `npx netsplit test paxos A` after each step and read its report.

export class Acceptor extends Node<SynodMessage> {
  // What does an acceptor have to remember, to keep its promises and to answer Prepare?

  override onStart(): void {
    // Step 6: it may have been up before. Load its promise and its accepted proposal: load(this.disk, …)
  }

  override onMessage(from: NodeId, message: SynodMessage): void {
    if (message.kind === 'Prepare') {
      // Step 2: promise this ballot, unless you have promised a higher one:
      //   this.send(from, { kind: 'Promised', ballot: message.ballot, accepted });
    } else if (message.kind === 'Accept') {
      // Step 4: accept it, unless you have promised a higher ballot. Then say so with Accepted.
    }
  }
}
