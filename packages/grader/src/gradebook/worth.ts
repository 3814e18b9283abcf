import type { Round, RoundTest } from '../class/records.ts';
import { divide, points as rounded, sumOf } from './points.ts';
import type { Rubric } from './rubric.ts';

/** The lab's own points, by the test's id. */
export type LabPoints = Readonly<Record<string, number>>;

/** The points of a test in a round. */
export interface TestWorth {
  readonly test: RoundTest;
  readonly points: number;
  /** The test's own points, before it gets a rounded share of its part's. */
  readonly ownPoints: number;
  readonly isExtra: boolean;
}

/** The points of a part, with its tests in the order of the round. */
export interface PartWorth {
  readonly part: string;
  readonly tests: readonly TestWorth[];
  /** Without extra credit. */
  readonly points: number;
}

/**
 * The points of each test: from the rubric, else from the lab, else 1. If the rubric
 * has points for a part, its tests share those in proportion.
 */
export function worthOf(
  { tests }: Pick<Round, 'tests'>,
  rubric: Rubric,
  labPoints: LabPoints = {},
): readonly PartWorth[] {
  return [...grouped(tests)].map(([part, members]) => {
    const partRubric = rubric.parts[part];
    const ownPoints = members.map(
      ({ id, isHidden }) =>
        rubric.tests[id]?.points ?? (isHidden ? rubric.hiddenPoints : (labPoints[id] ?? 1)),
    );
    const isExtra = members.map(
      ({ id }) => partRubric?.extraCredit === true || rubric.tests[id]?.extraCredit === true,
    );
    // Extra credit has its own points and no share of the part's.
    const sharesPartPoints = members.map(
      (_, index) => isExtra[index] === (partRubric?.extraCredit ?? false),
    );
    const shares =
      partRubric?.points === undefined
        ? ownPoints
        : divide(
            partRubric.points,
            ownPoints.map((value, index) => (sharesPartPoints[index] === true ? value : 0)),
          );
    const worth = members.map((test, index): TestWorth => ({
      test,
      points: (sharesPartPoints[index] === true ? shares[index] : ownPoints[index]) ?? 0,
      ownPoints: ownPoints[index] ?? 0,
      isExtra: isExtra[index] === true,
    }));
    const points = sumOf(worth.filter((test) => !test.isExtra).map((test) => test.points));
    return { part, tests: worth, points };
  });
}

/** The most points that a student can earn: in the whole round, extra credit included, or for one test. */
export function mostPoints(
  round: Pick<Round, 'tests'>,
  rubric: Rubric,
  labPoints?: LabPoints,
  id?: string,
): number {
  const parts = worthOf(round, rubric, labPoints);
  const tests = parts.flatMap((part) => part.tests);
  if (id !== undefined) return tests.find(({ test }) => test.id === id)?.points ?? 0;
  const all = sumOf(tests.map((test) => test.points));
  const capped = Math.min(all, rubric.cap ?? all);
  const full = sumOf(parts.map((part) => part.points));
  return rubric.outOf === undefined || full === 0
    ? capped
    : rounded((capped * rubric.outOf) / full);
}

function grouped(tests: readonly RoundTest[]): ReadonlyMap<string, RoundTest[]> {
  const groups = new Map<string, RoundTest[]>();
  for (const test of tests) {
    const group = groups.get(test.part);
    if (group === undefined) groups.set(test.part, [test]);
    else group.push(test);
  }
  return groups;
}
