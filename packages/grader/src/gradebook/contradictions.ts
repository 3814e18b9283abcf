// Gradescope gives a number, an email and a name for each submission. On the roster, they may lead to different students.

import type { HandIn, PlatformStudent } from '../class/records.ts';
import { linesOfStudentSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { isGiven, sharesName } from './same-person.ts';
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
  /** The emails of the accounts that each student's number or email identifies. */
  const emailsOf = new Map<Student | undefined, Set<string>>();
  for (const { sid, email = '' } of accounts) {
    for (const holder of [holderOf(sid), holderOf(email)])
      emailsOf.set(holder, (emailsOf.get(holder) ?? new Set()).add(keyOf(email)));
  }
  const linesOf = linesOfStudentSearch(roster, seen);

  const onlyByName = ({ sid, email }: PlatformStudent, student: Student): string | undefined => {
    const earlier = new StudentIndex([linesOf(student)]);
    if ([sid, email].some((one) => one !== undefined && earlier.byIdentifier(one).length > 0))
      return undefined;
    const emails = emailsOf.get(student);
    if (emails !== undefined) return email && emails.has(keyOf(email)) ? undefined : NAMESAKES;
    return isGiven(sid) && hasNumbers
      ? `only its name fits ${student.id}, and its student number ${sid} is not on the roster`
      : undefined;
  };

  /** Students type their numbers, and one wrong digit may give a classmate's. */
  const onlyByNumber = ({ name }: PlatformStudent, holder: Student): string | undefined => {
    if (name === undefined) return undefined;
    const lines = [holder, ...linesOf(holder)];
    const isAlike = lines.some((line) => sharesName(line, { id: name, name }));
    return isAlike && (emailsOf.get(holder)?.size ?? 0) < 2
      ? undefined
      : `its student number is that of ${holder.id} (${holder.name}), and its name is ${name}`;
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
    // A roster without names has the id in their place.
    if (own !== undefined || holder.name === holder.id) return undefined;
    const [other] = named;
    if (other === undefined) return byNumber && onlyByNumber(who, byNumber);
    return `its ${byNumber ? 'student number' : 'email'} is that of ${holder.id}, and its name that of ${other.id}`;
  };
}

function hasAccount(who: PlatformStudent | undefined): who is PlatformStudent {
  return (who?.sid ?? who?.email) !== undefined;
}
