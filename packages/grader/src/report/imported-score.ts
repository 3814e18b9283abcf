import { isOfOtherVariant } from '../gradebook/other-variant.ts';
import type { Rubric } from '../gradebook/rubric.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';

/**
 * Why a student gets no score in another system; undefined for a score that is final. The student is left out of import files: an
 * empty cell would delete the grade that is there.
 */
export function whyNoScore(
  grade: StudentGrade,
  { nothingHandedIn }: Pick<Rubric, 'nothingHandedIn'>,
): string | undefined {
  if (grade.isOpen) return 'a file that may be theirs waits in whose.csv';
  if (grade.waiting > 0) return 'tests wait for a verdict';
  const isDecided = grade.lines.some(({ kind }) => kind === 'override');
  if (grade.attempts.length === 0 && nothingHandedIn === 'blank' && !isDecided) {
    return 'handed in nothing';
  }
  return isOfOtherVariant(grade) ? grade.attempt?.handIn.problem : undefined;
}

/** Whether the pages show a number for a student. One that only waits for verdicts is shown as not final. */
export function showsScore(grade: StudentGrade, rubric: Pick<Rubric, 'nothingHandedIn'>): boolean {
  return whyNoScore({ ...grade, waiting: 0 }, rubric) === undefined;
}
