// Tells whether two lines of rosters are about one person. A line may change, and another export may have other columns.

import type { Student } from './roster.ts';
import { keyOf, withoutZeros } from './student-index.ts';

/** A university or a platform gives each of these numbers to one person, for good. */
const NUMBERS = ['sisId', 'canvasId', 'moodleId'] as const;

/** A roster may have one of these in the cell of each student who lacks a number or an email. */
const PLACEHOLDER = /^(#?n\/?a|none|null|unknown|tbd|0*|\?+)$/i;

export const isGiven = (cell: string | undefined): cell is string => !PLACEHOLDER.test(cell ?? '');

/** Numbers of different columns may be equal by chance, so they count only with the same name. */
export function isSamePerson(one: Student, other: Student): boolean {
  if (keyOf(one.id) === keyOf(other.id)) return true;
  if (isGiven(one.email) && keyOf(one.email) === keyOf(other.email ?? '')) return true;
  const common = commonNumbers(one, other);
  if (common.length > 0 && common.every((key) => one[key] === other[key])) return true;
  if (hasIdOf(one, other) || hasIdOf(other, one)) return true;
  const own = identifiersOf(one);
  return identifiersOf(other).some((name) => own.includes(name)) && nameOf(one) === nameOf(other);
}

/** Whether two lines have numbers of the same columns, and all of those differ. */
export function hasOtherNumbers(one: Student, other: Student): boolean {
  const common = commonNumbers(one, other);
  // A spreadsheet drops leading zeros.
  const plain = (cell = ''): string => withoutZeros(cell) ?? keyOf(cell);
  return common.length > 0 && common.every((key) => plain(one[key]) !== plain(other[key]));
}

/** Whether both lines have an email, and the two differ. */
export function hasOtherEmail(one: Student, other: Student): boolean {
  return isGiven(one.email) && isGiven(other.email) && keyOf(one.email) !== keyOf(other.email);
}

/** Whether a student has an email or a number of a line, other than its id. */
export function keepsIdentifier(line: Student, student: Student): boolean {
  return (['email', ...NUMBERS] as const).some((key) => {
    const cell = line[key];
    return (
      isGiven(cell) && keyOf(cell) !== keyOf(line.id) && keyOf(cell) === keyOf(student[key] ?? '')
    );
  });
}

function commonNumbers(one: Student, other: Student): readonly (typeof NUMBERS)[number][] {
  return NUMBERS.filter((key) => isGiven(one[key]) && isGiven(other[key]));
}

/** Whether a line has the id of another in a column that the other's roster lacks. */
function hasIdOf(line: Student, other: Student): boolean {
  return (['email', 'login', 'sisId', 'moodleId'] as const).some(
    (key) => other[key] === undefined && keyOf(line[key] ?? '') === keyOf(other.id),
  );
}

/** The words of a student's name, whatever their order. */
export function nameOf({ name }: Student): string {
  return keyOf(name)
    .split(/[\s,]+/)
    .toSorted()
    .join();
}

/** Whether the names of two students have a word in common. */
export function sharesName(one: Student, other: Student): boolean {
  const words = new Set(nameOf(one).split(','));
  return nameOf(other)
    .split(',')
    .some((word) => words.has(word));
}

/** Finds the lines about a person without a look at all others. */
export class PersonIndex {
  readonly #byIdentifier = new Map<string, Student[]>();
  readonly #byParticipant = new Map<string, Student[]>();

  constructor(lines: readonly Student[]) {
    for (const line of lines) this.add(line);
  }

  add(line: Student): void {
    for (const name of new Set(identifiersOf(line)))
      this.#byIdentifier.set(name, [...(this.#byIdentifier.get(name) ?? []), line]);
    const { moodleParticipant: number } = line;
    if (number === undefined) return;
    this.#byParticipant.set(number, [...(this.#byParticipant.get(number) ?? []), line]);
  }

  linesOf(person: Student): readonly Student[] {
    const alike = identifiersOf(person).flatMap((name) => this.#byIdentifier.get(name) ?? []);
    const same = [...new Set(alike)].filter((line) => isSamePerson(line, person));
    if (same.length > 0) return same;
    // A Moodle site gives each pair of a user and an assignment a number of its own. But another site counts anew.
    const numbered = this.#byParticipant.get(person.moodleParticipant ?? '') ?? [];
    return numbered.filter((line) => sharesName(line, person));
  }
}

function identifiersOf({ id, email, login, sisId, canvasId, moodleId, github }: Student): string[] {
  return [id, ...[email, login, sisId, canvasId, moodleId, github].filter(isGiven)].map(keyOf);
}
