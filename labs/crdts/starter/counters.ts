import type { Count } from '../contract.ts';
import { type Call, type DataType, perform, type Result, type Writer } from '../given.ts';
import { StateReplica } from './state-replica.ts';

/** A number for each replica. */
type Counts = Record<string, number>;

class GCounter implements DataType<Counts, Count, number> {
  empty(): Counts {
    throw new Error('Part A, step 1: return the state of a counter that has no increments');
  }

  update(state: Counts, update: Count, writer: Writer): Counts {
    throw new Error('Part A, step 1: add update.by to the number of writer.replica');
  }

  merge(one: Counts, other: Counts): Counts {
    throw new Error('Part A, step 1: combine the two numbers of each replica');
  }

  value(state: Counts): number {
    throw new Error('Part A, step 1: compute the count from the numbers');
  }
}

export const gCounter = (call: Call<Count>): Result => perform(new GCounter(), call);

/** Replace `unknown` by your state: each of its numbers may only grow. */
type PnState = unknown;

class PnCounter implements DataType<PnState, Count, number> {
  empty(): PnState {
    throw new Error(
      'Part A, step 2: design a state of two grow-only counters, and return the empty one',
    );
  }

  update(state: PnState, update: Count, writer: Writer): PnState {
    throw new Error('Part A, step 2: count update.by, which may be negative');
  }

  merge(one: PnState, other: PnState): PnState {
    throw new Error('Part A, step 2: merge both counters');
  }

  value(state: PnState): number {
    throw new Error('Part A, step 2: compute the count');
  }
}

export const pnCounter = (call: Call<Count>): Result => perform(new PnCounter(), call);

export class CounterReplica extends StateReplica<PnState, Count> {
  override type(): PnCounter {
    return new PnCounter();
  }
}
