import type { PlatformStudent, HandIn } from '../class/records.ts';
import { canvasStudent } from '../intake/platforms/canvas.ts';
import { isDefaultGroup, moodleStudent } from '../intake/platforms/moodle.ts';
import { RESPELLINGS } from './plain-letters.ts';
import type { Student } from './roster.ts';

/** Students who share verdicts. */
type Members = readonly Student[];

/** Normalizes letter case, spaces and accents, to compare names. */
export function keyOf(name: string): string {
  return name.normalize('NFC').replaceAll(/\s+/g, ' ').trim().toLowerCase();
}

/** A student without the group, for a search that has to find one person. */
export const alone = ({ group: _group, ...student }: Student): Student => student;

/** Finds students by any of their names. */
export class StudentIndex {
  /** By unique identifiers: numbers, emails, logins. */
  readonly #identifiers = new NameMap();
  /** By numbers without leading zeros, which spreadsheets remove. */
  readonly #numbers = new NameMap();
  readonly #groups = new NameMap();
  /** By the names of groups as Moodle writes them: with a space for each `_`. */
  readonly #moodleGroups = new NameMap();
  readonly #names = new NameMap();
  /** By spellings that platforms use in names of files: words in another order, no accents. */
  readonly #likeNames = new NameMap();

  constructor(parties: readonly Members[]) {
    for (const members of parties) {
      this.#groups.add(members[0]?.group, members);
      this.#moodleGroups.add(members[0]?.group?.replaceAll('_', ' '), members);
      for (const student of members) {
        for (const identifier of identifiersOf(student)) {
          this.#identifiers.add(identifier, members);
          this.#numbers.add(withoutZeros(identifier), members);
        }
        this.#names.add(student.name, members);
        this.#names.add(inOrder(student.name), members);
        this.#groups.add(student.email?.split('@')[0], members);
        for (const spelling of spellingsOf(student.name)) this.#likeNames.add(spelling, members);
      }
    }
  }

  /** Finds the students of a hand-in by number, email, login, then name. Returns several if they share the name. */
  ownersOf({ student, who = studentInFileName(student) }: HandIn): readonly Members[] {
    const { canvasId, moodleParticipant, sid, email, github, name } = who;
    for (const identifier of [sid, email, github]) {
      const owners = identifier === undefined ? [] : this.byIdentifier(identifier);
      if (owners.length > 0) return owners;
    }
    // Moodle's number of a group may equal that of a participant.
    const group = moodleParticipant === undefined ? [] : this.#moodleGroups.get(name);
    if (group.length > 0) return group;
    // A number of Canvas may equal another student's university number, so compare it with Canvas numbers only.
    const numbers = { canvasId, moodleParticipant };
    for (const column of ['canvasId', 'moodleParticipant'] as const) {
      const number = numbers[column];
      const owners = number === undefined ? [] : this.#numbered(column, number);
      if (owners.length > 0) return owners;
    }
    const owners = this.find(student, name ?? student);
    if (owners.length > 0 || name === undefined) return owners;
    if (who.brightspaceId !== undefined) return this.#ofBrightspace(name);
    return this.#afterGroup(name);
  }

  /** For group hand-ins, older versions of Moodle put the group first: `Team 3-Ada Lovelace`. But `Marie-Lena Meyer` is not Lena Meyer. */
  #afterGroup(name: string): readonly Members[] {
    const parts = name.split('-');
    for (let at = 1; at < parts.length; at++) {
      const [group, person] = [parts.slice(0, at).join('-'), parts.slice(at).join('-')];
      const owners = this.byName(person).filter((members) => mayBeGroupOf(group, members));
      if (owners.length > 0) return owners;
    }
    return [];
  }

  /** Finds students by an identifier, else by the name of a group or a person. */
  find(identifier: string, name: string | undefined): readonly Members[] {
    const owners = this.byIdentifier(identifier);
    if (owners.length > 0) return owners;
    const called = name ?? identifier;
    const group = this.#groups.get(called);
    return group.length > 0 ? group : this.byName(called);
  }

  /** Finds students by their personal name, also as platforms spell it. */
  byName(name: string): readonly Members[] {
    const exactly = this.#names.get(name);
    return exactly.length > 0 ? exactly : this.#likeNames.get(spellingsOf(name)[0]);
  }

  /** The name may come with a group (`Team 3 - Ada Lovelace`), or after the username (`ada Ada Lovelace`). */
  #ofBrightspace(name: string): readonly Members[] {
    const [login = '', ...words] = name.split(' ');
    const named = this.find(words.join(' '), undefined);
    return [
      ...new Set([
        ...this.find(login, undefined).filter((members) => named.includes(members)),
        ...name.split(' - ').flatMap((part) => this.find(part, undefined)),
      ]),
    ];
  }

  /** Finds students by a number, an email or a login. */
  byIdentifier(identifier: string): readonly Members[] {
    const exactly = this.#identifiers.get(identifier);
    return exactly.length > 0 ? exactly : this.#numbers.get(withoutZeros(identifier));
  }

  #numbered(column: 'canvasId' | 'moodleParticipant', number: string): readonly Members[] {
    return this.#identifiers
      .get(number)
      .filter((members) => members.some((student) => student[column] === number));
  }
}

/** Whether a text is a group of these students on the roster, or cannot end in a person's name: `Team 3` cannot, and `Team 3-Marie` does. */
function mayBeGroupOf(text: string, members: Members): boolean {
  const plain = (name: string): string => keyOf(name.replaceAll('_', ' '));
  // Moodle's list of participants has all groups of a student in one cell.
  const listed = members.flatMap(({ group = '', section = '' }) => [
    group,
    section,
    ...section.split(','),
  ]);
  return (
    /\d[^-]*$/.test(text) ||
    isDefaultGroup(text) ||
    listed.some((name) => plain(name) === plain(text))
  );
}

/** Reads the student from a file's name: earlier versions kept hand-ins under it. */
function studentInFileName(file: string): PlatformStudent {
  return moodleStudent(file) ?? canvasStudent(file) ?? {};
}

/** Maps names to all students who have them. */
class NameMap {
  readonly #byKey = new Map<string, Set<Members>>();

  add(name: string | undefined, members: Members): void {
    if (name === undefined || name === '') return;
    const known = this.#byKey.get(keyOf(name));
    if (known === undefined) this.#byKey.set(keyOf(name), new Set([members]));
    else known.add(members);
  }

  get(name: string | undefined): readonly Members[] {
    return name === undefined ? [] : [...(this.#byKey.get(keyOf(name)) ?? [])];
  }
}

function identifiersOf(student: Student): readonly string[] {
  const { id, email, github, gradescopeId, canvasId, sisId, login, moodleId, moodleParticipant } =
    student;
  return [
    id,
    email,
    github,
    gradescopeId,
    canvasId,
    sisId,
    login,
    moodleId,
    moodleParticipant,
  ].filter((identifier) => identifier !== undefined);
}

export function withoutZeros(identifier: string): string | undefined {
  return /^\d+$/.test(identifier) ? identifier.replace(/^0+(?=\d)/, '') : undefined;
}

/** `Lovelace, Ada` as `Ada Lovelace`. */
export function inOrder(name: string): string {
  const [last = '', first] = name.split(/, */, 2);
  return first === undefined ? name : `${first} ${last}`;
}

/**
 * Spellings of a name in names of files: words rotated (`Ada Lovelace` is
 * `lovelaceada` on Canvas), without accents, or with two letters for one. The plain spelling comes first.
 */
function spellingsOf(name: string): readonly string[] {
  const words = inOrder(name.normalize('NFC'))
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '');
  const rotations = words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(''));
  const respelt = RESPELLINGS.flatMap((respell) => rotations.map(respell));
  return [...new Set(respelt.map((text) => text.normalize('NFKD').replaceAll(/\p{M}/gu, '')))];
}
