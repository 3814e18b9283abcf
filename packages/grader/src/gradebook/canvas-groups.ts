// In a group assignment, Canvas names a file after the group, with the number of one member. Its gradebook has no groups.

import type { Gradebook } from './gradebook.ts';
import type { Student } from './roster.ts';
import { StudentIndex } from './student-index.ts';

const MOST_TOLD = 3;

/** Names the files of Canvas that may be those of groups, whose other members would get no points. */
export function canvasGroupWarnings({ students }: Gradebook): readonly string[] {
  if (students.every(({ attempts }) => attempts.length > 0)) return [];
  const pairs = students.flatMap(({ student, attempt }) => {
    const { who: { canvasId, name } = {}, belongsTo } = attempt?.handIn ?? {};
    if (canvasId === undefined || !name || belongsTo !== undefined) return [];
    // A roster without names has the id in their place.
    if (student.group !== undefined || student.name === student.id) return [];
    return mayBeNameOf(name, student) ? [] : `${name} for ${student.id}`;
  });
  if (pairs.length === 0) return [];
  const more = pairs.length > MOST_TOLD ? ` and ${pairs.length - MOST_TOLD} more` : '';
  return [
    `These files of Canvas count for one student, but have another name: ${pairs.slice(0, MOST_TOLD).join(', ')}${more}. If they are of groups, give the roster a column "group". Otherwise the partners get no points.`,
  ];
}

/** Canvas writes the words of a name without spaces. One of them may have changed. */
function mayBeNameOf(name: string, student: Student): boolean {
  const words = student.name.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  return (
    words.some((word) => name.toLowerCase().includes(word)) ||
    new StudentIndex([[student]]).byName(name).length > 0
  );
}
