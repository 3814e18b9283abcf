// Gradescope gives a number, an email and a name for each submission. On the roster, they may lead to different students.

import type { HandIn, PlatformStudent } from '../class/records.ts';
import { linesOfStudentSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { alone, keyOf, StudentIndex } from './student-index.ts';

export const NAMESAKES = 'several students of this name have handed in';

/**
 * Returns a function that says why the number, the email and the name of a hand-in do not tell its student.
 *
 * @param seen the lines of earlier rosters: a student may have had another number or email
 */
export function contradictions(
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn, members: readonly Student[]) => string | undefined {
  const accounts = handIns.flatMap(({ who }) => (hasAccount(who) ? who : []));
  if (accounts.length === 0) return () => undefined;
  const singles = new Map(roster.map((student) => [alone(student), student]));
  const index = new StudentIndex([...singles.keys()].map((single) => [single]));
  const studentsIn = (found: readonly (readonly Student[])[]): readonly Student[] =>
    found.flat().flatMap((single) => singles.get(single) ?? []);
  const holderOf = (identifier: string | undefined): Student | undefined =>
    identifier === undefined ? undefined : studentsIn(index.byIdentifier(identifier))[0];
  const hasNumbers = accounts.some(({ sid }) => holderOf(sid) !== undefined);
  const identified = new Set(
    accounts.flatMap(({ sid, email }) => [holderOf(sid), holderOf(email)]),
  );
  const linesOf = linesOfStudentSearch(roster, seen);

  const onlyByName = ({ sid, email }: PlatformStudent, student: Student): string | undefined => {
    const earlier = new StudentIndex([linesOf(student)]);
    if ([sid, email].some((one) => one !== undefined && earlier.byIdentifier(one).length > 0))
      return undefined;
    if (identified.has(student)) return NAMESAKES;
    return sid !== undefined && hasNumbers
      ? `only its name fits ${student.id}, and its student number ${sid} is not on the roster`
      : undefined;
  };

  return ({ who }, members) => {
    if (!hasAccount(who)) return undefined;
    const [byNumber, byEmail] = [holderOf(who.sid), holderOf(who.email)];
    if (byNumber !== undefined && byEmail !== undefined) {
      return members.includes(byEmail)
        ? undefined
        : `its student number is that of ${byNumber.id}, and its email that of ${byEmail.id}`;
    }
    const named = who.name === undefined ? [] : studentsIn(index.byName(who.name));
    const own = named.find((student) => members.includes(student));
    const holder = byNumber ?? byEmail;
    if (holder === undefined) return own && onlyByName(who, own);
    const [other] = named;
    if (own !== undefined || other === undefined || keyOf(holder.name) === keyOf(holder.id))
      return undefined;
    return `its ${byNumber ? 'student number' : 'email'} is that of ${holder.id}, and its name that of ${other.id}`;
  };
}

function hasAccount(who: PlatformStudent | undefined): who is PlatformStudent {
  return (who?.sid ?? who?.email) !== undefined;
}
