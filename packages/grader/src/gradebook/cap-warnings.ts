import type { Gradebook } from './gradebook.ts';
import { pointsText, sumOf } from './points.ts';

/** Warns of numbers in the rubric that do not give the scores that they suggest. */
export function capWarnings(book: Gradebook): readonly string[] {
  return [...unsharedPoints(book), ...capsOnTheTotal(book)];
}

function unsharedPoints({ rubric, worth }: Gradebook): readonly string[] {
  return worth.flatMap(({ part, tests }) => {
    const { points = 0, extraCredit } = rubric.parts[part] ?? {};
    const isShared = tests.some((test) => test.isExtra === extraCredit && test.points > 0);
    return points === 0 || isShared
      ? []
      : `The ${points} points of part ${part} in rubric.json go to no test: each of its tests has 0 points, or is extra credit.`;
  });
}

function capsOnTheTotal({ rubric: { parts, cap, outOf }, worth }: Gradebook): readonly string[] {
  const full = sumOf(worth.map(({ points }) => points));
  const ofParts = worth.map(({ part, tests }) =>
    Math.min(sumOf(tests.map(({ points }) => points)), parts[part]?.cap ?? Infinity),
  );
  const best = Math.min(sumOf(ofParts), cap ?? Infinity);
  if (best < full) {
    return [
      `A solution that passes all tests earns only ${best} of ${full} points, because a cap does not lower the total. Give the parts "points" in rubric.json, and mark optional tests as "extraCredit".`,
    ];
  }
  if (cap === undefined || outOf === undefined || full === 0) return [];
  const scaled = (best * outOf) / full;
  if (cap < outOf || scaled <= cap) return [];
  return [
    `A solution that passes all tests earns ${pointsText(scaled)} of ${outOf} points, because "cap" applies before "outOf". For at most ${cap}, write "cap": ${pointsText((cap * full) / outOf)} in rubric.json.`,
  ];
}
