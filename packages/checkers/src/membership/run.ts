/**
 * An event in a run of a failure detector. Each process runs a module of the detector, which suspects or trusts each other
 * process.
 */
export type MembershipEvent =
  | { readonly kind: 'crash' | 'restart'; readonly process: string; readonly atMs: number }
  /**
   * The module of `observer` begins to suspect `subject`, or trusts it again. Repeating the event changes
   * nothing.
   */
  | {
      readonly kind: 'suspect' | 'trust';
      readonly observer: string;
      readonly subject: string;
      readonly atMs: number;
    };

/**
 * A run of a failure detector, from 0 to `endMs`, in ms of one clock. At 0 all processes are up and trust each other.
 *
 * - When an observer crashes, its suspicions end. After a restart it trusts every process. If a module keeps its suspicions
 *   on disk, the run needs a new `suspect` event for each of them after the restart.
 * - A subject may crash or restart while it is suspected: the suspicion is cut in two there, see {@link Stretch}.
 * - A process that is up at the end counts as correct, and a process that is down at the end as crashed.
 *   Without restarts that is the crash-stop model of the papers.
 */
export interface MembershipRun {
  /** All processes, also those without an event. */
  readonly processes: readonly string[];
  /** In the order in which they happened: times may repeat, and never fall. */
  readonly events: readonly MembershipEvent[];
  readonly endMs: number;
}

/** A run that breaks the rules of {@link MembershipRun}. */
export class MembershipRunError extends Error {
  override readonly name = 'MembershipRunError';
  /** Position in `events`. */
  readonly at: number;

  constructor(at: number, what: string) {
    super(`Event ${at} ${what}.`);
    this.at = at;
  }
}

const KINDS = ['crash', 'restart', 'suspect', 'trust'];

/** @throws {MembershipRunError} for the first event that cannot happen */
export function validateMembershipRun({ processes, events, endMs }: MembershipRun): void {
  if (!(endMs >= 0 && endMs < Infinity))
    throw new RangeError(`endMs is ${endMs}, which is no time`);
  const known = new Set(processes);
  const down = new Set<string>();
  let nowMs = 0;
  for (const [at, event] of events.entries()) {
    const refuse = (what: string) => new MembershipRunError(at, what);
    if (!KINDS.includes(event.kind)) {
      throw refuse(`is of kind "${event.kind}": give one of ${KINDS.join(', ')}`);
    }
    if (!(event.atMs >= nowMs)) throw refuse(`is at ${event.atMs} ms, after one at ${nowMs} ms`);
    if (event.atMs > endMs) throw refuse(`is at ${event.atMs} ms, and the run ends at ${endMs} ms`);
    nowMs = event.atMs;
    const isOfPair = event.kind === 'suspect' || event.kind === 'trust';
    for (const field of isOfPair ? ['observer', 'subject'] : ['process']) {
      const process = Reflect.get(event, field) as string | undefined;
      if (process === undefined) throw refuse(`has no "${field}"`);
      if (!known.has(process)) throw refuse(`is of ${process}, which is not among the processes`);
    }
    if (isOfPair) {
      if (event.observer === event.subject) throw refuse(`has ${event.observer} observe itself`);
      if (down.has(event.observer)) throw refuse(`is of ${event.observer}, which is down`);
    } else if (event.kind === 'crash') {
      if (down.has(event.process)) throw refuse(`is a crash of ${event.process}, which is down`);
      down.add(event.process);
    } else if (event.kind === 'restart' && !down.delete(event.process)) {
      throw refuse(`is a restart of ${event.process}, which is up`);
    }
  }
}
