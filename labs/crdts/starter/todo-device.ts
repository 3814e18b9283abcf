import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Listed, Outputs, TodoRequest } from '../contract.ts';

/** The messages are yours to design. */
type Message = unknown;

/** The labels are yours to design, too. */
type Label = unknown;

/** Part F, steps 2 to 4. '../given.ts' has PRIMARY. */
export class TodoDevice extends Node<Message, TodoRequest<Label>, Listed<Label>, Outputs> {
  override onStart(): void {
    // Load the log, output `lists`, and set a timer.
  }

  override onRequest(id: RequestId, request: TodoRequest<Label>): void {
    // Append an update as a tentative write with this id. Save, output the log, and answer.
  }

  override onTimer(): void {
    // Exchange writes and commits with all peers.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Take the new writes and commits, order the log, save, and output it.
  }
}
