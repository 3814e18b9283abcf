// Decides whether an edit that passes the failing run is a mend, or passes by chance or at the cost of another test.
// The whole part must pass: an edit that leaves failures often points to an innocent line.

import type { Hosting } from '../contract/hosting.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { type Check, outcomeOf } from './check.ts';
import type { Place } from './probed-bundle.ts';
import type { KnownCheck, RunUnchanged } from './versions.ts';

/** The time limit of one check. */
export const CHECK_MS = 10_000;
/** The other properties get so many cases at first. */
const RUNS = 10;
/** An edit shifts the random numbers of a run. So the test must also pass with other seeds, at best with some that fail now. */
const SEEDS = { most: 12, failing: 2, withinMs: 3000 };

export class Jury {
  /** The tests of the part, by their result on the unchanged code. */
  readonly failing: KnownCheck[] = [];
  readonly passing: KnownCheck[] = [];
  readonly #seeds: Check[] = [];
  /** These take long, so they run last: the part's searches and whole properties, and the examples of earlier parts. */
  readonly #slow = new Set<Check>();
  readonly #unchanged: RunUnchanged;
  readonly #part: string;

  private constructor(unchanged: RunUnchanged, part: string) {
    this.#part = part;
    this.#unchanged = unchanged;
  }

  /** Runs the part of a failing test on the unchanged code. Tests that have not begun at `untilMs` count as slow. */
  static async of(
    failed: Check,
    tests: readonly LabTest[],
    unchanged: RunUnchanged,
    untilMs: number,
  ): Promise<Jury> {
    const jury = new Jury(unchanged, failed.test.part);
    await jury.#findSeeds(failed);
    const options = { ...failed.options, runs: RUNS, checksNeeds: false };
    const parts = [...new Set(tests.map(({ part }) => part))];
    for (const test of tests.filter(
      (one) => one !== failed.test && one.part === failed.test.part,
    )) {
      const isQuick = test.kind !== 'exhaustive' && cpuMs() < untilMs;
      const known = isQuick ? await unchanged({ test, options }, CHECK_MS) : undefined;
      if (known !== undefined) jury.#learn(known);
      if (known === undefined || known.status === 'too slow' || test.kind === 'property')
        jury.#slow.add({ ...failed, test });
    }
    const earlier = parts.slice(0, parts.indexOf(failed.test.part));
    for (const test of tests) {
      if (test.kind === 'example' && earlier.includes(test.part)) jury.#slow.add({ test, options });
    }
    for (const checks of [jury.passing, jury.failing])
      checks.sort((one, other) => one.ms - other.ms);
    return jury;
  }

  /** Counts the tests of the part that reach a place. */
  reaching(place: Place): { readonly failing: number; readonly passing: number } {
    const count = (checks: readonly KnownCheck[]): number =>
      checks.filter((check) => check.reaches(place)).length;
    return { failing: count(this.failing), passing: count(this.passing) };
  }

  /**
   * The number of passing tests whose runs an edit changes. An edit that only hides the mistake usually changes many.
   * Undefined if they are more than `most`, or if a test fails.
   */
  async judge(code: Hosting, place: Place, most: number): Promise<number | undefined> {
    for (const [at, check] of this.failing.entries()) {
      if (await passes(check, code)) continue;
      moveToFront(this.failing, at);
      return undefined;
    }
    const disturbed = await this.#disturbedBy(code, place, most);
    if (disturbed === undefined) return undefined;
    for (const check of this.#seeds) if (!(await passes(check, code))) return undefined;
    return (await this.#passesSlowTests(code)) ? disturbed : undefined;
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

  async #disturbedBy(code: Hosting, place: Place, most: number): Promise<number | undefined> {
    let disturbed = 0;
    for (const [at, check] of this.passing.entries()) {
      if (!check.reaches(place)) continue;
      const { status, fingerprint } = await outcomeOf(check, code, CHECK_MS);
      if (fingerprint !== check.fingerprint) disturbed++;
      if (status !== 'passed') moveToFront(this.passing, at);
      if (status !== 'passed' || disturbed > most) return undefined;
    }
    return disturbed;
  }

  /** A test that fails with the edit becomes known, and is asked early from then on. */
  async #passesSlowTests(code: Hosting): Promise<boolean> {
    for (const check of this.#slow) {
      if (await passes(check, code)) continue;
      const known = await this.#unchanged(check, CHECK_MS);
      if (known.status === 'too slow') return false;
      this.#slow.delete(check);
      // An earlier part may be unsolved.
      if (known.status === 'failed' && check.test.part !== this.#part) continue;
      this.#learn(known);
      return false;
    }
    return true;
  }

  #learn(known: KnownCheck): void {
    if (known.status === 'passed') this.passing.unshift(known);
    if (known.status === 'failed') this.failing.unshift(known);
  }
}

async function passes(check: Check, code: Hosting): Promise<boolean> {
  return (await outcomeOf(check, code, CHECK_MS)).status === 'passed';
}

/** A test that has rejected one edit often rejects the next one, too. */
function moveToFront(checks: KnownCheck[], at: number): void {
  checks.unshift(...checks.splice(at, 1));
}
