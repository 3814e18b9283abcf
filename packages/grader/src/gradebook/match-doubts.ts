// Finds hand-ins that fit a student of the roster, but may be those of a student who is not on it.

import type { HandIn } from '../class/records.ts';
import { canvasDoubts } from './canvas-numbers.ts';
import { contradictions, NAMESAKES } from './contradictions.ts';
import { formerNamesakes } from './former-lines.ts';
import {
  BOTH_HAD_ID,
  linesOfStudentSearch,
  reusedIdDoubts,
  studentsOfLineSearch,
} from './id-change.ts';
import { participantDoubts } from './participant-numbers.ts';
import type { Student } from './roster.ts';
import { nameOf } from './same-person.ts';
import { alone, keyOf, StudentIndex, withoutZeros } from './student-index.ts';

const PLATFORMS = { canvasId: 'Canvas', moodleParticipant: 'Moodle' } as const;
type Column = keyof typeof PLATFORMS;

const NAME_OF_A_LEAVER = 'another student of this name has left the roster';
const OTHER_NUMBER = 'this name had another number on Brightspace in an earlier round';
const EARLIER_NAME = 'had this name on an earlier roster';

/** Whether a hand-in waits because its name or id was once that of another student. */
export const isOfEarlierHolder = (why: string): boolean =>
  [BOTH_HAD_ID, NAME_OF_A_LEAVER, OTHER_NUMBER, EARLIER_NAME].some((end) => why.endsWith(end));

/** Returns a function that says why a hand-in may not be that of the students whom it fits. */
export function matchDoubts(
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[] = [],
): (handIn: HandIn, members: readonly Student[]) => string | undefined {
  const checks = (['canvasId', 'moodleParticipant'] as const).map((column) =>
    otherNumber(column, handIns, roster),
  );
  checks.push(
    otherUsername(handIns, roster, seen),
    participantDoubts(roster, seen),
    canvasDoubts(handIns, roster, seen),
  );
  const hasBrightspaceNamesake = namesakesBy('brightspaceId', handIns, roster);
  const hasFormerNamesake = formerNamesakeOf(roster, seen);
  const renamedNamesakeOf = renamedNamesakes(roster, seen);
  const names = new Set(handIns.map(({ student }) => student));
  const doubtAboutId = reusedIdDoubts(roster, seen);
  const contradictionOf = contradictions(handIns, roster, seen);
  return (handIn, members) => {
    const [student] = members;
    const isById = members.some(({ id }) => keyOf(id) === keyOf(handIn.student));
    const reused = isById ? doubtAboutId(handIn.student) : undefined;
    if (reused !== undefined) return reused;
    // No roster has the numbers of Brightspace.
    if (hasBrightspaceNamesake(handIn)) return NAMESAKES;
    if (hasFormerNamesake(handIn)) return NAME_OF_A_LEAVER;
    if (handIn.hadOtherNumber === true) return OTHER_NUMBER;
    const renamed = renamedNamesakeOf(handIn).find((one) => !members.includes(one));
    if (renamed !== undefined) return `${renamed.id} ${EARLIER_NAME}`;
    const contradiction = contradictionOf(handIn, members);
    if (contradiction !== undefined) return contradiction;
    // Any member of a group may have handed in, and a group has a number of its own.
    if (student === undefined || student.group !== undefined) return undefined;
    const number = withoutZeros(handIn.student);
    const isOtherId =
      handIn.student !== student.id && number !== undefined && number === withoutZeros(student.id);
    if (isOtherId && names.has(student.id))
      return `the student ${student.id} has handed in under that exact id`;
    return checks.map((check) => check(handIn, student)).find((why) => why !== undefined);
  };
}

/** Returns a function that tells whether a hand-in fits a student who has left. A number or an email tells namesakes apart. */
function formerNamesakeOf(
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn) => boolean {
  const former = formerNamesakes(seen, roster);
  if (former.length === 0) return () => false;
  const left = new Set<readonly Student[]>(former.map((student) => [alone(student)]));
  const index = new StudentIndex([...roster.map((student) => [student]), ...left]);
  return (handIn) => index.ownersOf(handIn).some((members) => left.has(members));
}

/** Returns a function that finds the students whom a hand-in fits by an earlier name, if another student has that name now. */
function renamedNamesakes(
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn) => readonly Student[] {
  const [names, studentsOf] = [new Set(roster.map(nameOf)), studentsOfLineSearch(roster, seen)];
  const renamed = new Map<readonly Student[], readonly Student[]>();
  for (const line of seen.filter((one) => names.has(nameOf(one)))) {
    const students = studentsOf(line).filter((student) => nameOf(student) !== nameOf(line));
    // The line has only its name, so that a number or an email still leads to today's student.
    if (students.length > 0) renamed.set([{ id: '', name: line.name }], students);
  }
  if (renamed.size === 0) return () => [];
  const index = new StudentIndex([...roster.map((student) => [student]), ...renamed.keys()]);
  return (handIn) => index.ownersOf(handIn).flatMap((line) => renamed.get(line) ?? []);
}

function otherNumber(
  column: Column,
  handIns: readonly HandIn[],
  roster: readonly Student[],
): (handIn: HandIn, student: Student) => string | undefined {
  const listed = new Set(roster.map((student) => student[column]));
  const hasNamesake = namesakesBy(column, handIns, roster);
  // Moodle numbers its participants anew in each assignment, so the roster's numbers may all be old.
  const isRosterCurrent = handIns.some(
    ({ who }) => who?.[column] !== undefined && listed.has(who[column]),
  );
  return (handIn, student) => {
    const [number, own] = [handIn.who?.[column], student[column]];
    if (number === undefined || number === own) return undefined;
    if (own !== undefined && isRosterCurrent)
      return `its number on ${PLATFORMS[column]} is ${number}, and that of ${student.id} is ${own}`;
    return hasNamesake(handIn) ? NAMESAKES : undefined;
  };
}

/** Blackboard gives only a username. That of a student who has dropped the course may look like a classmate's name or email. */
function otherUsername(
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn, student: Student) => string | undefined {
  const isOfBlackboard = ({ who, localTime }: HandIn): boolean =>
    localTime !== undefined && who !== undefined && Object.keys(who).length === 0;
  const logins = new Set(roster.flatMap(({ login }) => (login === undefined ? [] : keyOf(login))));
  // The roster's logins may be those of another system.
  const usernames = new Set(handIns.filter(isOfBlackboard).map(({ student }) => keyOf(student)));
  const listed = [...usernames].filter((username) => logins.has(username));
  const hasUsernames = 2 * listed.length >= usernames.size;
  const linesOf = linesOfStudentSearch(roster, usernames.size > 0 ? seen : []);
  return (handIn, student) => {
    const { id, login } = student;
    if (!hasUsernames || login === undefined || !isOfBlackboard(handIn)) return undefined;
    const earlier = linesOf(student).flatMap((line) => line.login ?? []);
    return [id, login, ...earlier].map(keyOf).includes(keyOf(handIn.student))
      ? undefined
      : `its username on Blackboard is ${handIn.student}, and that of ${id} is ${login}`;
  };
}

/** Returns a function that tells whether another hand-in has the same name, and another number. `Li Wei` and `Wei Li` count as one name if both fit one student. */
function namesakesBy(
  column: Column | 'brightspaceId',
  handIns: readonly HandIn[],
  roster: readonly Student[],
): (handIn: HandIn) => boolean {
  if (handIns.every(({ who }) => who?.[column] === undefined)) return () => false;
  const index = new StudentIndex(roster.map((student) => [alone(student)]));
  const senderOf = ({ student, who }: HandIn): string | readonly Student[] => {
    const [named, other] = index.byName(who?.name ?? student);
    return named !== undefined && other === undefined ? named : keyOf(who?.name ?? student);
  };
  const numbers = new Map<string | readonly Student[], Set<string>>();
  for (const handIn of handIns) {
    const number = handIn.who?.[column];
    if (number !== undefined)
      numbers.set(senderOf(handIn), (numbers.get(senderOf(handIn)) ?? new Set()).add(number));
  }
  return (handIn) =>
    handIn.who?.[column] !== undefined && (numbers.get(senderOf(handIn))?.size ?? 0) > 1;
}
