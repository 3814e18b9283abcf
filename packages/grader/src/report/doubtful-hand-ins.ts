// Finds hand-ins that count for a student, but may not be the work that the student wants graded.

import { pointsText } from '../gradebook/points.ts';
import type { Rubric } from '../gradebook/rubric.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { keyOf } from '../gradebook/student-index.ts';

/** The reasons to check whether the right hand-in counts. */
export function doubtfulHandIns(
  grade: StudentGrade,
  rubric: Rubric,
  isScoreSet: boolean,
): readonly string[] {
  // A score that was set by hand depends on no hand-in, but a shared name concerns another student, too.
  const own = isScoreSet ? [] : [takenBack(grade, rubric), draft(grade)];
  return [...own, sharedFileName(grade)].filter((doubt) => doubt !== undefined);
}

function takenBack({ attempt, attempts }: StudentGrade, { counts }: Rubric): string | undefined {
  if (attempt?.handIn.takenBack === undefined) return undefined;
  const active = attempts.findLast(({ handIn }) => handIn.takenBack === undefined);
  // A partner on the roster still has it, or the student has it under another email.
  if (active?.handIn.submission === attempt.handIn.submission) return undefined;
  const isForOlder = attempt.handIn.takenBack === 'for-older';
  if (isForOlder && counts !== 'last') return undefined;
  const change = isForOlder ? 'has an older one in its place' : 'lists it without them';
  const other =
    active === undefined
      ? ''
      : `. Hand-in ${attempts.indexOf(active) + 1} would earn ${pointsText(active.points)}`;
  return `hand-in ${attempts.indexOf(attempt) + 1} counts, but an export of Gradescope that was graded later ${change}${other}. To follow that export, override the score`;
}

/** A line of whose.csv also takes later files of its name, and many students call theirs `raft.zip`. A platform's files name their student. */
function sharedFileName({ attempts }: StudentGrade): string | undefined {
  const plain = attempts.map(({ handIn }) => handIn).filter(({ who }) => who === undefined);
  for (const { student, belongsTo } of plain) {
    const same = plain.filter((one) => keyOf(one.student) === keyOf(student));
    if (belongsTo === undefined || same.length < 2) continue;
    return `whose.csv gives them all ${same.length} hand-ins named ${student}. If those are of different students, write nobody there, name each file by its student, and grade them again`;
  }
  return undefined;
}

function draft({ attempt }: StudentGrade): string | undefined {
  return attempt?.handIn.isDraft === true
    ? 'the hand-in that counts is a draft: by Moodle’s worksheet, it was not submitted'
    : undefined;
}
