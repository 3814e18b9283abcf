import { laterUs } from '../clock/virtual-time.ts';
import type { PendingEvent } from '../event/pending-event.ts';
import type { ClusterNode } from './cluster-node.ts';
import { messageOf, NodeError } from './errors.ts';
import { handle } from './handling.ts';
import type { Kernel } from './kernel.ts';
import type { Recording } from './recording.ts';
import { type RunEnd, type RunLimits, type RunPlace, RunWatch, waitingIn } from './run-limits.ts';
import { atOnce } from '../value/slips.ts';

/**
 * Takes and handles the events of a run until a goal or a limit is reached. After a failed handler it
 * handles no more events. `Simulation` has the documentation of the public methods.
 */
export class RunLoop {
  readonly #kernel: Kernel;
  readonly #recording: Recording | undefined;
  readonly #maxEvents: number;
  #isStopped = false;
  #failure: unknown;
  #isClosed = false;

  constructor(kernel: Kernel, recording: Recording | undefined, maxEvents: number) {
    this.#kernel = kernel;
    this.#recording = recording;
    this.#maxEvents = maxEvents;
  }

  /** Whether a handler has failed. The state of its node is then unreliable. */
  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** Handles the next event that is due by `untilUs`. Returns false if there is none. */
  step(untilUs: number): boolean {
    const event = this.#takeNext(untilUs);
    if (event === undefined) return false;
    this.#complete(event);
    return true;
  }

  runFor(ms: number): void {
    const untilUs = laterUs(this.#kernel.nowUs, ms, 'runFor');
    this.#isStopped = false;
    while (!this.#isStopped && this.step(untilUs));
    if (!this.#isStopped) this.#kernel.nowUs = Math.max(this.#kernel.nowUs, untilUs);
  }

  runUntil(goal: () => boolean, withinMs: number): boolean {
    const untilUs = laterUs(this.#kernel.nowUs, withinMs, 'withinMs');
    this.#isStopped = false;
    for (let isReached = atOnce('the goal', goal()); !isReached; isReached = goal()) {
      if (this.#isStopped) return false;
      if (this.step(untilUs)) continue;
      this.#kernel.nowUs = Math.max(this.#kernel.nowUs, untilUs);
      return goal();
    }
    return true;
  }

  run(limits: RunLimits, place: RunPlace): RunEnd {
    const kernel = this.#kernel;
    const watch = new RunWatch(limits, place, kernel.nowUs, this.#maxEvents);
    this.#isStopped = false;
    let ended = watch.reached();
    while (ended === undefined) {
      if (this.#isStopped) ended = 'stopped';
      else if (this.step(watch.untilUs)) ended = watch.reached();
      else if (watch.untilUs === Infinity) ended = 'stuck';
      else {
        kernel.nowUs = Math.max(kernel.nowUs, watch.untilUs);
        ended = watch.reached() ?? 'virtual time';
      }
    }
    return watch.end(ended, ended === 'stuck' ? waitingIn(kernel, kernel.clients.history()) : []);
  }

  async runTogether(
    goal: () => boolean,
    withinMs: number,
    turn: (settle: () => void) => Promise<void>,
  ): Promise<boolean> {
    const kernel = this.#kernel;
    const untilUs = laterUs(kernel.nowUs, withinMs, 'withinMs');
    this.#isStopped = false;
    for (let isReached = atOnce('the goal', goal()); !isReached; isReached = goal()) {
      if (this.#isStopped) return false;
      const event = this.#takeNext(untilUs);
      if (event === undefined) {
        kernel.nowUs = Math.max(kernel.nowUs, untilUs);
        return goal();
      }
      if (this.#prepareNode(event)) await turn(() => this.#complete(event));
      else this.#complete(event);
    }
    return true;
  }

  stop(): void {
    this.#isStopped = true;
  }

  close(reason: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#kernel.current === undefined) this.#recording?.end(this.#kernel, reason);
    else this.#recording?.endInHandler(this.#kernel, reason);
    for (const { hosted, isShared } of this.#kernel.nodes) if (!isShared) hosted?.release?.();
  }

  #takeNext(untilUs: number): PendingEvent | undefined {
    // After a failed handler the state is unreliable.
    if (this.#failure !== undefined) throw this.#failure;
    return this.#kernel.take(untilUs, this.#maxEvents);
  }

  #complete(event: PendingEvent): void {
    const kernel = this.#kernel;
    try {
      handle(kernel, event);
      kernel.commit();
    } catch (error) {
      if (kernel.current !== undefined || error instanceof NodeError) this.#fail(error);
      // The observer threw an error. Nobody may close the run after that, so its trace ends here.
      else this.#recording?.end(kernel, `observe threw an error: ${messageOf(error)}`);
      throw error;
    }
  }

  /** Tells the node's host which event comes next. Returns false if the host does not need it. */
  #prepareNode({ kind, node, from, name, body }: PendingEvent): boolean {
    const kernel = this.#kernel;
    if (kernel.dropped !== undefined) return false;
    if (kind !== 'message' && kind !== 'timer' && kind !== 'request') return false;
    const { hosted, isShared } = kernel.nodes[node] as ClusterNode;
    if (isShared || hosted?.prepare === undefined) return false;
    hosted.prepare({ kind, from: kernel.nameAt(from), name, body });
    return true;
  }

  /** A handler failed: the trace ends with this event and its effects so far. */
  #fail(error: unknown): void {
    this.#failure = error;
    if (this.#isClosed) return;
    this.#isClosed = true;
    const thrown = error instanceof NodeError ? error.cause : error;
    this.#recording?.end(this.#kernel, 'a node failed', messageOf(thrown));
  }
}
