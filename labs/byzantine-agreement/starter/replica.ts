import { Node, type NodeId } from '@netsplit/simulator/node';
import { emptyService, type Group, groupOf, type PbftMessage } from '../given.ts';

/** Parts C and D: a replica of PBFT. '../given/pbft-messages.ts' has its messages. */
export class Replica extends Node<PbftMessage> {
  view = 0;
  service = emptyService();

  group(): Group {
    return groupOf([this.id, ...this.peers]);
  }

  override onMessage(from: NodeId, message: PbftMessage): void {
    // First check the signature and the signer.
    switch (message.kind) {
      case 'request':
        // Part C, step 1: the primary multicasts a pre-prepare.
        break;
      case 'pre-prepare':
        // Part C, step 2: a backup checks it, and multicasts a prepare.
        break;
      case 'prepare':
      case 'commit':
        // Part C, steps 3 to 5: keep the vote. Is the request prepared now? Is it committed?
        break;
      case 'checkpoint':
      case 'view-change':
      case 'new-view':
        // Part D.
        break;
      case 'reply':
        // Only a traitor sends this to a replica.
        break;
    }
  }

  override onTimer(): void {
    // Part D: the replica has waited too long, and asks for the next view.
  }

  multicast(message: PbftMessage): void {
    for (const other of groupOf(this.peers).replicas) this.send(other, message);
  }
}
