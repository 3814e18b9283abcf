/** Limits of a submission. They use processor time, so that a busy machine changes no verdict. */
export interface JailLimits {
  /** Size of V8's heap. For a program in another language, the memory of all its processes together. */
  readonly heapMiB: number;
  /** All memory that the process can map. Node.js 26 maps 1.3 GiB at its start. */
  readonly addressSpaceMiB: number;
  /** Threads and processes. Node.js has about twelve. */
  readonly processes: number;
  /** Processor time for one event, or one call of a function. */
  readonly eventCpuMs: number;
  /** Wall-clock time for the same, against a process that sleeps. */
  readonly eventWallMs: number;
  /** Processor time for one test with one seed. */
  readonly testCpuMs: number;
  /** Total data that a cluster's nodes can send, write and answer. The grader keeps it in memory. */
  readonly clusterMiB: number;
}

export const JAIL_LIMITS: JailLimits = {
  heapMiB: 512,
  addressSpaceMiB: 2560,
  processes: 64,
  eventCpuMs: 2000,
  eventWallMs: 20_000,
  testCpuMs: 60_000,
  clusterMiB: 256,
};

/** Programs in other languages get more: Python is slower. An event has as long as in `netsplit test`. */
export const PROGRAM_LIMITS: JailLimits = {
  ...JAIL_LIMITS,
  heapMiB: 2048,
  addressSpaceMiB: 2048,
  eventCpuMs: 10_000,
  eventWallMs: 60_000,
  testCpuMs: 300_000,
  // Their answers count by length alone, without `sizeOf`.
  clusterMiB: 64,
};

/** The grader keeps the data of all clusters that advance together. A test that needs more runs again alone. */
const TOGETHER_MIB = 32;

/** The bytes that the nodes of one cluster may report. */
export function mostBytes({ clusterMiB }: JailLimits, isTogether: boolean): number {
  return Math.min(clusterMiB, isTogether ? TOGETHER_MIB : Infinity) * 1024 * 1024;
}

const OBJECT_BYTES = 21;

/** The bytes that a line of JSON counts for. Parsed, an object or a list takes far more memory than its brackets. */
export function sizeOf(line: string): number {
  let size = line.length;
  for (const bracket of ['{', '[']) {
    for (let at = line.indexOf(bracket); at !== -1; at = line.indexOf(bracket, at + 1))
      size += OBJECT_BYTES;
  }
  return size;
}
