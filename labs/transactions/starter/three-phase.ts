import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Commit, Ended, Outputs, Work } from '../contract.ts';

// No message is lost here and no node restarts, so you need neither retries nor a journal.

type Message = { readonly kind: 'prepare'; readonly transaction: string };

export class ThreePhaseCoordinator extends Node<Message, Commit, Ended> {
  override onRequest(id: RequestId, request: Commit): void {
    // Part B, step 3: collect the votes, announce that all are yes, and only then commit.
  }
}

export class ThreePhaseParticipant extends Node<Message, Work, never, Outputs> {
  override onMessage(from: NodeId, message: Message): void {
    // Step 3: a yes makes this participant uncertain, and the announcement makes it committable.
  }

  override onTimer(name: string): void {
    // Step 4: the coordinator is silent. One participant at a time takes its place.
  }
}
