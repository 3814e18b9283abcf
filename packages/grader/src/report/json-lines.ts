import type { Gradebook } from '../gradebook/gradebook.ts';
import { PLAIN_RUBRIC } from '../gradebook/rubric.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { whyNoScore } from './imported-score.ts';
import { reportedTests } from './reported-test.ts';

/** A gradebook as JSON, one student in each line. For the staff. */
export function jsonLines(book: Gradebook): string {
  return book.students.map((grade) => `${JSON.stringify(gradeRecord(grade, book))}\n`).join('');
}

/** A student’s grade as data, for the staff. */
export function gradeRecord(
  grade: StudentGrade,
  { round, rubric }: Pick<Gradebook, 'round'> & Partial<Pick<Gradebook, 'rubric'>>,
): object {
  const { student, partners, attempt, attempts } = grade;
  return {
    netsplitGrade: 1,
    round: round.name,
    lab: round.lab,
    student,
    partners: partners.map(({ id }) => id),
    points: grade.points,
    worth: grade.worth,
    waiting: grade.waiting,
    whyNoScore: whyNoScore(grade, rubric ?? PLAIN_RUBRIC) ?? null,
    lateDaysUsed: grade.lateDaysUsed,
    unsafe: grade.isUnsafe,
    submission: attempt?.handIn.submission ?? null,
    handedInAt: attempt?.handIn.handedInAt ?? null,
    lateDays: attempt?.lateness.days ?? 0,
    attempts: attempts.map(({ handIn, points, isCounted }, at) => ({
      // The reports count across a student's names and partners, and a hand-in only within its name.
      attempt: at + 1,
      submission: handIn.submission,
      handedInAt: handIn.handedInAt ?? null,
      points,
      isCounted,
    })),
    tests: reportedTests(grade, 'staff').map(
      ({ id, part, status, earned, points, message, place, why, fingerprint }) => ({
        test: id,
        part,
        status,
        points: earned,
        worth: points,
        message,
        place: place ?? null,
        why: why ?? null,
        fingerprint,
      }),
    ),
    lines: grade.lines,
    comments: grade.comments.map(({ by, text, at, test }) => ({
      by,
      text,
      at,
      test: test ?? null,
    })),
    mistakes: grade.mistakes,
  };
}
