// Shared memory of the grader and its warden, because a blocked grader cannot receive messages: a few numbers
// that both read and write.

import type { Confinement } from '../confinement.ts';

/** Positions in the ledger. */
export const AT = {
  /** 0 while the process runs, 1 once it has ended. */
  ended: 0,
  /** The number of the exchange that the grader waits for; 0 while it waits for none. */
  busy: 1,
  /** The exit code as in a shell: 128 plus the signal; -1 if the process could not start. */
  code: 2,
  /** Why the warden killed it: see {@link KILLED}. */
  killed: 3,
  /** Processor time of the process, in milliseconds. */
  cpuMs: 4,
  /** 1 if the grader wants the process to end. */
  mustEnd: 5,
  /** 1 once the process has its descriptors. */
  started: 6,
} as const;

export const KILLED = { no: 0, time: 1, onRequest: 2, memory: 3 } as const;

export const LEDGER_BYTES = 64;

/** A process for the warden to start and watch. */
export interface Watch extends Confinement {
  readonly ledger: SharedArrayBuffer;
  /** Descriptors that the process inherits, from 3 on. */
  readonly fds: readonly number[];
  /** Its standard input and output. Default none. */
  readonly standard?: readonly [input: number, output: number];
  /** A limit that several processes share. `usedKiB` holds the sum of their memory as one 32-bit integer. */
  readonly memory?: { readonly usedKiB: SharedArrayBuffer; readonly mostKiB: number };
  readonly eventCpuMs: number;
  readonly eventWallMs: number;
}
