import { cpuMs } from '../subject/pauses.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import { brokenRule, isSlow, type Violation } from '../contract/violation.ts';

/**
 * Limits of the search for a smaller case. They count runs and events instead of time, so that a busy machine finds the same case as an
 * idle one. A failure after many events gets a higher limit.
 */
const MOST_RUNS = 1000;
const FEWEST_EVENTS = 300_000;
const MOST_EVENTS = 900_000;
const RUNS_OF_FIRST_LENGTH = 60;
/**
 * Limits for slow code, which would be shrunk for minutes. CPU time does not depend on other threads or processes. The limit of wall time is for
 * nodes in another process.
 */
const MOST_CPU_MS = 30_000;
const MOST_WALL_MS = 120_000;

/**
 * Limits fast-check's search for a smaller failing case.
 *
 * A smaller case counts only if it breaks the same rule. Otherwise the search for a small case of a lost update could end
 * with a crash in an empty cluster.
 */
export class Shrinking<Case> {
  /** The failing case as it was drawn. */
  first: Case | undefined;
  #rule: string | undefined;
  #runs = 0;
  /** The number of events before the current run. */
  #eventsBefore = 0;
  #untilEvents = Infinity;
  #untilCpuMs = Infinity;
  #untilMs = Infinity;

  readonly #effort: number;

  /** @param effort multiplies the limits of runs and events */
  constructor(effort = 1) {
    this.#effort = effort;
  }

  get hasBegun(): boolean {
    return this.#rule !== undefined;
  }

  /** @param events number of events of all runs so far */
  isWorthRunning(events: number): boolean {
    this.#eventsBefore = events;
    if (!this.hasBegun) return true;
    this.#runs += 1;
    return (
      this.#runs <= MOST_RUNS * this.#effort &&
      events < this.#untilEvents &&
      cpuMs() < this.#untilCpuMs &&
      performance.now() < this.#untilMs
    );
  }

  /** Whether a failure breaks the same rule as the first one. */
  accepts(failure: unknown, scene: Case, events: number): boolean {
    if (!(failure instanceof LabFailure)) return true;
    const { violation } = failure;
    const rule = `${ruleOf(violation)}${failure.site ?? ''}`;
    if (this.#rule === undefined) {
      this.#rule = rule;
      this.first = scene;
      this.#untilCpuMs = cpuMs() + MOST_CPU_MS;
      this.#untilMs = performance.now() + MOST_WALL_MS;
      const wanted = RUNS_OF_FIRST_LENGTH * (events - this.#eventsBefore);
      // The report of a run without end shows its loop, however large the case is.
      const limit = violation.kind === 'runaway' ? FEWEST_EVENTS : MOST_EVENTS;
      const most = this.#effort * Math.min(limit, Math.max(FEWEST_EVENTS, wanted));
      const isFinal = isSlow(violation) || isWithoutRun(failure);
      this.#untilEvents = isFinal ? events : events + most;
    }
    return this.#rule === rule;
  }
}

/** Whether nothing was run, because the code does not export what the test needs. Then every case fails alike. */
export function isWithoutRun({ violation }: LabFailure): boolean {
  return violation.kind === 'code' && violation.isMissing === true;
}

/** The part of a violation that shrinking must not change. */
function ruleOf(violation: Violation): string {
  const place = violation.kind === 'code' ? ` ${violation.place ?? ''}` : '';
  return `${brokenRule(violation)}${place}`;
}
