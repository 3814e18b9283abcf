import { Node, type NodeId, type RequestId, type TimerName } from '@netsplit/simulator/node';
import type { Outputs, Request, Response } from '../contract.ts';

// Part C. '../given.ts' has names and times: MASTER, PING_EVERY_MS, DEAD_AFTER_MS.

interface Chain {
  /** 0 before the first chain. */
  readonly number: number;
  /** From head to tail. C9 to C11 need to know more of each server than its name. */
  readonly servers: readonly NodeId[];
}

/** From the master to everybody. The other messages are yours. */
interface CurrentChain {
  readonly kind: 'chain';
  readonly chain: Chain;
}

type Message = CurrentChain;

/** Decides which servers are in the chain, as the view service of part A decides which one is primary. */
export class ChainMaster extends Node<Message, never, never, Outputs> {
  chain: Chain = { number: 0, servers: [] };

  override onMessage(from: NodeId, message: Message): void {
    // Step 1: the first server that pings is the first chain. Each later one gets its place behind the tail. Tell the world:
    //   this.output('chain', { number, servers });
    // and everybody in the cluster:
    //   for (const node of this.peers) this.send(node, { kind: 'chain', chain: this.chain });
  }

  override onTimer(timer: TimerName): void {
    // Step 3: a server that was silent for DEAD_AFTER_MS has no place in the next chain.
  }
}

/** A member of the chain: head, tail, both, or between them. */
export class ChainServer extends Node<Message, never, never, Outputs> {
  chain: Chain = { number: 0, servers: [] };

  override onStart(): void {
    // Step 1: ping the master, and set a timer for the next ping.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Step 1: remember the chain, if it is newer than the one that this server knows.
    // Step 2: as head, number a write, apply it, and pass it on. As tail, answer the client.
    // Step 4: a server with a new neighbour sends it the writes that may be missing there.
    // Step 5: a server that is new in the chain asks for the whole state first.
  }

  override onTimer(timer: TimerName): void {
    // Step 1: ping again. Step 3: repeat the messages that may have been lost.
  }
}

/** Has writes done by the head, and reads by the tail. */
export class ChainClient extends Node<Message, Request, Response> {
  override onRequest(id: RequestId, request: Request): void {
    // Step 2: send the command to the head or the tail. When the answer comes:
    //   this.respond(id, { kind: 'done', result });
  }
}
