import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { warnOnce } from '@netsplit/simulator/parts';
import type { FaultSetName } from '../property/arbitrary/fault-set.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';

/** A search for a seed with which a test fails. Plain data: each thread gets it. */
export interface SeedSearch {
  /** The program's file, which each thread evaluates. */
  readonly program: string;
  /** The number of earlier calls of `runTestProgram` in the program. */
  readonly call: number;
  /** The test's place in the list of that call. */
  readonly test: number;
  readonly firstSeed: number;
  readonly seeds: number;
  readonly runs: number;
  readonly faultSet?: FaultSetName;
  readonly maxEvents?: number;
}

/** The `workerData` of a thread. */
export interface SeedThread {
  readonly search: SeedSearch;
  /** The number of seeds begun, and the index of the first that failed. */
  readonly shared: Int32Array;
}

const BEGUN = 0;
const FAILED = 1;

/**
 * Searches for the first seed with which a test fails, in threads that evaluate the program again.
 *
 * @returns that seed; undefined if there is none
 */
export async function searchSeeds(search: SeedSearch, jobs: number): Promise<number | undefined> {
  const shared = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  shared[FAILED] = search.seeds;
  const workerData = { netsplit: { search, shared } satisfies SeedThread };
  // Drop the threads' standard output: the main thread has printed the same.
  const options = { workerData, stdout: true, stderr: true };
  const threads = Array.from(
    { length: Math.min(jobs, search.seeds) },
    () => new Worker(new URL('seed-thread.mjs', import.meta.url), options),
  );
  try {
    await Promise.all([...threads.map(ended), ...threads.map(passOnErrors)]);
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
  const first = Atomics.load(shared, FAILED);
  return first === search.seeds ? undefined : search.firstSeed + first;
}

/** Tries seeds in a thread of {@link searchSeeds}, until none is left that could be the first to fail. */
export async function trySeeds(
  { search, shared }: SeedThread,
  tests: readonly LabTest[],
  subject: Subject,
): Promise<void> {
  const { firstSeed, runs, faultSet, maxEvents } = search;
  const test = tests[search.test];
  if (test === undefined) throw new Error('the program has other tests in a thread than before');
  const next = (): number => Atomics.add(shared, BEGUN, 1);
  for (let at = next(); at < Atomics.load(shared, FAILED); at = next()) {
    try {
      const seed = firstSeed + at;
      await test.run(subject, { seed, runs, faultSet, maxEvents, shrink: false });
    } catch (error) {
      if (!(error instanceof LabFailure)) throw error;
      recordFailure(shared, at);
    }
  }
}

/** Records a seed that failed, unless another thread has found an earlier one. */
function recordFailure(shared: Int32Array, at: number): void {
  let known = Atomics.load(shared, FAILED);
  while (at < known) {
    const found = Atomics.compareExchange(shared, FAILED, known, at);
    if (found === known) return;
    known = found;
  }
}

/** Each thread has the same warnings of Netsplit, so they pass through the filter of this thread. */
async function passOnErrors({ stderr }: Worker): Promise<void> {
  for await (const line of createInterface({ input: stderr })) {
    const warning = /^netsplit: (.*)/.exec(line)?.[1];
    if (warning === undefined) process.stderr.write(`${line}\n`);
    else warnOnce(warning);
  }
}

function ended(thread: Worker): Promise<void> {
  return new Promise((resolve, reject) => {
    thread.once('error', reject);
    thread.once('exit', () => resolve());
  });
}
