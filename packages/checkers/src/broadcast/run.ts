import { expectOptionsObject } from '../options.ts';

/** An event of a broadcast's run. `message` names one broadcast: if a text is broadcast twice, give each its own name. */
export type BroadcastEvent =
  | { readonly kind: 'broadcast'; readonly process: string; readonly message: string }
  | { readonly kind: 'deliver'; readonly process: string; readonly message: string }
  | { readonly kind: 'crash'; readonly process: string };

/**
 * A run in the crash-stop model: a process that crashes does nothing more, and one that never crashes is correct.
 * Properties that promise a delivery "eventually" are checked on the whole run, so no message may still be under way at its
 * end.
 */
export interface BroadcastRun {
  /** All processes, also those without an event. */
  readonly processes: readonly string[];
  /** In one order in which they can have happened: a broadcast comes before its deliveries, also at other processes. */
  readonly events: readonly BroadcastEvent[];
}

/** Whether a run has a property; if not, why, and which events show it. */
export type BroadcastVerdict =
  | { readonly verdict: 'holds' }
  | {
      readonly verdict: 'violated';
      /** One sentence. */
      readonly why: string;
      /** The positions in `events` of the events that show the violation, in order. */
      readonly evidence: readonly number[];
    };

/**
 * The processes that a property is about.
 *
 * @see Hadzilacos and Toueg 1994, on uniform properties: what a process does before it crashes counts, too.
 */
export interface Uniformity {
  /** Also checks what crashed processes did before they crashed. Default: false, only correct processes. */
  readonly uniform?: boolean;
}

/** A run that breaks the rules of {@link BroadcastRun}. */
export class BroadcastRunError extends Error {
  override readonly name = 'BroadcastRunError';
  /** Position in `events`. */
  readonly at: number;

  constructor(at: number, what: string) {
    super(`Event ${at} ${what}.`);
    this.at = at;
  }
}

export const HOLDS: BroadcastVerdict = { verdict: 'holds' };

export function violated(why: string, evidence: readonly number[]): BroadcastVerdict {
  return { verdict: 'violated', why, evidence: evidence.toSorted((one, other) => one - other) };
}

const KINDS = ['broadcast', 'deliver', 'crash'];

export interface IndexedRun {
  /** Message → the position of its broadcast in `events`. */
  readonly broadcastAt: ReadonlyMap<string, number>;
  /** Process → message → the position of its first delivery there, in the order of delivery. */
  readonly deliveredAt: ReadonlyMap<string, ReadonlyMap<string, number>>;
  readonly correct: readonly string[];
}

/** @throws {BroadcastRunError} for the first event that cannot happen */
export function indexRun({ processes, events }: BroadcastRun): IndexedRun {
  const broadcastAt = new Map<string, number>();
  const deliveredAt = new Map(processes.map((process) => [process, new Map<string, number>()]));
  const crashed = new Set<string>();
  for (const [at, event] of events.entries()) {
    if (!KINDS.includes(event.kind)) {
      throw new BroadcastRunError(
        at,
        `is of kind "${event.kind}": give one of ${KINDS.join(', ')}`,
      );
    }
    if (event.kind !== 'crash' && typeof event.message === 'object' && event.message !== null) {
      throw new BroadcastRunError(at, 'has an object as its message: give a unique text');
    }
    if (event.kind !== 'crash' && event.message === undefined) {
      throw new BroadcastRunError(at, 'has no "message"');
    }
    const delivered = deliveredAt.get(event.process);
    if (delivered === undefined) {
      throw new BroadcastRunError(at, `is of ${event.process}, which is not among the processes`);
    }
    if (crashed.has(event.process)) {
      throw new BroadcastRunError(at, `is of ${event.process}, which crashed before`);
    }
    if (event.kind === 'crash') {
      crashed.add(event.process);
    } else if (event.kind === 'deliver') {
      if (!delivered.has(event.message)) delivered.set(event.message, at);
    } else {
      if (broadcastAt.has(event.message)) {
        throw new BroadcastRunError(at, `broadcasts ${event.message}, which was broadcast before`);
      }
      broadcastAt.set(event.message, at);
    }
  }
  const correct = [...deliveredAt.keys()].filter((process) => !crashed.has(process));
  return { broadcastAt, deliveredAt, correct };
}

/** Returns the deliveries of the processes that a property is about. */
export function deliveriesOf(
  { deliveredAt, correct }: IndexedRun,
  options: Uniformity,
): readonly (readonly [string, ReadonlyMap<string, number>])[] {
  expectOptionsObject(options, { uniform: true });
  const { uniform = false } = options;
  const correctProcesses = new Set(correct);
  return [...deliveredAt].filter(([process]) => uniform || correctProcesses.has(process));
}
