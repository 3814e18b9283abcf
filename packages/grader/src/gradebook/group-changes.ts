// A group's hand-ins belong to its present members. So new teams for the next assignment would also move the scores of this one.

import { linesOfStudentSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { keyOf } from './student-index.ts';

const MOST_IDS = 6;

/**
 * Warns of students who have left a group during a round. A group that only has a new name needs no warning.
 *
 * @param seen the lines of the round's rosters
 */
export function groupChangeWarnings(
  roster: readonly Student[],
  seen: readonly Student[],
): readonly string[] {
  const linesOf = linesOfStudentSearch(roster, seen);
  const everIn = new Map<string, Set<Student>>();
  for (const student of roster) {
    for (const { group } of linesOf(student)) {
      if (group !== undefined)
        everIn.set(keyOf(group), (everIn.get(keyOf(group)) ?? new Set()).add(student));
    }
  }
  const present = new Set(roster.map(({ group = '' }) => keyOf(group)));
  const moved = new Set(
    [...everIn].flatMap(([name, members]) => {
      const left = [...members].filter(({ group = '' }) => keyOf(group) !== name);
      const groups = new Set(left.map(({ group = '' }) => keyOf(group)));
      const isRenamed = !present.has(name) && groups.size === 1 && !groups.has('');
      return isRenamed ? [] : left.map(({ id }) => id);
    }),
  );
  if (moved.size === 0) return [];
  const more = moved.size > MOST_IDS ? ` and ${moved.size - MOST_IDS} more` : '';
  return [
    `The group of ${[...moved].slice(0, MOST_IDS).join(', ')}${more} has changed during this round, and scores follow the present groups. If those are for the next assignment, put the old ones back until its round has begun.`,
  ];
}
