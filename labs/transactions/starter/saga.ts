import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Ended, Outputs, Saga } from '../contract.ts';

/** Add the compensation and the replies. */
type Message = { readonly kind: 'perform'; readonly saga: string; readonly isPossible: boolean };

export class SagaCoordinator extends Node<Message, Saga, Ended> {
  override onStart(): void {
    // Part E, step 4: go on with the sagas of the journal.
  }

  override onRequest(saga: RequestId, request: Saga): void {
    // Step 1: ask the first service, and the next one when it has replied.
    // Steps 2 and 3: turn back after a refusal, or after PATIENCE_MS without a reply.
  }
}

export class SagaService extends Node<Message, never, never, Outputs> {
  override onMessage(from: NodeId, message: Message): void {
    // Keep the state of each step on disk. Output 'performed' and 'compensated' at most once each.
  }
}
