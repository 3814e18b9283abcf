import { loadRewritten, type ProbedCode } from '../lines/probed-code.ts';
import type { Subject } from '../subject/subject.ts';
import {
  type BranchText,
  CoveredSource,
  type ProbedBound,
  type SourceText,
} from './covered-source.ts';
import { merged, type Observations, observe } from './observations.ts';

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
  /** Other comparisons with `<`, `<=`, `>` or `>=` that always had one result, such as a countdown or a deadline. */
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
}

/** Loads a lab's code for `netsplit test --coverage`. @throws {SubjectError} */
export async function loadCovered(code: ProbedCode): Promise<CoveredCode> {
  const source = new CoveredSource();
  const seen: Observations = [];
  const subject = await loadRewritten(code, (file) => source.rewrite(file), {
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
  return { subject, seen, gapsAfter: (all) => gapsOf(source, merged(all)) };
}

function gapsOf(
  { bounds, branches, comparisons, unreadFiles }: CoveredSource,
  seen: Observations,
): CoverageGaps {
  const hasRun = (slot: number): boolean => seen[slot] !== undefined;
  const limits = bounds.flatMap((bound) => unreached(bound, seen) ?? []);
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

function unreached(
  { valueSlot, boundSlot, operator, isInclusive, value, source }: ProbedBound,
  seen: Observations,
): UnreachedLimit | undefined {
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
  return isLimit && isBelow ? { ...source, value, highest, limit } : undefined;
}
