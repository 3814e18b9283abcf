import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Outputs, Request, Response } from '../contract.ts';

// Part D. There is no view service and no master here, and the servers do not talk to each other.

/** From a client to a server. The other messages are yours. */
interface Ask {
  readonly kind: 'ask';
  readonly key: string;
}

type Message = Ask;

/** Keeps values, and tells them to clients. */
export class RegisterServer extends Node<Message, never, never, Outputs> {
  override onMessage(from: NodeId, message: Message): void {
    // Step 1: reply with the value of the key, and the write that it is from.
    // Step 2: keep a value, unless it is older than the present one. Say that it is done in both cases.
  }
}

/** Reads and writes at a majority of the servers. */
export class RegisterClient extends Node<Message, Request, Response> {
  override onRequest(id: RequestId, request: Request): void {
    // Step 1: ask all servers for the value of the key:
    //   for (const server of this.peers.filter((node) => node.startsWith('s'))) …
    // and set a timer: a question or its answer may be lost.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 2: a majority has answered the first question: ask all servers to keep the value. Which one, and with which number?
    // Step 3: a majority has it: this.respond(id, { kind: 'done', result });
  }

  override onTimer(timer: TimerName): void {
    // Step 1: ask again those that have not answered.
  }
}
