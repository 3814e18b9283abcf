import type { StudentGrade } from '../gradebook/student-grade.ts';
import { pointsText } from '../gradebook/points.ts';

/** `+7.5`, `−2`, or an empty text for 0. */
export function signed(points: number): string {
  if (points === 0) return '';
  return points > 0 ? `+${pointsText(points)}` : `−${pointsText(-points)}`;
}

/** The steps to a score in plain text, one in each line. */
export function scoreSteps({ lines, points, worth, isUnsafe }: StudentGrade): string {
  const width = Math.max(6, ...lines.map((line) => signed(line.points).length));
  return [
    ...lines.map((line) => `${signed(line.points).padStart(width)}  ${line.text}`),
    `${pointsText(points).padStart(width)}  of ${pointsText(worth)} points in all`,
    ...(isUnsafe ? ['Graded without the jail: this result proves nothing.'] : []),
  ].join('\n');
}
