import { warnOnce } from '@netsplit/simulator/parts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Protocol } from '../contract/contract.ts';
import { isUndecided } from '../contract/returned-finding.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { TestExecution } from '../testing/test-execution.ts';
import type { RunOptions } from '../testing/test-run.ts';
import type { SceneCase } from './arbitrary/scene.ts';
import { runCase } from './case-run.ts';
import type { CompletePropertySpec } from './cluster-property-spec.ts';
import { checkDrawn, type Drawn } from './drawn-cases.ts';

/** A storm has many faults to remove, so its shrinking may take this many times as long. */
export const STORM_EFFORT = 4;

/** Each request without an answer may double the work of a checker. So many are still quick. */
const FEW_UNANSWERED = 20;

/**
 * The storms of one run of a property: as many as usual cases, after those have passed. So a seed that fails without storms fails in
 * the same way with them.
 *
 * A property's limits were chosen for its usual cases. A storm that exceeds one fails nothing, and is not counted.
 */
export class Storms<P extends Protocol> {
  /** The storms that ran to their end, and were checked. */
  finished = 0;
  #tooLong = 0;
  #unchecked = 0;
  #mostUnanswered = FEW_UNANSWERED;
  readonly #spec: CompletePropertySpec<P>;

  private constructor(spec: CompletePropertySpec<P>) {
    this.#spec = spec;
  }

  /** Undefined for a property that gets no storms. */
  static of<P extends Protocol>(
    spec: CompletePropertySpec<P>,
    { lab }: Subject,
    { faultSet, runs }: RunOptions,
  ): Storms<P> | undefined {
    // The limits of a lab are tried on its solutions, and its records depend on its cases.
    if (lab !== NO_LAB || spec.scene.hasStorms !== true) return undefined;
    // A run of a single case serves to look at that case.
    if (spec.namesFaultSet || faultSet !== undefined || runs === 1) return undefined;
    return new Storms(spec);
  }

  /** Takes note of a usual case that has passed. */
  see(cluster: Cluster<P>): void {
    this.#mostUnanswered = Math.max(this.#mostUnanswered, unansweredIn(cluster));
  }

  async check(
    session: TestExecution,
    subject: Subject<P>,
    options: RunOptions,
  ): Promise<Drawn<SceneCase<P>>> {
    const drawn = await checkDrawn(
      {
        cases: this.#spec.scene.casesUnder('storm'),
        run: (scene) => this.#run(session, subject, scene),
        effort: STORM_EFFORT,
        isUnmet: () => false,
        events: () => session.events,
      },
      { ...options, onProgress: undefined },
    );
    if (!drawn.details.failed) this.#warn(drawn.runs);
    return drawn;
  }

  async #run(session: TestExecution, subject: Subject<P>, scene: SceneCase<P>): Promise<void> {
    const spec = this.#spec;
    let isChecked = true;
    const check = async (cluster: Cluster<P>): Promise<unknown> => {
      isChecked = unansweredIn(cluster) <= this.#mostUnanswered;
      const returned = isChecked ? await spec.check?.(cluster, scene) : undefined;
      const results: readonly unknown[] = Array.isArray(returned) ? returned : [returned];
      if (!results.some(isUndecided)) return returned;
      isChecked = false;
      return results.filter((result) => !isUndecided(result));
    };
    try {
      const lenient = spec.check === undefined ? spec : { ...spec, check };
      await session.attempt(async () => void (await runCase(lenient, subject, scene)));
      if (isChecked) this.finished += 1;
      else this.#unchecked += 1;
    } catch (thrown) {
      if (!isTooLong(thrown)) throw thrown;
      this.#tooLong += 1;
    }
  }

  #warn(all: number): void {
    const storms = `of ${all} storms of "${this.#spec.title}"`;
    if (this.#tooLong > 0) {
      warnOnce(
        `${this.#tooLong} ${storms} exceeded the limit of events, and do not count. Raise maxEvents. They may also never end: --faults storm shows one`,
      );
    }
    if (this.#unchecked > all / 2) {
      warnOnce(
        `${this.#unchecked} ${storms} got no verdict: they left more than ${this.#mostUnanswered} requests without an answer, or a checker gave up. Draw fewer operations`,
      );
    }
  }
}

/** Counts by the acts: a look at `operations` would count as the test's own. */
function unansweredIn<P extends Protocol>({ acts }: Cluster<P>): number {
  const count = (...kinds: string[]): number =>
    acts.filter(({ kind }) => kinds.includes(kind)).length;
  return count('requested', 'refused') - count('responded');
}

function isTooLong(thrown: unknown): boolean {
  if (!(thrown instanceof LabFailure)) return false;
  return thrown.violation.kind === 'runaway' && thrown.violation.limit === 'events';
}
