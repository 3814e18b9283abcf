import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Commit, Ended, Outputs, Work } from '../contract.ts';

// '../given.ts' has COORDINATOR, participantsOf(this.peers), RETRY_MS and PATIENCE_MS.
// Run `npx netsplit test transactions A` after each step, and read the first failure.

/** Add the votes and the decisions. */
type Message = { readonly kind: 'prepare'; readonly transaction: string };

export class Coordinator extends Node<Message, Commit, Ended> {
  override onRequest(id: RequestId, request: Commit): void {
    // Part A, step 1: ask all participants to prepare.
    // Step 3: the journal may have a decision for this transaction already.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 1: collect the votes, decide, answer the request, and tell the participants.
  }

  override onTimer(name: string): void {
    // Step 2: ask again for missing votes, and abort after PATIENCE_MS.
  }
}

export class Participant extends Node<Message, Work, never, Outputs> {
  override onStart(): void {
    // Step 3: read the journal from this.disk, and repeat the outputs for its records.
  }

  override onRequest(id: RequestId, work: Work): void {
    // Step 1: remember the change. This request needs no answer.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 1: output 'prepared' and vote. Output 'decided' when the decision comes.
    // Part B, step 1: help another participant that asks for the outcome.
  }

  override onTimer(name: string): void {
    // Step 2: before its vote, a participant may abort. After a yes, it can only ask.
  }
}
