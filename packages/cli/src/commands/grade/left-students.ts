// Tells the instructor that a name or a file is of a student who has left the roster.

import type { ClassStore, Gradebook, HandIn, KeptRound, Student } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { InputError } from '../../errors.ts';
import { WHOSE } from './named-students.ts';

/** At most this many files are printed. */
const MOST_TOLD = 8;

const idAndName = ({ id, name }: Student): string => (id === name ? id : `${id} (${name})`);

/** @throws {InputError} for a student who has left. The most similar id would be that of another student. */
export async function expectNotLeft(
  name: string,
  store: ClassStore,
  round: KeptRound,
  roster: readonly Student[] | undefined,
): Promise<void> {
  const { formerStudentSearch, seenInClass, studentsNamed } = await import('@netsplit/grader');
  if (roster === undefined || studentsNamed(name, [], roster).length > 0) return;
  const left = formerStudentSearch([], roster, await seenInClass(store, round))(name);
  if (left === undefined) return;
  throw new InputError(
    `${idAndName(left)} is no longer on the roster.`,
    'If the student is still in the class, put that line back.',
  );
}

/** @throws {InputError} if a name is that of a student on the roster, and also of one who has left. An id means one student. */
export async function expectNoFormerNamesake(
  name: string,
  store: ClassStore,
  round: KeptRound,
  roster: readonly Student[] = [],
): Promise<void> {
  const { formerStudentSearch, seenInClass, studentsNamed } = await import('@netsplit/grader');
  const [listed] = studentsNamed(name, [], roster);
  if (listed === undefined || listed.id.toLowerCase() === name.trim().toLowerCase()) return;
  const left = formerStudentSearch([], roster, await seenInClass(store, round))(name);
  if (left === undefined) return;
  throw new InputError(
    `${name} may be ${listed.id}, or ${left.id}, who has left the roster.`,
    'Name the student by that id.',
  );
}

/** @throws {InputError} if a name is gone from the roster, and its line has a wholly other one. A deletion cannot be undone. */
export async function expectNoSuccessor(
  name: string,
  store: ClassStore,
  round: KeptRound,
  roster: readonly Student[] = [],
): Promise<void> {
  const { seenInClass, studentsNamed, successorOfName } = await import('@netsplit/grader');
  if (studentsNamed(name, [], roster).length > 0) return;
  const successor = successorOfName(name, roster, await seenInClass(store, round));
  if (successor === undefined) return;
  throw new InputError(
    `The line of ${name} now has the name ${successor.name}.`,
    `If that is the same student, forget ${successor.id}. Otherwise the two cannot be told apart: that would delete the data of both.`,
  );
}

/** Says what to do with the waiting files of students who have left. */
export async function sayFilesOfLeft(
  book: Gradebook,
  store: ClassStore,
  round: KeptRound,
  { terminal }: Context,
): Promise<void> {
  const waiting = book.unclaimed.filter(({ isDecided }) => !isDecided).map(({ handIn }) => handIn);
  if (waiting.length === 0) return;
  const { claimsTo, formerStudentSearch, seenInClass, seenStudents } =
    await import('@netsplit/grader');
  const seen = await seenStudents(store, round);
  const roster = book.students.map(({ student }) => student);
  const search = formerStudentSearch(waiting, roster, await seenInClass(store, round));
  let told = 0;
  for (const [name, handIn] of new Map(waiting.map((one) => [one.student, one]))) {
    const left = search(name);
    const members = left === undefined ? lostGroup(handIn, seen, roster) : [];
    if (members.length > 0) {
      terminal.say(
        `${name} was the group of ${members.join(' and ')}, and the roster has no such group now. To keep their work, give them that group again.`,
      );
      if (++told === MOST_TOLD) return;
    }
    if (left === undefined) continue;
    const { partners, namesakesOf } = claimsTo(left, roster, seen);
    const [partner] = partners;
    const namesakes = namesakesOf(handIn).map(({ id }) => id);
    const who = `${idAndName(left)}, who has left the roster`;
    const extension =
      book.rubric.dueAt === undefined
        ? ''
        : ` If ${left.id} had an extension, give it to that student.`;
    const advice =
      partner === undefined
        ? `Write nobody into ${WHOSE}, or delete it with grade forget.`
        : `To keep it for the group ${partner.group}, write ${partner.id} into ${WHOSE}.${extension}`;
    const holder = holderOfId(left, seen, roster);
    const doubt =
      holder && ` If ${holder.name} is the same student, write ${holder.id} into ${WHOSE}.`;
    terminal.say(
      namesakes.length === 0
        ? `${name} is of ${who}. ${advice}${doubt ?? ''}`
        : `${name} may be of ${who}, or of ${namesakes.join(' or ')}. Write its student into ${WHOSE}, or nobody if that student has left.`,
    );
    if (++told === MOST_TOLD) return;
  }
}

/** The newcomer who has the last id of a student who has left. It may be that student, with another name and email. */
function holderOfId(
  left: Student,
  seen: readonly Student[],
  roster: readonly Student[],
): Student | undefined {
  const isAlike = (one: Student, other: Student): boolean =>
    one.name === other.name && one.email === other.email;
  const { id } = seen.findLast((line) => isAlike(line, left)) ?? {};
  const holder = roster.find((student) => student.id === id);
  return holder && seen.every((line) => line.id === id || !isAlike(line, holder))
    ? holder
    : undefined;
}

/** The ids of the students whose group on an earlier roster had the name of a hand-in, if today's roster lacks that group. */
function lostGroup(
  { student, who }: HandIn,
  seen: readonly Student[],
  roster: readonly Student[],
): readonly string[] {
  const name = (who?.name ?? student).toLowerCase();
  const isMember = ({ group }: Student): boolean => group?.toLowerCase() === name;
  return roster.some(isMember) ? [] : [...new Set(seen.filter(isMember).map(({ id }) => id))];
}
