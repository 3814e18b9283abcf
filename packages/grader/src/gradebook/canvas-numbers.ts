// The name of a Canvas file has its student's number and name. If somebody has sorted only one column of the roster, the two lead
// to different students.

import type { HandIn } from '../class/records.ts';
import { linesOfStudentSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { alone, StudentIndex } from './student-index.ts';

/**
 * Returns a function that says why a hand-in may not be that of the student who has its number on Canvas.
 *
 * @param seen the lines of earlier rosters: a student may have had a classmate's name
 */
export function canvasDoubts(
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn, student: Student) => string | undefined {
  if (handIns.every(({ who }) => who?.canvasId === undefined)) return () => undefined;
  const index = new StudentIndex(roster.map((student) => [alone(student)]));
  const linesOf = linesOfStudentSearch(roster, seen);
  return ({ who: { canvasId, name } = {} }, student) => {
    if (canvasId === undefined || name === undefined || canvasId !== student.canvasId)
      return undefined;
    const named = index.byName(name).flat();
    const [other] = named;
    // A roster without names has the id in their place.
    if (other === undefined || student.name === student.id) return undefined;
    if (named.some(({ id }) => id === student.id)) return undefined;
    const earlier = linesOf(student).filter((line) => line.id === student.id);
    return new StudentIndex([earlier]).byName(name).length > 0
      ? undefined
      : `its number on Canvas is that of ${student.id}, and its name that of ${other.id}`;
  };
}
