import type { Gradebook } from '@netsplit/grader';

/** Warns if caps keep a right solution below the points of the round. */
export function capWarnings({ rubric, worth }: Gradebook): readonly string[] {
  const full = sum(worth.map(({ points }) => points));
  const ofParts = worth.map(({ part, tests }) =>
    Math.min(sum(tests.map(({ points }) => points)), rubric.parts[part]?.cap ?? Infinity),
  );
  const best = Math.min(sum(ofParts), rubric.cap ?? Infinity);
  if (best >= full) return [];
  return [
    `A solution that passes all tests earns only ${best} of ${full} points, because a cap does not lower the total. Give the parts "points" in rubric.json, and mark optional tests as "extraCredit".`,
  ];
}

/** Rounds to hundredths, as the gradebook does. */
function sum(values: readonly number[]): number {
  return Math.round(100 * values.reduce((total, value) => total + value, 0)) / 100;
}
