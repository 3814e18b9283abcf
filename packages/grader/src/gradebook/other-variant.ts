import { isVariantProblem } from '../intake/variant.ts';
import type { StudentGrade } from './student-grade.ts';

/**
 * Whether the hand-in that counts was made for another variant, and no override has set points. Its student has no score: the
 * staff may have graded with the wrong course.
 */
export function isOfOtherVariant({ attempt, lines }: StudentGrade): boolean {
  return (
    isVariantProblem(attempt?.handIn.problem) && !lines.some(({ kind }) => kind === 'override')
  );
}
