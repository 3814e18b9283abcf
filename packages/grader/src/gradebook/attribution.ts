import type { HandIn } from '../class/records.ts';
import { inOrder } from './hand-in-order.ts';
import { studentsOfLineSearch } from './id-change.ts';
import { matchDoubts } from './match-doubts.ts';
import { alone, keyOf, StudentIndex } from './student-index.ts';
import type { Student } from './roster.ts';

/** Students who share verdicts: a group, or one student. */
export interface Party {
  readonly members: readonly Student[];
  /** Hand-ins of all members, in their order. */
  readonly handIns: readonly HandIn[];
}

/** Hand-ins matched with students. */
export interface Attribution {
  /** All students of the roster in its order. Without a roster, everybody who handed in. */
  readonly parties: readonly Party[];
  /** Hand-ins that match no student, or several. */
  readonly unclaimed: readonly Unclaimed[];
}

/** A hand-in without a student. */
export interface Unclaimed {
  readonly handIn: HandIn;
  readonly why: string;
  /** A person decided that it belongs to nobody, or its platform has taken it back. */
  readonly isDecided: boolean;
}

/**
 * Matches hand-ins with students: by `belongsTo`, which a person has set, else by the platform's data (number, email, login, name).
 * Letter case does not matter. If two students share a name, it matches neither.
 *
 * @param seen the lines of the round's earlier rosters: a student may have had another name, and a namesake may have left
 */
export function attribute(
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
  seen: readonly Student[] = [],
): Attribution {
  const students = roster ?? withoutRoster(handIns);
  const parties = partiesOf(students);
  const index = new StudentIndex(parties);
  const ownersOf = acrossNames(handIns, index);
  // If a person has set the student of a hand-in, later hand-ins of the same name also belong to that student.
  const assigned = new Map(
    handIns.flatMap(({ student, belongsTo }) =>
      belongsTo === undefined ? [] : [[keyOf(student), belongsTo] as const],
    ),
  );
  const earlierOwnersOf = byEarlierLines(parties, seen);
  const ownerByWorksheet = byEarlierWorksheets(students, seen);
  const doubtAbout = matchDoubts(handIns, students, seen);
  const byMembers = new Map<readonly Student[], HandIn[]>();
  const unclaimed: Unclaimed[] = [];
  const wait = (handIn: HandIn, why: string): void => {
    // After a correction of its email, a submission is there again under the new one.
    const isDecided = handIn.takenBack === 'not-theirs';
    unclaimed.push({ handIn, why: isDecided ? TAKEN_BACK : why, isDecided });
  };
  for (const handIn of handIns) {
    const belongsTo = assigned.get(keyOf(handIn.student));
    if (keyOf(belongsTo ?? '') === NOBODY) {
      unclaimed.push({
        handIn,
        why: 'a person decided that it belongs to nobody',
        isDecided: true,
      });
      continue;
    }
    const today = belongsTo === undefined ? ownersOf(handIn) : index.find(belongsTo, undefined);
    const numbered = belongsTo === undefined ? ownerByWorksheet(handIn, today) : undefined;
    const found = today.length > 0 ? today : earlierOwnersOf(belongsTo ?? handIn);
    const owners = numbered === undefined ? found : [numbered];
    const [members, other] = owners;
    if (members === undefined || other !== undefined) {
      wait(handIn, members === undefined ? UNKNOWN_NAME : whyUnclear(handIn, owners));
      continue;
    }
    const isSettled = belongsTo !== undefined || numbered !== undefined || roster === undefined;
    const why = isSettled ? undefined : doubtAbout(handIn, members);
    const theirs = byMembers.get(members);
    if (why !== undefined) wait(handIn, why);
    else if (theirs === undefined) byMembers.set(members, [handIn]);
    else theirs.push(handIn);
  }
  return {
    parties: parties.map((members) => ({
      members,
      handIns: inOrder(onlyOnce(byMembers.get(members) ?? [])),
    })),
    unclaimed,
  };
}

/** Says that a hand-in fits several students. If its number is none of theirs, a person must not just choose one of them. */
function whyUnclear({ who }: HandIn, owners: readonly (readonly Student[])[]): string {
  const why = `${owners.length} students or groups of the roster have this name`;
  const number = who?.canvasId;
  const isOfNone =
    number !== undefined &&
    owners.flat().every(({ canvasId }) => canvasId !== undefined && canvasId !== number);
  return isOfNone ? `${why}, but none has its number on Canvas, ${number}` : why;
}

/** Finds the students of a hand-in. After a change of name, its number on Brightspace leads to those of their other hand-ins. */
function acrossNames(
  handIns: readonly HandIn[],
  index: StudentIndex,
): (handIn: HandIn) => readonly (readonly Student[])[] {
  const byNumber = new Map<string | undefined, Set<readonly Student[]>>();
  for (const handIn of handIns) {
    const number = handIn.who?.brightspaceId;
    if (number !== undefined)
      byNumber.set(number, new Set([...(byNumber.get(number) ?? []), ...index.ownersOf(handIn)]));
  }
  return (handIn) => {
    const owners = index.ownersOf(handIn);
    return owners.length > 0 ? owners : [...(byNumber.get(handIn.who?.brightspaceId) ?? [])];
  };
}

/** Finds the students of a hand-in or a name by earlier rosters. A name that a student who has left had, too, finds nobody. */
export function byEarlierLines(
  parties: readonly (readonly Student[])[],
  seen: readonly Student[],
): (sought: HandIn | string) => readonly (readonly Student[])[] {
  if (seen.length === 0) return () => [];
  const partyOf = new Map(parties.flatMap((members) => members.map((one) => [one, members])));
  const studentsOf = studentsOfLineSearch(parties.flat(), seen);
  const index = new StudentIndex(seen.map((line) => [alone(line)]));
  return (sought) => {
    const lines =
      typeof sought === 'string' ? index.find(sought, undefined) : index.ownersOf(sought);
    const students = lines.flat().map(studentsOf);
    if (students.some(({ length }) => length === 0)) return [];
    return [...new Set(students.flat().map((student) => partyOf.get(student) ?? []))];
  };
}

/** Moodle numbers its participants anew in each assignment. The worksheet of a hand-in's own time tells namesakes apart. */
function byEarlierWorksheets(
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn, namesakes: readonly (readonly Student[])[]) => readonly Student[] | undefined {
  const numbered = seen.filter(({ moodleParticipant }) => moodleParticipant !== undefined);
  if (numbered.length === 0) return () => undefined;
  const studentsOf = studentsOfLineSearch(roster, seen);
  return ({ who }, namesakes) => {
    if (namesakes.length < 2) return undefined;
    const lines = numbered.filter((line) => line.moodleParticipant === who?.moodleParticipant);
    const [student, other] = new Set(lines.flatMap(studentsOf));
    if (student === undefined || other !== undefined) return undefined;
    return namesakes.find((members) => members.includes(student));
  };
}

const TAKEN_BACK = 'a later export of Gradescope lists this submission without that account';

/** Why a hand-in that fits no student waits. */
export const UNKNOWN_NAME = 'the roster has no student of this name';

/** The value of `belongsTo` for a hand-in of no student. */
export const NOBODY = 'nobody';

function withoutRoster(handIns: readonly HandIn[]): readonly Student[] {
  const byId = new Map<string, Student>();
  for (const { student, who } of handIns) {
    const key = keyOf(student);
    if (byId.has(key)) continue;
    const { name = student, sid, brightspaceId: _number, ...known } = who ?? {};
    byId.set(key, { ...known, id: student, name, ...(sid === undefined ? {} : { sisId: sid }) });
  }
  return [...byId.values()];
}

function partiesOf(students: readonly Student[]): readonly (readonly Student[])[] {
  const groups = new Map<string, Student[]>();
  const parties: Student[][] = [];
  for (const student of students) {
    const key = student.group?.toLowerCase();
    const group = key === undefined ? undefined : groups.get(key);
    if (group !== undefined) group.push(student);
    else {
      const party = [student];
      parties.push(party);
      if (key !== undefined) groups.set(key, party);
    }
  }
  return parties;
}

/** Several members of a group may be listed for one hand-in; it counts once. */
function onlyOnce(handIns: readonly HandIn[]): readonly HandIn[] {
  const byPlace = new Map(handIns.map((handIn) => [`${handIn.attempt} ${handIn.path}`, handIn]));
  return [...byPlace.values()];
}

/** The student with a name, or all students of a group. Empty if the name is unknown or ambiguous. */
export function studentsNamed(
  name: string,
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
): readonly Student[] {
  const parties = partiesOf(roster ?? withoutRoster(handIns));
  const byId = parties.flat().filter(({ id }) => keyOf(id) === keyOf(name));
  if (byId.length === 1) return byId;
  const [members = [], other] = new StudentIndex(parties).find(name, name);
  if (other !== undefined) return [];
  // The name may be that of one member or of the group.
  const own = members.filter((member) => new StudentIndex([[member]]).find(name, name).length > 0);
  const isGroup = keyOf(members[0]?.group ?? '') === keyOf(name);
  return isGroup ? members : own;
}

/** Whether several students of the roster have this name. */
export function isSharedName(name: string, roster: readonly Student[]): boolean {
  return new StudentIndex(roster.map((student) => [alone(student)])).byName(name).length > 1;
}
