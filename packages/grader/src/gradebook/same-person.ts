// Tells whether two lines of rosters are about one person. A line may change, and another export may have other columns.

import type { Student } from './roster.ts';
import { keyOf } from './student-index.ts';

/** A university or a platform gives each of these numbers to one person, for good. */
const NUMBERS = ['sisId', 'canvasId', 'moodleId'] as const;

/** A roster may have `N/A` or 0 for each student without a number. */
const isNumber = (cell = ''): boolean => /[1-9]/.test(cell);

/** Numbers of different columns may be equal by chance, so they count only with the same name. */
export function isSamePerson(one: Student, other: Student): boolean {
  if (keyOf(one.id) === keyOf(other.id)) return true;
  if (one.email !== undefined && keyOf(one.email) === keyOf(other.email ?? '')) return true;
  const common = NUMBERS.filter((key) => isNumber(one[key]) && isNumber(other[key]));
  if (common.length > 0 && common.every((key) => one[key] === other[key])) return true;
  const own = identifiersOf(one);
  return identifiersOf(other).some((name) => own.includes(name)) && nameOf(one) === nameOf(other);
}

/** The words of a student's name, whatever their order. */
export function nameOf({ name }: Student): string {
  return keyOf(name)
    .split(/[\s,]+/)
    .toSorted()
    .join();
}

/** Finds the lines about a person without a look at all others. */
export class PersonIndex {
  readonly #byIdentifier = new Map<string, Student[]>();

  constructor(lines: readonly Student[]) {
    for (const line of lines) this.add(line);
  }

  add(line: Student): void {
    for (const name of new Set(identifiersOf(line)))
      this.#byIdentifier.set(name, [...(this.#byIdentifier.get(name) ?? []), line]);
  }

  linesOf(person: Student): readonly Student[] {
    const alike = identifiersOf(person).flatMap((name) => this.#byIdentifier.get(name) ?? []);
    return [...new Set(alike)].filter((line) => isSamePerson(line, person));
  }
}

function identifiersOf({ id, email, login, sisId, canvasId, moodleId, github }: Student): string[] {
  const all = [id, email, login, sisId, canvasId, moodleId, github];
  return all.filter((name) => name !== undefined).map(keyOf);
}

/**
 * The newest line of each student whom the roster lacks.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function formerStudents(
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const known = new PersonIndex(roster);
  const former: Student[] = [];
  for (const line of seen.toReversed()) {
    if (known.linesOf(line).length > 0) continue;
    former.push(line);
    known.add(line);
  }
  return former;
}

/** The students who have left, and whose name another student has now. If most names have such a line, the roster is another export of the same class. */
export function formerNamesakes(
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const names = new Set(roster.map(nameOf));
  const namesakes = formerStudents(seen, roster).filter((line) => names.has(nameOf(line)));
  return 2 * new Set(namesakes.map(nameOf)).size > names.size ? [] : namesakes;
}
