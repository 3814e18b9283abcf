import { basename } from 'node:path';
import type { Unclaimed } from '../gradebook/attribution.ts';
import type { Student } from '../gradebook/roster.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { StudentIndex } from '../gradebook/student-index.ts';

/** Finds the students without a hand-in whose name fits a file that a person gave to somebody else, perhaps before they enrolled. */
export function reassignedFiles(
  grades: readonly StudentGrade[],
  unclaimed: readonly Unclaimed[],
): ReadonlyMap<Student, string> {
  const missing = grades.filter(({ attempts }) => attempts.length === 0);
  const index = new StudentIndex(missing.map(({ student }) => [student]));
  const all = [...grades.flatMap(({ attempts }) => attempts), ...unclaimed];
  const found = new Map<Student, string>();
  for (const { handIn } of all) {
    if (handIn.belongsTo === undefined) continue;
    const why = `${basename(handIn.path)} fits their name, but whose.csv gives it to ${handIn.belongsTo}`;
    for (const student of index.ownersOf(handIn).flat()) found.set(student, why);
  }
  return found;
}
