// Finds doubtful times that only a comparison with other students shows.

import { gradescopeFolder } from '../class/later-export.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';

/** Returns a function that gives the reason to check a student's time, if there is one. */
export function classTimeDoubts(
  students: readonly StudentGrade[],
): (grade: StudentGrade) => string | undefined {
  const hasTimes = students.some(({ attempt }) => attempt?.handIn.handedInAt !== undefined);
  const byFolder = Map.groupBy(students, folderOf);
  return (grade) => {
    const folder = folderOf(grade);
    if (folder !== undefined) return unsharedTime(grade, byFolder.get(folder) ?? []);
    return hasTimes ? vanishedTime(grade) : undefined;
  };
}

/** The hand-in that counts, or else the latest. */
const decisive = ({ attempt, attempts }: StudentGrade) => attempt ?? attempts.at(-1);

function folderOf(grade: StudentGrade): string | undefined {
  const attempt = decisive(grade);
  return attempt && gradescopeFolder(attempt.handIn);
}

/** Gradescope's roster has no groups, so partners share a submission, but not their extensions. */
function unsharedTime(grade: StudentGrade, partners: readonly StudentGrade[]): string | undefined {
  const daysOf = (one: StudentGrade): number => decisive(one)?.lateness.days ?? 0;
  const partner = partners.find((other) => daysOf(other) < daysOf(grade));
  return (
    partner &&
    `counts as late, but ${partner.student.id} handed it in with them, and has more time. To share that time, give both the same group on the roster`
  );
}

/** Moodle's worksheet has a time for each submission. */
function vanishedTime({ attempt }: StudentGrade): string | undefined {
  if (attempt?.handIn.who?.moodleParticipant === undefined) return undefined;
  const { handedInAt, listedTimes = [] } = attempt.handIn;
  return handedInAt === undefined && listedTimes.length > 0
    ? 'only an earlier table has a time for the hand-in that counts: the student may have removed it on Moodle'
    : undefined;
}
