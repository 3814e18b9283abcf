import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Append, Appended } from '../contract.ts';
import type { PbftMessage } from '../given.ts';

/** Part C: a client of the replicas. `groupOf(this.peers)` gives their names and f. */
export class Client extends Node<PbftMessage, Append, Appended> {
  override onRequest(id: RequestId, append: Append): void {
    // Queue the request. When its turn comes, sign it with the next timestamp and send it to the primary.
  }

  override onTimer(): void {
    // There is no answer after RETRY_MS: send the same request to all replicas.
  }

  override onMessage(from: NodeId, message: PbftMessage): void {
    // Collect the replies to the present request, and respond when enough of them agree.
  }
}
