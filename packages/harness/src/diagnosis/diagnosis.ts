import type { TestResult } from '../testing/run-tests.ts';
import type { FailureTable, MutantFailures } from './failure-table.ts';
import { mannerOf } from './manner.ts';

/** A test's result on the code to diagnose. */
export interface Symptom {
  readonly test: string;
  readonly part: string;
  /** How the test failed; absent if it passed. */
  readonly manner?: string;
}

/** Which classic mistake a failing submission looks like, or what its failures have in common. */
export interface Diagnosis {
  /** The likeness of the first suspect, from 0 to 1; 0 without suspects. */
  readonly likeness: number;
  /** The most similar mutants, best match first: several if the failures do not tell them apart, none if no mutant is similar. */
  readonly suspects: readonly Suspect[];
  /** The way in which most tests fail, if no mistake can be named. */
  readonly common?: CommonFailure;
}

/** A way in which several tests fail. */
export interface CommonFailure {
  /** `stalled`: the tests wait for something that never happens. `rule`: they all find the same rule broken. */
  readonly kind: 'stalled' | 'rule';
  /** The broken rule, if `kind` is `rule`. */
  readonly rule?: string;
  readonly tests: readonly string[];
  /** How many tests fail in the compared parts. */
  readonly of: number;
  /** The compared parts. Absent unless other parts fail, exactly as on the starter. */
  readonly parts?: readonly string[];
}

/** A mutant, and how the tests that it fails compare with the tests that the diagnosed code fails. */
export interface Suspect {
  readonly mutant: string;
  /** From 0 to 1: see `diagnose`. */
  readonly likeness: number;
  /** Tests that fail on the mutant and on the diagnosed code in the same way. */
  readonly alike: readonly string[];
  /** Tests that fail on both, in different ways. */
  readonly otherwise: readonly string[];
  /** Tests that fail on only one of the two. */
  readonly apart: readonly string[];
}

/** A mistake is named from this likeness on. All limits were chosen by measurement: docs/decisions/0012. */
const LEAST_LIKENESS = 0.9;
/** At least this many tests must show the same wrong result. Stalls do not count: many mistakes cause the same stall. */
export const FEWEST_ALIKE = 5;
/** These tests must fail in this many different ways. A single wrong result has many causes, however often it shows. */
const FEWEST_MANNERS = 2;
/** All other mutants must be less similar by this much. Otherwise other mistakes could cause the same failures. */
const LEAD = 0.3;
/** A way to fail is common if at least this many tests, and this share of the failing tests, fail like that. */
const FEWEST_IN_COMMON = 3;
const MOST_OF_THEM = 0.75;
/** Mutants within this distance of the first suspect are suspects as well. */
const TIE = 0.05;
/** With more suspects than this, no mistake is named. */
const MOST_SUSPECTS = 3;
/** A mutant is compared by at least this many tests, passing ones included. */
const FEWEST_TESTS = 4;

/**
 * Compares which tests failed, and how, with what fails on each of a lab's mutants.
 *
 * The measure is Jaccard's index, in which a test that fails on both in the same way counts 1, and one that fails on both
 * in another way counts ½: their sum, divided by the number of tests that fail on either.
 *
 * If no test of a part passes, the student may not have started that part. It is then compared only with mutants on which the
 * whole part fails, too. A part that fails exactly as on the starter is left out.
 *
 * @returns undefined if nothing failed, too few tests were run, or the failures have nothing in common
 */
export function diagnose(
  symptoms: readonly Symptom[],
  { mutants, starter }: FailureTable,
): Diagnosis | undefined {
  const attempted = starter === undefined ? symptoms : withoutUntouched(symptoms, starter.fails);
  const comparable = comparableSearch(attempted);
  const ranked = Object.entries(mutants)
    .map(([mutant, { fails }]) => compare(mutant, fails, comparable(fails)))
    .sort((one, other) => other.likeness - one.likeness);
  const likeness = ranked[0]?.likeness ?? 0;
  const suspects = ranked.filter((suspect) => suspect.likeness >= likeness - TIE);
  const isSure =
    likeness >= LEAST_LIKENESS &&
    suspects.length <= MOST_SUSPECTS &&
    suspects.every((suspect) => hasEvidence(suspect, attempted)) &&
    (ranked[suspects.length]?.likeness ?? 0) <= likeness - LEAD;
  if (isSure) return { likeness, suspects };
  const common = commonFailure(attempted);
  if (common === undefined) return undefined;
  const isOfAll = symptoms.filter(({ manner }) => manner !== undefined).length === common.of;
  const parts = [...new Set(attempted.map(({ part }) => part))];
  return { likeness: 0, suspects: [], common: isOfAll ? common : { ...common, parts } };
}

/** Whether the code shares enough wrong results with a suspect. */
function hasEvidence({ alike, likeness }: Suspect, symptoms: readonly Symptom[]): boolean {
  // Many mistakes fail every test. Then only the ways in which the tests fail tell them apart.
  if (likeness < 1 && symptoms.every(({ manner }) => manner !== undefined)) return false;
  const manners = symptoms.flatMap(({ test, manner = '' }) =>
    alike.includes(test) && !manner.startsWith('stalled') ? [manner] : [],
  );
  return manners.length >= FEWEST_ALIKE && new Set(manners).size >= FEWEST_MANNERS;
}

/** Finds the way in which most tests fail. This helps even if the mistake is unknown. */
function commonFailure(symptoms: readonly Symptom[]): CommonFailure | undefined {
  const tests = new Map<string, string[]>();
  let of = 0;
  for (const { test, manner } of symptoms) {
    if (manner === undefined) continue;
    of += 1;
    // The manner of an example test continues with a sentence after the rule.
    const [way = ''] = /^(stalled|invariant [^:]*)/.exec(manner) ?? [];
    if (way !== '') tests.set(way, [...(tests.get(way) ?? []), test]);
  }
  for (const [way, alike] of tests) {
    if (alike.length < FEWEST_IN_COMMON || alike.length < MOST_OF_THEM * of) continue;
    return way === 'stalled'
      ? { kind: 'stalled', tests: alike, of }
      : { kind: 'rule', rule: way.slice('invariant '.length), tests: alike, of };
  }
  return undefined;
}

/** Leaves out the parts whose results all equal the starter's. */
function withoutUntouched(
  symptoms: readonly Symptom[],
  starter: MutantFailures['fails'],
): readonly Symptom[] {
  const touched = new Set(
    symptoms.flatMap(({ test, part, manner }) => (manner === starter[test] ? [] : [part])),
  );
  return symptoms.filter(({ part }) => touched.has(part));
}

/**
 * Returns a function that selects the results to compare with a mutant's: none if too few can be compared. It leaves out the tests
 * that pass on both, so a mutant that fails few tests costs little.
 */
function comparableSearch(
  symptoms: readonly Symptom[],
): (fails: MutantFailures['fails']) => readonly Symptom[] {
  const places = new Map(symptoms.map(({ test }, at) => [test, at]));
  const begun = new Set(symptoms.flatMap(({ part, manner }) => (manner === undefined ? part : [])));
  const parts = [...new Set(symptoms.map(({ part }) => part))].map((name) => ({
    isBegun: begun.has(name),
    all: symptoms.filter(({ part }) => part === name),
    failing: symptoms.flatMap(({ part, manner }, at) =>
      part === name && manner !== undefined ? at : [],
    ),
  }));
  return (fails) => {
    const compared = parts.filter(
      ({ isBegun, all }) => isBegun || all.every(({ test }) => fails[test] !== undefined),
    );
    if (compared.reduce((count, { all }) => count + all.length, 0) < FEWEST_TESTS) return [];
    const selected = new Uint8Array(symptoms.length);
    for (const { failing } of compared) for (const at of failing) selected[at] = 1;
    for (const test of Object.keys(fails)) {
      const at = places.get(test);
      if (at !== undefined && symptoms[at]?.manner === undefined) selected[at] = 1;
    }
    return symptoms.filter((_, at) => selected[at] === 1);
  };
}

function compare(
  mutant: string,
  fails: MutantFailures['fails'],
  symptoms: readonly Symptom[],
): Suspect {
  const alike: string[] = [];
  const otherwise: string[] = [];
  const apart: string[] = [];
  for (const { test, manner } of symptoms) {
    const known = fails[test];
    if (known === undefined && manner === undefined) continue;
    if (known === undefined || manner === undefined) apart.push(test);
    else if (known === manner) alike.push(test);
    else otherwise.push(test);
  }
  const all = alike.length + otherwise.length + apart.length;
  const likeness = all === 0 ? 0 : (alike.length + otherwise.length / 2) / all;
  return { mutant, likeness, alike, otherwise, apart };
}

/** A test result as a symptom. */
export function symptomOf({ id, part, kind, failure }: TestResult): Symptom {
  if (failure === undefined) return { test: id, part };
  return { test: id, part, manner: mannerOf(failure.violation, kind) };
}
