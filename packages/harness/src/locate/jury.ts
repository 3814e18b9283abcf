// Decides whether an edit that passes the failing run is a mend, or passes by chance or at the cost of another test.

import type { Hosting } from '../contract/hosting.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { type Check, outcomeOf } from './check.ts';
import type { Place } from './probed-bundle.ts';
import type { KnownCheck, RunUnchanged } from './versions.ts';

/** The time limit of one check. */
export const CHECK_MS = 4000;
/** The other properties get so many cases. */
const RUNS = 10;
/** An edit shifts the random numbers of a run. So the test must also pass with other seeds, at best with some that fail now. */
const SEEDS = { most: 12, failing: 2, withinMs: 3000 };

export class Jury {
  /** The other tests of the part, by their result on the unchanged code. */
  readonly failing: KnownCheck[] = [];
  readonly passing: KnownCheck[] = [];
  readonly #seeds: Check[] = [];
  /** The examples of earlier parts. They are many, so they run last. */
  readonly #earlier = new Set<Check>();
  readonly #unchanged: RunUnchanged;

  private constructor(unchanged: RunUnchanged) {
    this.#unchanged = unchanged;
  }

  /** Runs the part of a failing test on the unchanged code. It leaves out the tests that have not begun at `untilMs`. */
  static async of(
    failed: Check,
    tests: readonly LabTest[],
    unchanged: RunUnchanged,
    untilMs: number,
  ): Promise<Jury> {
    const jury = new Jury(unchanged);
    await jury.#findSeeds(failed);
    const options = { ...failed.options, runs: RUNS, checksNeeds: false };
    const parts = [...new Set(tests.map(({ part }) => part))];
    for (const test of tests) {
      const distance = parts.indexOf(failed.test.part) - parts.indexOf(test.part);
      if (test === failed.test || test.kind === 'exhaustive' || distance < 0) continue;
      if (distance === 0 && cpuMs() < untilMs) {
        const known = await unchanged({ test, options }, CHECK_MS);
        if (known.outcome === 'passed') jury.passing.push(known);
        if (known.outcome === 'failed') jury.failing.push(known);
      } else if (test.kind === 'example') jury.#earlier.add({ test, options });
    }
    jury.passing.sort((one, other) => one.ms - other.ms);
    return jury;
  }

  /** Counts the other tests of the part that reach a place. */
  reaching(place: Place): { readonly failing: number; readonly passing: number } {
    const count = (checks: readonly KnownCheck[]): number =>
      checks.filter((check) => check.reaches(place)).length;
    return { failing: count(this.failing), passing: count(this.passing) };
  }

  /** The other failing tests that pass with an edit. Undefined if they are fewer than `fewest`, or if the edit is no mend. */
  async mendedBy(
    code: Hosting,
    place: Place,
    fewest: number,
  ): Promise<readonly LabTest[] | undefined> {
    if (await this.#breaksPart(code, place)) return undefined;
    for (const check of this.#seeds) if (!(await passes(check, code))) return undefined;
    const mended: LabTest[] = [];
    for (const check of this.failing) {
      if (check.reaches(place) && (await passes(check, code))) mended.push(check.test);
    }
    return mended.length < fewest || (await this.#breaksEarlier(code)) ? undefined : mended;
  }

  async #findSeeds({ test, options }: Check): Promise<void> {
    this.#seeds.push({ test, options });
    const untilMs = cpuMs() + (test.kind === 'exhaustive' ? 0 : SEEDS.withinMs);
    let failing = 0;
    for (let more = 1; more <= SEEDS.most && failing < SEEDS.failing && cpuMs() < untilMs; more++) {
      const check = { test, options: { ...options, seed: options.seed + more } };
      const hasFailed = (await this.#unchanged(check, CHECK_MS)).outcome === 'failed';
      if (hasFailed) failing++;
      if (hasFailed || more <= SEEDS.failing) this.#seeds.push(check);
    }
  }

  async #breaksPart(code: Hosting, place: Place): Promise<boolean> {
    for (const [at, check] of this.passing.entries()) {
      if (!check.reaches(place) || (await passes(check, code))) continue;
      // A test that has rejected one edit often rejects the next one, too.
      this.passing.unshift(...this.passing.splice(at, 1));
      return true;
    }
    return false;
  }

  async #breaksEarlier(code: Hosting): Promise<boolean> {
    for (const check of this.#earlier) {
      if (await passes(check, code)) continue;
      this.#earlier.delete(check);
      const known = await this.#unchanged(check, CHECK_MS);
      if (known.outcome !== 'passed') continue;
      this.passing.unshift(known);
      return true;
    }
    return false;
  }
}

async function passes(check: Check, code: Hosting): Promise<boolean> {
  return (await outcomeOf(check, code, CHECK_MS)) === 'passed';
}
