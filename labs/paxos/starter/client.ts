import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Command, Done } from '../contract.ts';
import type { Message } from './log-messages.ts';

export class Client extends Node<Message, Command, Done> {
  override onRequest(id: RequestId, command: Command): void {
    // Step 3: give the command a number, and send it to a replica: one of replicasOf(this.peers).
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 3: it took effect: this.respond(id, { kind: 'done', result });
  }

  override onTimer(timer: TimerName): void {
    // Step 4: no answer. Send the same command, with the same number, to another replica.
  }
}
