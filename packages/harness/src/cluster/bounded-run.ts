import type { NodeId, Simulation } from '@netsplit/simulator';
import { codeViolation } from '../contract/code-violation.ts';
import { NO_LAB, type Protocol } from '../contract/contract.ts';
import { HandlerTimeout, type Hosting } from '../contract/hosting.ts';
import type { ActLog } from './act-log.ts';
import { hugeMessageIn } from './huge-messages.ts';
import { stormIn } from './message-storm.ts';
import { Stopwatch } from './stopwatch.ts';
import { Violated, type Violation } from '../contract/violation.ts';

/** Events between two looks at the clock. */
const EVENTS_PER_SLICE = 50;
/** Fewer while a run is recorded: recording the states of a large cluster also counts towards the guard's time limit. */
const EVENTS_PER_RECORDED_SLICE = 10;
/** One call of the guard begins slices for so long. A call costs as much as a slice, and its limit is a hundred times this. */
const GUARDED_AT_ONCE_MS = 20;
/** Default limit of wall time. Even on a busy machine, no lab's cluster takes a tenth of it. */
const MOST_WALL_MS = 120_000;
/** The wall time between two looks at a run's messages. Most runs end before the first. */
const BETWEEN_LOOKS_MS = 500;
/** A storm of copies may last so long. */
const STORM_MS = 5000;
/** A storm with more events in a millisecond goes on: it soon reaches the limit of events, and such a run can be recorded. */
const QUICK_EVENTS_PER_MS = 4;

/** Why a slice ended: the goal was reached, it had its events, or the virtual time had passed. */
type SliceEnd = 'goal' | 'slice' | 'time';

/** Limits of a cluster's run, in virtual and in wall time. */
export interface RunBounds {
  readonly maxVirtualMs: number;
  readonly wallMs: number;
}

/** @throws {RangeError} for bounds that make no sense */
export function boundsOf(spec: Partial<RunBounds>): RunBounds {
  const { maxVirtualMs = Infinity, wallMs = MOST_WALL_MS } = spec;
  if (!(maxVirtualMs >= 0)) throw new RangeError(`maxVirtualMs is ${maxVirtualMs}: give 0 or more`);
  if (!(wallMs >= 0)) throw new RangeError(`wallMs is ${wallMs}: give 0 or more`);
  return { maxVirtualMs, wallMs };
}

/** A cluster to run, with its limits. */
export interface RunningCluster {
  readonly simulation: Simulation;
  readonly hosting: Hosting;
  readonly bounds: RunBounds;
  /** Its number among the clusters of its test. */
  readonly ordinal: number;
  readonly isRecorded: boolean;
  /** The role that a node plays. */
  readonly roleOf: (node: NodeId) => string;
  readonly acts: Pick<ActLog<Protocol>, 'all' | 'ofKind'>;
}

/**
 * Runs a cluster until it reaches a goal, a limit or a failure. A failure of the code under test is thrown as
 * {@link Violated}.
 */
export class BoundedRun {
  readonly #cluster: RunningCluster;
  readonly #stopwatch = new Stopwatch();
  #violation: Violation | undefined;
  #nextLookMs = BETWEEN_LOOKS_MS;

  constructor(cluster: RunningCluster) {
    this.#cluster = cluster;
  }

  /** The violation that ended the run, if an invariant reported one. */
  get violation(): Violation | undefined {
    return this.#violation;
  }

  /** Ends the run where it stands. The first violation is the one that counts. */
  end(violation: Violation): void {
    this.#violation ??= violation;
  }

  /** Runs one event; false if there was none. */
  step(): boolean {
    this.#expectWallTimeIsLeft();
    const { simulation } = this.#cluster;
    const happened = this.#stopwatch.time(() => this.#guarded(() => simulation.step()));
    this.#expectNoViolation();
    return happened;
  }

  /**
   * Runs until the goal is reached or the virtual time has passed, and returns whether the goal was reached. Clusters advance
   * together if their host does so.
   */
  until(goal: () => boolean, withinMs: number): boolean | Promise<boolean> {
    const { turn } = this.#cluster.hosting;
    return turn === undefined
      ? this.aloneUntil(goal, withinMs)
      : this.#togetherUntil(goal, withinMs, turn);
  }

  /** Like {@link until}, without letting other clusters advance. */
  aloneUntil(goal: () => boolean, withinMs: number): boolean {
    const { untilMs, askedMs } = this.#endOf(withinMs);
    let end: SliceEnd = 'slice';
    while (end === 'slice') {
      this.#expectWallTimeIsLeft();
      end = this.#guardedSlices(goal, untilMs);
    }
    if (end === 'time') this.#expectVirtualTimeIsLeft(untilMs, askedMs);
    return end === 'goal';
  }

  /**
   * Like {@link until}, together with other clusters, so that hosts in other processes are reached at once. Wall time is not
   * limited here, because the clusters share it; each host has its own limit.
   */
  async #togetherUntil(
    goal: () => boolean,
    withinMs: number,
    turn: NonNullable<Hosting['turn']>,
  ): Promise<boolean> {
    const { simulation } = this.#cluster;
    const { untilMs, askedMs } = this.#endOf(withinMs);
    let isReached = false;
    const stop = (): boolean => {
      if (this.#violation !== undefined) return true;
      isReached = goal();
      return isReached;
    };
    try {
      await simulation.runTogether(stop, untilMs - simulation.nowMs, turn);
    } catch (thrown) {
      throw this.#violationOf(thrown);
    }
    this.#expectNoViolation();
    if (!isReached) this.#expectVirtualTimeIsLeft(untilMs, askedMs);
    return isReached;
  }

  /** The time at which a run ends within the cluster's limits, and the time that was asked for. */
  #endOf(withinMs: number): { readonly untilMs: number; readonly askedMs: number } {
    const { bounds, simulation } = this.#cluster;
    const { nowMs } = simulation;
    // A test that waits until a moment may find that slower code has passed it.
    const askedMs = nowMs + Math.max(0, withinMs);
    return { untilMs: Math.max(nowMs, Math.min(askedMs, bounds.maxVirtualMs)), askedMs };
  }

  /**
   * The guard's time limit is for one handler that never returns. A whole run of slow handlers may take longer than that, so
   * it is guarded a few slices at a time.
   */
  #guardedSlices(goal: () => boolean, untilMs: number): SliceEnd {
    this.#expectNoRunawayMessages();
    const leftMs = this.#cluster.bounds.wallMs - this.#stopwatch.ms;
    const lastMs = performance.now() + Math.min(GUARDED_AT_ONCE_MS, leftMs);
    const slices = (): SliceEnd => {
      for (;;) {
        const end = this.#slice(goal, untilMs);
        if (end !== 'slice' || performance.now() >= lastMs) return end;
      }
    };
    return this.#stopwatch.time(() => this.#guarded(slices));
  }

  /** A slice ends after so many events, not after a time, so that the goal is asked equally often on any machine. */
  #slice(goal: () => boolean, untilMs: number): SliceEnd {
    const { simulation, isRecorded } = this.#cluster;
    const slice = isRecorded ? EVENTS_PER_RECORDED_SLICE : EVENTS_PER_SLICE;
    const sliceEnd = simulation.eventCount + slice;
    let isReached = false;
    const stop = (): boolean => {
      if (this.#violation !== undefined) return true;
      isReached = goal();
      return isReached || simulation.eventCount >= sliceEnd;
    };
    const isStopped = simulation.runUntil(stop, untilMs - simulation.nowMs);
    this.#expectNoViolation();
    if (isReached) return 'goal';
    return isStopped ? 'slice' : 'time';
  }

  #guarded<Result>(run: () => Result): Result {
    try {
      return this.#cluster.hosting.guard(run);
    } catch (thrown) {
      throw this.#violationOf(thrown);
    }
  }

  /** The violation that an error stands for; the error itself if it does not come from the code under test. */
  #violationOf(thrown: unknown): unknown {
    if (thrown instanceof Violated) return thrown;
    // The guard's limit is for several handlers, so it may strike although each of them returns.
    const huge = thrown instanceof HandlerTimeout ? this.#hugeMessage() : undefined;
    if (huge !== undefined) return huge;
    const { simulation, hosting, ordinal, roleOf } = this.#cluster;
    const violation = codeViolation(thrown, simulation, hosting, roleOf);
    return violation === undefined ? thrown : new Violated(violation, ordinal);
  }

  #expectNoViolation(): void {
    if (this.#violation !== undefined) throw new Violated(this.#violation, this.#cluster.ordinal);
  }

  #expectNoRunawayMessages(): void {
    if (this.#stopwatch.ms < this.#nextLookMs) return;
    this.#nextLookMs = this.#stopwatch.ms + BETWEEN_LOOKS_MS;
    const runaway = this.#hugeMessage() ?? this.#stormOfCopies();
    if (runaway !== undefined) throw runaway;
  }

  /** An engineer's protocol may need huge or many messages, and hosts in other processes have limits of their own. */
  get #areMessagesLimited(): boolean {
    const { contract, isRemote } = this.#cluster.hosting;
    return contract.lab !== NO_LAB && isRemote !== true;
  }

  #hugeMessage(): Violated | undefined {
    if (!this.#areMessagesLimited) return undefined;
    const found = hugeMessageIn(this.#cluster.acts.ofKind('sent'));
    return found && this.#runaway('wall time', found.sentence, found.advice);
  }

  #stormOfCopies(): Violated | undefined {
    const { simulation, acts, isRecorded } = this.#cluster;
    const { ms } = this.#stopwatch;
    if (ms < STORM_MS || simulation.eventCount > ms * QUICK_EVENTS_PER_MS) return undefined;
    // A recorded run is slower, and has to reach the end that the first run had.
    if (!this.#areMessagesLimited || isRecorded) return undefined;
    const storm = stormIn(acts.all, simulation);
    if (storm?.isOfCopies !== true) return undefined;
    const sentence = `the run was stopped after event #${simulation.eventCount}, at ${simulation.nowMs} ms of virtual time. ${storm.sentence}`;
    return this.#runaway('wall time', sentence, storm.advice);
  }

  #expectWallTimeIsLeft(): void {
    const { simulation, bounds, acts } = this.#cluster;
    if (this.#stopwatch.ms <= bounds.wallMs) return;
    const sentence = `the run reached its limit of ${bounds.wallMs} ms of real time, after event #${simulation.eventCount} at ${simulation.nowMs} ms of virtual time`;
    const storm = stormIn(acts.all, simulation);
    if (storm === undefined) throw this.#runaway('wall time', sentence);
    throw this.#runaway('wall time', `${sentence}. ${storm.sentence}`, storm.advice);
  }

  #expectVirtualTimeIsLeft(untilMs: number, askedMs: number): void {
    if (untilMs === askedMs) return;
    throw this.#runaway(
      'virtual time',
      `the run reached its limit of ${this.#cluster.bounds.maxVirtualMs} ms of virtual time before the test ended`,
    );
  }

  #runaway(limit: 'virtual time' | 'wall time', sentence: string, advice?: string): Violated {
    const { simulation, ordinal } = this.#cluster;
    const { eventCount: event, nowMs: atMs } = simulation;
    const violation: Violation = { kind: 'runaway', limit, sentence, events: event, event, atMs };
    // A repeated run reaches the limit of real time at another event, so its recording cannot show this one.
    return new Violated(
      { ...violation, ...(advice !== undefined && { advice }) },
      limit === 'wall time' ? undefined : ordinal,
    );
  }
}
