// Decides whether an edit that passes the failing run is a mend, or passes by chance or at the cost of another test.

import type { Hosting } from '../contract/hosting.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { type Check, outcomeOf } from './check.ts';
import type { Place } from './probed-bundle.ts';
import type { KnownCheck, RunUnchanged } from './versions.ts';

/** The time limit of one check. */
export const CHECK_MS = 8000;
/** The other properties get so many cases. */
const RUNS = 10;
/** An edit shifts the random numbers of a run. So the test must also pass with other seeds, at best with some that fail now. */
const SEEDS = { most: 12, failing: 2, withinMs: 3000 };

/** The effect of an edit on the other tests of the part. */
export interface Merit {
  /** The ids of the failing tests that pass with it. */
  readonly mended: readonly string[];
  /** The number of passing tests whose runs it changes. An edit that only hides the mistake usually changes many. */
  readonly disturbed: number;
}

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
        if (known.status === 'passed') jury.passing.push(known);
        if (known.status === 'failed') jury.failing.push(known);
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

  /** Undefined if the edit is no mend, or no better one than `best`. */
  async judge(code: Hosting, place: Place, best: Merit | undefined): Promise<Merit | undefined> {
    const disturbed = await this.#disturbedBy(code, place);
    if (disturbed === undefined) return undefined;
    const isBetter = (mended: number): boolean =>
      best === undefined || (mended - best.mended.length || best.disturbed - disturbed) > 0;
    const reaching = this.failing.filter((check) => check.reaches(place));
    if (!isBetter(reaching.length)) return undefined;
    for (const check of this.#seeds) if (!(await passes(check, code))) return undefined;
    const mended: string[] = [];
    for (const check of reaching) if (await passes(check, code)) mended.push(check.test.id);
    if (!isBetter(mended.length) || (await this.#breaksEarlier(code))) return undefined;
    return { mended, disturbed };
  }

  async #findSeeds({ test, options }: Check): Promise<void> {
    this.#seeds.push({ test, options });
    const untilMs = cpuMs() + (test.kind === 'exhaustive' ? 0 : SEEDS.withinMs);
    let failing = 0;
    for (let more = 1; more <= SEEDS.most && failing < SEEDS.failing && cpuMs() < untilMs; more++) {
      const check = { test, options: { ...options, seed: options.seed + more } };
      const hasFailed = (await this.#unchanged(check, CHECK_MS)).status === 'failed';
      if (hasFailed) failing++;
      if (hasFailed || more <= SEEDS.failing) this.#seeds.push(check);
    }
  }

  /** Undefined if a passing test fails. */
  async #disturbedBy(code: Hosting, place: Place): Promise<number | undefined> {
    let disturbed = 0;
    for (const [at, check] of this.passing.entries()) {
      if (!check.reaches(place)) continue;
      const { status, fingerprint } = await outcomeOf(check, code, CHECK_MS);
      if (fingerprint !== check.fingerprint) disturbed++;
      if (status === 'passed') continue;
      // A test that has rejected one edit often rejects the next one, too.
      this.passing.unshift(...this.passing.splice(at, 1));
      return undefined;
    }
    return disturbed;
  }

  async #breaksEarlier(code: Hosting): Promise<boolean> {
    for (const check of this.#earlier) {
      if (await passes(check, code)) continue;
      this.#earlier.delete(check);
      const known = await this.#unchanged(check, CHECK_MS);
      if (known.status !== 'passed') continue;
      this.passing.unshift(known);
      return true;
    }
    return false;
  }
}

async function passes(check: Check, code: Hosting): Promise<boolean> {
  return (await outcomeOf(check, code, CHECK_MS)).status === 'passed';
}
