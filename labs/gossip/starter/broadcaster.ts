import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { BroadcastOutputs, BroadcastRequest, BroadcastResponse } from '../contract.ts';

/** Part C: the messages between nodes. You design them: the paper has four kinds. */
export type TreeMessage = { readonly kind: 'gossip' };

/** Part C: a node that sends texts along a tree, and repairs the tree with the other links. */
export class Broadcaster extends Node<
  TreeMessage,
  BroadcastRequest,
  BroadcastResponse,
  BroadcastOutputs
> {
  // Step 1: the texts that are here: texts = noTexts(). Each has a source and a number: a source that no
  // other node and no earlier life of this one has (step 5).
  // Step 2: which links are of the tree. Begin with an empty Set: a field cannot read this.id or this.peers.

  override onStart(): void {
    // Step 2: at first all links are of the tree: new Set(neighboursOf(this.id, this.peers)).
    // Set a timer, to tell the neighbours from time to time which texts are here.
  }

  override onRequest(id: RequestId, request: BroadcastRequest): void {
    // Step 1: a text to broadcast: keep it, this.output('delivered', { text }), send it to your neighbours, and
    //   this.respond(id, { kind: 'accepted' });
    // a read: this.respond(id, { kind: 'texts', texts });
  }

  override onMessage(from: NodeId, message: TreeMessage): void {
    // Step 1: a text. If keep(…) says that it is new, deliver it and pass it on; not to where it came from.
    // Step 2: if it is not: this link brings nothing. Say so to its sender, and both leave it out of the tree.
    // Step 3: a digest announces texts. Is one missing here? It may be on its way: wait for a while.
    // Step 3: a neighbour asks for texts that it lacks: send them, and put the link back into the tree.
  }

  override onTimer(timer: TimerName): void {
    // Step 2: send digestOf(this.texts) along the links that are not of the tree.
    // Step 3: a missing text did not come: ask the neighbour that announced it; after a while, the next.
    // Step 4: one neighbour in turn hears from you even without news.
  }
}

/** Part C, at the end: a node that lets texts wait for each other, so that many go in one message. */
export class ThriftyBroadcaster extends Broadcaster {
  // Step 7: instead of sending a text at once, add it to a batch. When a timer fires, send the batch.
}
