import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Outputs } from '../contract.ts';
import type { DataType, Done } from '../given.ts';

/** The messages are yours to design. */
type Message = unknown;

/** Part A, step 5: a node that replicates any data type. Part B uses it again. */
export abstract class StateReplica<State, Update> extends Node<Message, Update, Done, Outputs> {
  /** The data type of this replica. */
  abstract type(): DataType<State, Update, number | readonly string[]>;

  override onStart(): void {
    // Load the state, call this.output('shows', { value }), and set a timer for GOSSIP_MS.
  }

  override onRequest(id: RequestId, request: Update): void {
    // Update, save, show, and call this.respond(id, { kind: 'done' }).
  }

  override onTimer(): void {
    // Tell the peers, and set the timer again.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Merge, and show the value.
  }
}
