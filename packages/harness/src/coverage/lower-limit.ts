// Runs tests with a lower limit than the student's code has, so that they get past it.

import { endOf, startOf } from '../lines/insertions.ts';
import { loadRewritten, type ProbedCode } from '../lines/probed-code.ts';
import type { SourceFile } from '../subject/check.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { runTests, type TestRun } from '../testing/run-tests.ts';
import type { ProbedBound, SourceText } from './covered-source.ts';
import type { Observations } from './observations.ts';
import { namesIn, textOf, type WrittenNumber } from './written-numbers.ts';

/** The result of tests with a lower number for a limit that no test has reached. */
export interface LoweredLimit {
  /** The expressions that have this limit. */
  readonly uses: readonly SourceText[];
  /** The edited lines: `src/server.ts:12`. */
  readonly lines: readonly string[];
  /** The edited text: `1000` or `60 * SECOND_MS`. */
  readonly was: string;
  readonly to: number;
  readonly passedTests: readonly string[];
  /** No further test runs after a failure. */
  readonly failure?: { readonly test: string; readonly sentence: string };
}

/** The way in which the tests ran. */
export type LoweringRun = Omit<TestRun, 'tests' | 'subject'>;

/** A bound that was the same in all runs. */
export interface ConstantBound extends ProbedBound {
  readonly limit: number;
  /** The places that write its number. None if it is computed, or comes from the lab's given code. */
  readonly places: readonly WrittenNumber[];
}

/** For each limit, only the tests that get furthest beyond it run again. */
const MOST_TESTS = 10;
/** From here on, a number is the range of an integer or of a hash, and no limit of a protocol. */
const HIGHEST_LIMIT = 2 ** 31 - 1;

/** Lowers each limit in turn, if the student's files have its number. */
export async function* lowerLimits(
  code: ProbedCode,
  bounds: readonly ConstantBound[],
  seen: ReadonlyMap<LabTest, Observations>,
  run: LoweringRun,
): AsyncIterable<LoweredLimit> {
  for (const [was, group] of sameNumbers(bounds)) {
    const reaches = [...seen]
      .map(([test, own]) => ({ test, high: highestIn(own, group) }))
      .toSorted((a, b) => b.high - a.high);
    const lower = lowerThan(reaches[0]?.high ?? 0, group);
    if (lower === undefined) continue;
    const to = Math.max(
      lower,
      ...group.map((bound) => bound.lowest ?? lowestCap(bound, [...seen.values()])),
    );
    const isReachingEnough = group.some(({ isInclusive }) => !isInclusive);
    const tests = reaches
      .filter(({ high }) => high > to || (high === to && isReachingEnough))
      .map(({ test }) => test);
    if (tests.length === 0) continue;
    const places = [...new Set(group.flatMap((bound) => bound.places))];
    const subject = await loadRewritten(code, (file) => withNumber(file, places, to), {});
    yield {
      uses: group.map(({ source }) => source),
      lines: [...new Set(places.map(({ file, node }) => `${file.name}:${node.loc.start.line}`))],
      was,
      to,
      ...(await untilFailure({ ...run, subject, tests: tests.slice(0, MOST_TESTS) })),
    };
  }
}

/** Bounds with the same written number are lowered together, as the reader and the writer of a ring buffer must be. */
function sameNumbers(bounds: readonly ConstantBound[]): Iterable<[was: string, ConstantBound[]]> {
  const groups = new Map<string, [string, ConstantBound[]]>();
  const names = new Set(bounds.flatMap(({ places }) => places.flatMap(({ name }) => name ?? [])));
  for (const bound of bounds) {
    const [place] = bound.limit < HIGHEST_LIMIT ? bound.places : [];
    // `2 * WINDOW` follows the limit `WINDOW`. A number in its place would break that relation.
    if (place === undefined || namesIn(place).some((name) => names.has(name))) continue;
    const key = `${place.name ?? textOf(place)} ${bound.limit}`;
    groups.set(key, [textOf(place), [...(groups.get(key)?.[1] ?? []), bound]]);
  }
  return groups.values();
}

/** A lower cap in `Math.min` would give results that no run with the student's own cap has, such as too short a pause. */
function lowestCap({ isCap, valueSlot }: ProbedBound, seen: readonly Observations[]): number {
  return isCap === true
    ? Math.ceil(Math.min(...seen.flatMap((own) => own[valueSlot]?.low ?? [])))
    : 0;
}

const highestIn = (seen: Observations, bounds: readonly ProbedBound[]): number =>
  Math.max(0, ...bounds.map(({ valueSlot }) => seen[valueSlot]?.high ?? 0));

/** A round number of about an eighth of the highest value, so that several tests get past it. A small value is only halved. */
function lowerThan(highest: number, bounds: readonly ProbedBound[]): number | undefined {
  const most = Math.floor(Math.max(highest / 8, Math.min(highest / 2, 8)));
  if (most < 1) return undefined;
  if (bounds.some(({ operator }) => String(operator).startsWith('&')))
    return 2 ** Math.floor(Math.log2(most + 1)) - 1;
  return most - (most % 10 ** (String(most).length - 1));
}

function withNumber(file: SourceFile, places: readonly WrittenNumber[], to: number): string {
  let { text } = file;
  const own = places.filter((place) => place.file.path === file.path);
  for (const { node } of own.toSorted((a, b) => startOf(b.node) - startOf(a.node)))
    text = `${text.slice(0, startOf(node))}${to}${text.slice(endOf(node))}`;
  return text;
}

async function untilFailure(run: TestRun): Promise<Pick<LoweredLimit, 'passedTests' | 'failure'>> {
  // The student cannot replay a trace of edited code.
  const brief = { ...run, traceDir: undefined, twice: false, briefAboveEvents: 0 };
  const passedTests: string[] = [];
  for (const test of run.tests) {
    const [{ failure } = {}] = await runTests({ ...brief, tests: [test] });
    if (failure !== undefined)
      return { passedTests, failure: { test: test.id, sentence: failure.violation.sentence } };
    passedTests.push(test.id);
  }
  return { passedTests };
}
