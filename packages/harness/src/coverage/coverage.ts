import { loadRewritten, type ProbedCode } from '../lines/probed-code.ts';
import type { Subject } from '../subject/subject.ts';
import type { LabTest } from '../testing/lab-test.ts';
import {
  type BranchText,
  CoveredSource,
  type ProbedBound,
  type SourceText,
} from './covered-source.ts';
import { DurationWatch } from './durations.ts';
import { type LoweredLimit, type LoweringRun, lowerLimits } from './lower-limit.ts';
import { merged, type Observations, observe } from './observations.ts';
import { isNumberOf, type WrittenNumber } from './written-numbers.ts';

/** An expression whose value stayed below a constant in all runs. */
export interface UnreachedLimit extends SourceText {
  /** The text of the value: `this.tries`. */
  readonly value: string;
  readonly highest: number;
  readonly limit: number;
}

/** The parts of some code that its tests say nothing about. */
export interface CoverageGaps {
  readonly limits: readonly UnreachedLimit[];
  /** Other comparisons with `<`, `<=`, `>` or `>=` that always had one result. */
  readonly oneSided: readonly (SourceText & { readonly result: boolean })[];
  /** Of code that never ran, only the first statement or the outermost body is listed. */
  readonly neverRun: readonly BranchText[];
  /** Files that could not be measured. */
  readonly unreadFiles: readonly string[];
}

/** Code that notes which of its parts run. */
export interface CoveredCode {
  /** Run the tests on this. */
  readonly subject: Subject;
  /** Grows with each run of `subject`. */
  readonly seen: Observations;
  /** @param seen of this or of other loads of the same code */
  gapsAfter(seen: readonly Observations[]): CoverageGaps;
  /** Lowers each unreached limit in turn, and runs tests that then get past it. @param seen by each test */
  lowerLimits(
    seen: ReadonlyMap<LabTest, Observations>,
    run: LoweringRun,
  ): AsyncIterable<LoweredLimit>;
}

/** Loads a lab's code for `netsplit test --coverage`. @throws {SubjectError} */
export async function loadCovered(code: ProbedCode): Promise<CoveredCode> {
  const source = new CoveredSource();
  const seen: Observations = [];
  /** The first term of each difference, until the second is known. */
  const terms = new Map<number, number>();
  const term = (sign: 1 | -1) => (slot: number, value: unknown) => {
    const own = typeof value === 'number' ? sign * value : NaN;
    const other = terms.get(slot);
    if (terms.delete(slot)) observe(seen, slot, own + (other ?? 0));
    else terms.set(slot, own);
    return value;
  };
  const durations = new DurationWatch(seen);
  const subject = await loadRewritten(code, (file) => source.rewrite(file), {
    duration: durations.probe,
    countedDown: (slot: number, left: number, startSlot: number, isBeforeStep: boolean) => {
      observe(seen, slot, (seen[startSlot]?.high ?? NaN) - left + Number(isBeforeStep));
      return left;
    },
    plus: term(1),
    minus: term(-1),
    number: (slot: number, value: unknown) => {
      observe(seen, slot, value);
      return value;
    },
    outcome: (slot: number, value: boolean) => {
      observe(seen, slot, Number(value));
      return value;
    },
    length: (slot: number, value: unknown) => {
      observe(seen, slot, Array.isArray(value) || typeof value === 'string' ? value.length : NaN);
      return value;
    },
  });
  return {
    subject: durations.watching(subject),
    seen,
    gapsAfter: (all) => gapsOf(source, merged(all)),
    lowerLimits(byTest, run) {
      const all = merged([...byTest.values()]);
      const bounds = unreachedBounds(source, all).map((bound) => ({
        ...bound,
        places: placesOf(bound, source, all),
      }));
      return lowerLimits(code, bounds, byTest, run);
    },
  };
}

function gapsOf(covered: CoveredSource, seen: Observations): CoverageGaps {
  const { branches, comparisons, unreadFiles } = covered;
  const hasRun = (slot: number): boolean => seen[slot] !== undefined;
  const limits = unreachedBounds(covered, seen).map(({ source, value, highest, limit }) => ({
    ...source,
    value,
    highest,
    limit,
  }));
  const listed = new Set(limits.map(keyOf));
  return {
    limits,
    oneSided: comparisons.flatMap(({ slot, source }) => {
      const { low = 0, high = 1 } = seen[slot] ?? {};
      return low === high && !listed.has(keyOf(source)) ? { ...source, result: high === 1 } : [];
    }),
    neverRun: branches
      .filter(({ slot, after }) => !hasRun(slot) && (after === undefined || hasRun(after)))
      .map(({ source }) => source),
    unreadFiles,
  };
}

const keyOf = ({ file, line, text }: SourceText): string => `${file}:${line} ${text}`;

/** A comparison with 0 or 1 asks whether something exists, and is no limit. */
const LOWEST_LIMIT = 2;

type UnreachedBound = ProbedBound & Pick<UnreachedLimit, 'highest' | 'limit'>;

/** If an expression has two unreached readings, the later one counts: it names the written number. */
function unreachedBounds({ bounds }: CoveredSource, seen: Observations): readonly UnreachedBound[] {
  const all = bounds.flatMap((bound) => unreached(bound, seen) ?? []);
  return [...new Map(all.map((bound) => [bound.expression, bound])).values()];
}

/** A name may have several meanings, so a named number counts only if it had the limit's value. */
function placesOf(
  { written, scopes, limit }: UnreachedBound,
  { numbers }: CoveredSource,
  seen: Observations,
): readonly WrittenNumber[] {
  return numbers
    .filter((number) => isNumberOf(number, written, scopes))
    .filter(({ slot }) => slot === undefined || seen[slot]?.high === limit);
}

function unreached(bound: ProbedBound, seen: Observations): UnreachedBound | undefined {
  const { valueSlot, boundSlot, operator, isInclusive } = bound;
  const [values, bounds] = [seen[valueSlot], seen[boundSlot]];
  if (values === undefined || bounds === undefined) return undefined;
  const [highest, limit] = [values.high, bounds.high];
  const isMask = operator === '&' || operator === '&=';
  const wraps = isMask || operator === '%' || operator === '%=';
  // A negative number may have wrapped, and `& 4` tests a flag.
  if (wraps && values.low < 0) return undefined;
  if (isMask && !Number.isInteger(Math.log2(limit + 1))) return undefined;
  const isLimit = limit === bounds.low && Number.isFinite(limit) && limit >= LOWEST_LIMIT;
  const isBelow = isInclusive ? highest <= limit : highest < limit;
  return isLimit && isBelow ? { ...bound, highest, limit } : undefined;
}
