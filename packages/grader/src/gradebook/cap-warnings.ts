import type { Gradebook } from './gradebook.ts';
import { sumOf } from './points.ts';

/** Warns if caps keep a right solution below the points of the round. */
export function capWarnings({ rubric, worth }: Gradebook): readonly string[] {
  const full = sumOf(worth.map(({ points }) => points));
  const ofParts = worth.map(({ part, tests }) =>
    Math.min(sumOf(tests.map(({ points }) => points)), rubric.parts[part]?.cap ?? Infinity),
  );
  const best = Math.min(sumOf(ofParts), rubric.cap ?? Infinity);
  if (best >= full) return [];
  return [
    `A solution that passes all tests earns only ${best} of ${full} points, because a cap does not lower the total. Give the parts "points" in rubric.json, and mark optional tests as "extraCredit".`,
  ];
}
