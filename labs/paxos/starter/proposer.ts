import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Chosen, Propose } from '../contract.ts';
import type { SynodMessage } from '../given.ts';

export class Proposer extends Node<SynodMessage, Propose, Chosen> {
  // The ballot that you are in, the acceptors that have promised it, and those that have accepted its proposal. Keep names, not numbers.

  override onStart(): void {
    // Step 6: which ballots has this proposer used already?
  }

  override onRequest(id: RequestId, request: Propose): void {
    // Step 1: choose a ballot that nobody else can use, and ask for promises:
    //   for (const acceptor of acceptorsOf(this.peers)) this.send(acceptor, { kind: 'Prepare', ballot });
  }

  override onMessage(from: NodeId, message: SynodMessage): void {
    if (message.kind === 'Promised') {
      // Step 3: is it for the present ballot? With a majority, send Accept. Which value may you propose?
    } else if (message.kind === 'Accepted') {
      // Step 4: with a majority, the value is chosen: this.respond(id, { kind: 'chosen', value });
    }
  }

  override onTimer(timer: TimerName): void {
    // Step 5: this ballot leads nowhere. Begin a higher one.
  }
}
