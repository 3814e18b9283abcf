import type { Simulation } from '@netsplit/simulator';
import type { Act } from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Operation, Operations } from '../contract/operation.ts';
import type { Violation } from '../contract/violation.ts';
import { capitalized } from './capitalized.ts';
import type { Cluster, Evidence, StallCause } from './cluster.ts';
import { actDescribedBy, actOf } from './evidence.ts';
import type { Reads } from './reads.ts';
import { describeWaiting, unansweredBy, waitingLongest } from './waiting.ts';

interface Sources<P extends Protocol> {
  readonly cluster: Cluster<P>;
  readonly simulation: Simulation;
  /** Unlike `cluster.operations`, these do not count as read by the test. */
  readonly operations: Operations<P>;
  /** If given, the acts that the test has read may stand in for missing evidence. */
  readonly reads: Reads | undefined;
}

/** Turns a failed check of a test into a violation, with the event that shows it. */
export class Findings<P extends Protocol> {
  readonly #sources: Sources<P>;

  constructor(sources: Sources<P>) {
    this.#sources = sources;
  }

  /** The violation of a goal that was not reached in time. */
  stall(goal: string, withinMs: number, cause: StallCause<P> | undefined): Violation {
    const { cluster, simulation } = this.#sources;
    const { eventCount, nowMs, heldCount } = simulation;
    const at = cause && this.#actAt(cause.sentence, cause.at);
    const why = cause ? `. ${capitalized(cause.sentence, cluster.nodes)}` : '';
    const hasCause = cause !== undefined;
    return {
      kind: 'stalled',
      sentence: `this did not happen within ${Math.max(0, Math.round(withinMs))} ms: ${goal}${why}`,
      goal,
      withinMs,
      waiting: describeWaiting(cluster, simulation.pending(), { heldCount, hasCause }),
      waitsFor: waitingLongest(cluster.operations)?.id,
      unanswered: unansweredBy(cluster.operations, nowMs).map(({ id }) => id),
      stuck: simulation.pendingCount === 0,
      event: eventCount,
      atMs: nowMs,
      ...(cause?.advice !== undefined && { advice: cause.advice }),
      ...(at && { event: at.event, atMs: at.atMs, noticedAt: eventCount }),
    };
  }

  /** The violation of a failed `expect` or `need`. */
  unmet(sentence: string, at: Evidence<P> | undefined, advice: string | undefined): Violation {
    const { eventCount, nowMs } = this.#sources.simulation;
    const shown = typeof at === 'number' ? undefined : this.#actAt(sentence, at);
    const event = typeof at === 'number' ? at : (shown?.event ?? eventCount);
    return {
      kind: 'expectation',
      sentence,
      event,
      atMs: shown?.atMs ?? nowMs,
      ...(event < eventCount && { noticedAt: eventCount }),
      ...(advice !== undefined && { advice }),
    };
  }

  /** The act that shows a failure. */
  #actAt(sentence: string, at: Act<P> | Operation<P> | undefined): Act | undefined {
    const { cluster, operations, reads } = this.#sources;
    const { acts, eventCount } = cluster;
    if (at !== undefined) return actOf(at, acts);
    return actDescribedBy(sentence, acts, operations.all, reads?.among(acts, eventCount) ?? []);
  }
}
