import { attribute, UNKNOWN_NAME } from './attribution.ts';
import type { Gradebook } from './gradebook.ts';

const MOST_TOLD = 3;

/** Names the hand-ins that fit their student only by an earlier roster. That roster's line may have been a mistake. */
export function earlierNameWarnings({ students }: Gradebook): readonly string[] {
  const ownerOf = new Map(
    students.flatMap(({ student, attempts }) =>
      attempts.map(({ handIn }) => [handIn, student.group ?? student.id] as const),
    ),
  );
  const roster = students.map(({ student }) => student);
  const pairs = attribute([...ownerOf.keys()], roster)
    .unclaimed.filter(({ handIn, why }) => why === UNKNOWN_NAME && handIn.belongsTo === undefined)
    .map(({ handIn }) => `${handIn.student} for ${ownerOf.get(handIn)}`);
  const all = [...new Set(pairs)];
  if (all.length === 0) return [];
  const more = all.length > MOST_TOLD ? ` and ${all.length - MOST_TOLD} more` : '';
  return [
    `These hand-ins count by a name that their student had on an earlier roster: ${all.slice(0, MOST_TOLD).join(', ')}${more}. If one is wrong, give it a line in whose.csv, a table in the results with the columns "name" and "student".`,
  ];
}
