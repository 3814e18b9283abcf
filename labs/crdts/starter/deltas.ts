import { Node, type NodeId, type RequestId } from '@netsplit/simulator/node';
import type { Outputs, SetUpdate } from '../contract.ts';
import {
  type Call,
  type DeltaType,
  type Done,
  perform,
  type Result,
  type Writer,
} from '../given.ts';

/** Replace `unknown` by your state: the set of part B, with a context that may have gaps. */
type DeltaState = unknown;

class DeltaSet implements DeltaType<DeltaState, SetUpdate, string[]> {
  empty(): DeltaState {
    throw new Error('Part C, step 1: return a state without elements and with an empty context');
  }

  delta(state: DeltaState, update: SetUpdate, writer: Writer): DeltaState {
    throw new Error('Part C, step 1: return a state that has only this update');
  }

  merge(one: DeltaState, other: DeltaState): DeltaState {
    throw new Error('Part C, step 1: merge as in part B, and close the gaps of the context');
  }

  value(state: DeltaState): string[] {
    throw new Error('Part C, step 1: return each element once');
  }
}

export const deltaSet = (call: Call<SetUpdate>): Result => perform(new DeltaSet(), call);

/** The messages are yours to design. */
type Message = unknown;

/** Part C, steps 2 to 4. */
export class DeltaReplica extends Node<Message, SetUpdate, Done, Outputs> {
  /** The data type of this replica. */
  type(): DeltaSet {
    return new DeltaSet();
  }

  override onStart(): void {
    // Load, show, and set a timer.
  }

  override onRequest(id: RequestId, request: SetUpdate): void {
    // Make a delta, merge it, and keep it for the peers. Then save, show and answer.
  }

  override onTimer(): void {
    // Send each peer the deltas that it has not acknowledged.
  }

  override onMessage(from: NodeId, message: Message): void {
    // Handle a delta or an acknowledgement.
  }
}
