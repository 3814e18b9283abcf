import type { HandIn } from '../class/records.ts';
import type { Verdict } from '../grade/verdict.ts';
import { inPoints, points, pointsText, sumOf } from './points.ts';
import type { Rubric } from './rubric.ts';
import type { Override, Voided } from './rulings.ts';
import { nameForStudent } from './test-name.ts';
import type { PartWorth, TestWorth } from './worth.ts';

/** One step in the computation of a score. The points of all steps add up to it. */
export interface Line {
  readonly kind:
    | 'part'
    | 'withheld'
    | 'voided'
    | 'override'
    | 'extra'
    | 'cap'
    | 'scale'
    | 'late'
    | 'note';
  readonly text: string;
  /** Added to the score; may be negative. */
  readonly points: number;
}

/** The points of one test. */
export interface TestScore extends TestWorth {
  /** `waiting`: there is no verdict yet, or the grader failed. */
  readonly status: 'passed' | 'failed' | 'not-run' | 'waiting';
  readonly verdict: Verdict | undefined;
  readonly earned: number;
  /** Why the points differ from the verdict. */
  readonly because: string | undefined;
  readonly isVoided: boolean;
  /** Present if the test passed, and a rule of its part withholds its points. */
  readonly isWithheld?: true;
}

/** The score of a submission before lateness. */
export interface Score {
  readonly tests: readonly TestScore[];
  readonly lines: readonly Line[];
  readonly earned: number;
  /** Most points without extra credit. */
  readonly worth: number;
  /** Number of tests whose missing verdict can change the score. */
  readonly waiting: number;
}

export interface ScoreInput {
  /** Undefined if nothing was handed in. */
  readonly handIn: HandIn | undefined;
  readonly verdicts: ReadonlyMap<string, Verdict>;
  readonly worth: readonly PartWorth[];
  readonly rubric: Rubric;
  readonly voided: ReadonlyMap<string, Voided>;
  /** This student's overrides. */
  readonly overrides: readonly Override[];
}

/** Computes points from verdicts, with every step. */
export function scoreOf(input: ScoreInput): Score {
  const { worth, rubric } = input;
  const lines: Line[] = [];
  const tests: TestScore[] = [];
  const passed = new Map<string, boolean>();
  const sums = new Map<string, number>();
  let waiting = 0;
  // Score a part after the parts that it needs.
  for (const part of inOrderOfNeeds(worth, rubric)) {
    const unmetNeeds = (rubric.parts[part.part]?.needs ?? []).filter(
      (needed) => passed.get(needed) === false,
    );
    const ofPart = scorePart(input, part, unmetNeeds);
    tests.push(...ofPart.tests);
    lines.push(...ofPart.lines);
    passed.set(part.part, ofPart.passes);
    sums.set(part.part, ofPart.earned);
    waiting += ofPart.waiting;
  }
  const order = new Map(worth.flatMap((part) => part.tests).map(({ test }, at) => [test.id, at]));
  const full = sumOf(worth.map((part) => part.points));
  const plain = sumOf([...sums.values()]);
  const capped = rubric.cap === undefined ? plain : Math.min(plain, rubric.cap);
  if (capped < plain) {
    lines.push({
      kind: 'cap',
      text: `No score is more than ${pointsText(capped)}`,
      points: points(capped - plain),
    });
  }
  const scaled = scale(capped, full, rubric);
  if (scaled.line !== undefined) lines.push(scaled.line);
  return {
    tests: tests.toSorted(
      (one, other) => (order.get(one.test.id) ?? 0) - (order.get(other.test.id) ?? 0),
    ),
    lines,
    earned: scaled.earned,
    worth: rubric.outOf ?? full,
    waiting,
  };
}

function inOrderOfNeeds(worth: readonly PartWorth[], { parts }: Rubric): readonly PartWorth[] {
  const ordered: PartWorth[] = [];
  const visit = (part: PartWorth): void => {
    if (ordered.includes(part)) return;
    for (const needed of parts[part.part]?.needs ?? []) {
      const other = worth.find((candidate) => candidate.part === needed);
      // Reading the rubric has refused cycles.
      if (other !== undefined && other !== part) visit(other);
    }
    ordered.push(part);
  };
  worth.forEach(visit);
  return ordered;
}

interface PartScore {
  readonly tests: readonly TestScore[];
  readonly lines: readonly Line[];
  readonly earned: number;
  readonly passes: boolean;
  readonly waiting: number;
}

function scorePart(
  { handIn, verdicts, worth: parts, rubric, voided, overrides }: ScoreInput,
  part: PartWorth,
  unmetNeeds: readonly string[],
): PartScore {
  const { allOrNothing = false, passPercent = 100, cap } = rubric.parts[part.part] ?? {};
  const isHandedIn = handIn !== undefined;
  const decidesOtherPoints =
    allOrNothing || Object.values(rubric.parts).some(({ needs }) => needs.includes(part.part));
  const results = part.tests.map((worth) => {
    const result = statusOf(handIn, verdicts.get(worth.test.id));
    const isVoided = isHandedIn && voided.has(worth.test.id);
    const byHand = overrides.find(({ test }) => test === worth.test.id)?.points;
    const hasFullOverride = byHand !== undefined && byHand >= worth.points && byHand > 0;
    const countsAsPassed = result.status === 'passed' || isVoided || hasFullOverride;
    const isDecided = countsAsPassed || (byHand !== undefined && !decidesOtherPoints);
    return { worth, ...result, isVoided, countsAsPassed, isDecided };
  });
  const isAllWithheld = allOrNothing && !passes(results, 100);
  const allTests = parts.flatMap(({ tests }) => tests.map(({ test }) => test));
  const lines: Line[] = [];
  const tests = results.map(({ worth, status, verdict, isVoided }): TestScore => {
    const { test, points: value } = worth;
    const base = { ...worth, status, verdict, isVoided };
    const byHand = overrides.find((override) => override.test === test.id);
    if (byHand !== undefined) {
      return {
        ...base,
        earned: byHand.points,
        because: `${inPoints(byHand.points)} by ${byHand.by}: ${byHand.why}`,
      };
    }
    if (isVoided) {
      const why = voided.get(test.id)?.why ?? '';
      return { ...base, earned: value, because: `The test is void and counts for all: ${why}` };
    }
    if (status !== 'passed') return { ...base, earned: 0, because: undefined };
    if (unmetNeeds.length > 0) {
      const because = `Part ${part.part} is not counted until part ${unmetNeeds.join(' and ')} passes`;
      return { ...base, earned: 0, because, isWithheld: true };
    }
    if (isAllWithheld) {
      const because = `Part ${part.part} counts when all of its tests pass`;
      return { ...base, earned: 0, because, isWithheld: true };
    }
    return { ...base, earned: value, because: undefined };
  });
  const plain = tests.filter(({ because, status }) => because === undefined && status === 'passed');
  for (const [isExtra, kind] of [
    [false, 'part'],
    [true, 'extra'],
  ] as const) {
    if (!part.tests.some((test) => test.isExtra === isExtra)) continue;
    const own = plain.filter((test) => test.isExtra === isExtra);
    const all = results.filter(({ worth }) => worth.isExtra === isExtra);
    const done = all.filter(({ status }) => status === 'passed').length;
    const decided = all.filter(
      ({ worth, isVoided }) => isVoided || overrides.some(({ test }) => test === worth.test.id),
    );
    const byDecision =
      decided.length === 0 ? '' : ' (the points of void and overridden tests follow)';
    const title = isExtra ? `Part ${part.part}, extra credit` : `Part ${part.part}`;
    lines.push({
      kind,
      text: `${title}: ${isHandedIn ? `${done} of ${all.length} tests pass` : 'no hand-in counts'}${byDecision}`,
      points: sumOf(own.map(({ earned }) => earned)),
    });
  }
  const kept = tests.filter(({ isWithheld }) => isWithheld);
  if (kept.length > 0) lines.push(withheld(part, kept, unmetNeeds));
  for (const { test, earned, because, isVoided } of tests) {
    const byHand = overrides.find((override) => override.test === test.id);
    if (byHand === undefined && !isVoided) continue;
    lines.push({
      kind: byHand === undefined ? 'voided' : 'override',
      text: `${nameForStudent(test, allTests)}: ${because ?? ''}`,
      points: earned,
    });
  }
  const sum = sumOf(tests.map(({ earned }) => earned));
  const earned = cap === undefined ? sum : Math.min(sum, cap);
  if (earned < sum) {
    const text = `Part ${part.part} gives at most ${inPoints(earned)}`;
    lines.push({ kind: 'cap', text, points: points(earned - sum) });
  }
  return {
    tests,
    lines,
    earned,
    passes: unmetNeeds.length === 0 && passes(results, passPercent),
    waiting: results.filter((one) => one.status === 'waiting' && !one.isDecided).length,
  };
}

function withheld(
  part: PartWorth,
  tests: readonly TestScore[],
  unmetNeeds: readonly string[],
): Line {
  const value = sumOf(tests.map((test) => test.points));
  const why =
    unmetNeeds.length > 0
      ? `until part ${unmetNeeds.join(' and ')} passes`
      : 'until all tests of the part pass';
  return {
    kind: 'withheld',
    text: `Part ${part.part}: ${inPoints(value)} withheld ${why}`,
    points: 0,
  };
}

/** Whether a share of a part passes. Extra credit is optional, unless the part has nothing else. */
function passes(
  all: readonly { readonly worth: TestWorth; readonly countsAsPassed: boolean }[],
  percent: number,
): boolean {
  const regular = all.filter(({ worth }) => !worth.isExtra);
  const required = regular.length > 0 ? regular : all;
  const done = required.filter(({ countsAsPassed }) => countsAsPassed);
  if (percent === 100) return done.length === required.length;
  const hasPoints = required.some(({ worth }) => worth.ownPoints > 0);
  const weightOf = (tests: typeof all): number =>
    tests.reduce((sum, { worth }) => sum + (hasPoints ? worth.ownPoints : 1), 0);
  return points((100 * weightOf(done)) / weightOf(required)) >= points(percent);
}

function statusOf(
  handIn: HandIn | undefined,
  verdict: Verdict | undefined,
): Pick<TestScore, 'status' | 'verdict'> {
  // A refused hand-in has no verdicts to wait for.
  if (handIn === undefined || handIn.submission === '')
    return { status: 'not-run', verdict: undefined };
  if (verdict === undefined || verdict.status === 'error' || verdict.why === 'cancelled') {
    return { status: 'waiting', verdict };
  }
  return { status: verdict.status, verdict };
}

function scale(
  earned: number,
  full: number,
  { outOf }: Rubric,
): { readonly earned: number; readonly line?: Line } {
  if (outOf === undefined || full === 0 || outOf === full) return { earned };
  const scaled = points((earned * outOf) / full);
  const text = `${pointsText(earned)} of ${pointsText(full)}, as a share of ${pointsText(outOf)}`;
  return { earned: scaled, line: { kind: 'scale', text, points: points(scaled - earned) } };
}
