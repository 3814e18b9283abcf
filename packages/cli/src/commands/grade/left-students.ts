// Tells the instructor that a name or a file is of a student who has left the roster.

import type { ClassStore, Gradebook, KeptRound, Student } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { InputError } from '../../errors.ts';
import { WHOSE } from './named-students.ts';

/** At most this many files are printed. */
const MOST_TOLD = 8;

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
    `${left.id} (${left.name}) is no longer on the roster.`,
    'If the student is still in the class, put that line back.',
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
    if (left === undefined) continue;
    const { partners, namesakesOf } = claimsTo(left, roster, seen);
    const [partner] = partners;
    const namesakes = namesakesOf(handIn).map(({ id }) => id);
    const who = `${left.id} (${left.name}), who has left the roster`;
    const advice =
      partner === undefined
        ? `Write nobody into ${WHOSE}, or delete it with grade forget.`
        : `To keep it for the group ${partner.group}, write ${partner.id} into ${WHOSE}.`;
    terminal.say(
      namesakes.length === 0
        ? `${name} is of ${who}. ${advice}`
        : `${name} may be of ${who}, or of ${namesakes.join(' or ')}. If it is of ${left.id}, write nobody into ${WHOSE}.`,
    );
    if (++told === MOST_TOLD) return;
  }
}
