import type { Assign } from '../contract.ts';
import { type Call, type DataType, perform, type Result, type Writer } from '../given.ts';

/** Replace `unknown` by your state: a value, and its place in the order of all writes. */
type LastWrite = unknown;

class LwwRegister implements DataType<LastWrite, Assign, string | null> {
  empty(): LastWrite {
    throw new Error('Part A, step 3: return a state that loses against every write');
  }

  update(state: LastWrite, update: Assign, writer: Writer): LastWrite {
    throw new Error('Part A, step 3: return a write that wins over the present state');
  }

  merge(one: LastWrite, other: LastWrite): LastWrite {
    throw new Error('Part A, step 3: return the later write');
  }

  value(state: LastWrite): string | null {
    throw new Error('Part A, step 3: return the written value, or null');
  }
}

export const lwwRegister = (call: Call<Assign>): Result => perform(new LwwRegister(), call);

/** Replace `unknown` by your state: the writes that no other write has seen. */
type Writes = unknown;

class MvRegister implements DataType<Writes, Assign, string[]> {
  empty(): Writes {
    throw new Error('Part A, step 4: return a state without writes');
  }

  update(state: Writes, update: Assign, writer: Writer): Writes {
    throw new Error('Part A, step 4: replace all writes of the state by a new one');
  }

  merge(one: Writes, other: Writes): Writes {
    throw new Error('Part A, step 4: keep the writes that the other side has not replaced');
  }

  value(state: Writes): string[] {
    throw new Error('Part A, step 4: return each written value once');
  }
}

export const mvRegister = (call: Call<Assign>): Result => perform(new MvRegister(), call);
