// In a group assignment, Canvas and Brightspace name a file after the group and one member. Their gradebooks have no groups.

import type { PlatformStudent } from '../class/records.ts';
import type { Gradebook } from './gradebook.ts';
import type { Student } from './roster.ts';
import { StudentIndex } from './student-index.ts';

const MOST_TOLD = 3;

/** Names the files that may be those of groups, whose other members would get no points. */
export function groupFileWarnings({ students }: Gradebook): readonly string[] {
  if (students.every(({ attempts }) => attempts.length > 0)) return [];
  const pairs = students.flatMap(({ student, attempt }) => {
    const { who, belongsTo } = attempt?.handIn ?? {};
    if (who === undefined || belongsTo !== undefined || student.group !== undefined) return [];
    return mayBeOfGroup(who, student) ? `${who.name} for ${student.id}` : [];
  });
  if (pairs.length === 0) return [];
  const more = pairs.length > MOST_TOLD ? ` and ${pairs.length - MOST_TOLD} more` : '';
  return [
    `These files count for one student, but may be those of groups: ${pairs.slice(0, MOST_TOLD).join(', ')}${more}. Partners get points only if the roster has a column "group".`,
  ];
}

function mayBeOfGroup(
  { canvasId, brightspaceId, name }: PlatformStudent,
  student: Student,
): boolean {
  if (!name) return false;
  if (brightspaceId !== undefined) return name.includes(' - ') && !student.name.includes(' - ');
  // A roster without names has the id in their place.
  return canvasId !== undefined && student.name !== student.id && !mayBeNameOf(name, student);
}

/** Canvas writes the words of a name without spaces. One of them may have changed. */
function mayBeNameOf(name: string, student: Student): boolean {
  const words = student.name.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  return (
    words.some((word) => name.toLowerCase().includes(word)) ||
    new StudentIndex([[student]]).byName(name).length > 0
  );
}
