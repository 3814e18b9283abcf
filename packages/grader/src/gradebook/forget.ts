import type { Decision, HandIn } from '../class/records.ts';
import { attribute, studentsNamed } from './attribution.ts';
import { platformStudentOf, redactor } from './redaction.ts';
import { withCurrentIds } from './renamed.ts';
import type { Student } from './roster.ts';
import { rulingsOf } from './rulings.ts';

/** The records to delete for a student, and the shared ones that stay. */
export interface ForgetPlan {
  readonly student: string;
  /** All names of the student on the roster, to search other logs for. */
  readonly names: readonly string[];
  readonly handIns: readonly HandIn[];
  /** Hashes of submissions that no other student has. */
  readonly submissions: readonly string[];
  /** Numbers of decisions about the student. */
  readonly decisions: readonly number[];
  /** Numbers of the other valid decisions whose comment or reason names the student. They stay. */
  readonly mentions?: readonly number[];
  readonly kept: readonly { readonly handIn: HandIn; readonly why: string }[];
  /** A partner in the student's group. Shared hand-ins under these names go to that partner, or else they would leave with the student. */
  readonly heir?: { readonly id: string; readonly names: readonly string[] };
}

/** Plans the deletion of one student's data. */
export function forgetPlan(
  student: string,
  kept: {
    readonly handIns: readonly HandIn[];
    readonly decisions: readonly Decision[];
    readonly roster?: readonly Student[];
  },
): ForgetPlan {
  const { parties } = attribute(kept.handIns, kept.roster);
  const isNamed = ({ id }: Student): boolean => id.toLowerCase() === student.trim().toLowerCase();
  const party = parties.find(({ members }) => members.some(isNamed));
  const known = party?.members.find(isNamed);
  const isShared = (party?.members.length ?? 0) > 1;
  const theirs = party?.handIns ?? [];
  const handIns = isShared ? [] : theirs;
  const gone = new Set(handIns);
  const others = new Set(
    kept.handIns.filter((handIn) => !gone.has(handIn)).map((handIn) => handIn.submission),
  );
  const heir = party?.members.find((member) => member !== known);
  const hashes = new Set(handIns.map(({ submission }) => submission));
  // Earlier versions kept the student of a regrade as it was typed.
  const isAbout = ({ kind, student: name = '' }: Decision): boolean =>
    name.trim().toLowerCase() === student.trim().toLowerCase() ||
    (kind === 'regrade' &&
      name !== '' &&
      studentsNamed(name, kept.handIns, kept.roster).some(isNamed));
  const decisions = withCurrentIds(kept.decisions, kept.handIns, kept.roster);
  return {
    student: known?.id ?? student,
    names: known === undefined ? [student] : namesOf(known),
    handIns,
    submissions: [...hashes].filter((hash) => hash !== '' && !others.has(hash)),
    decisions: decisions.filter(isAbout).map(({ id }) => id),
    mentions: mentionsIn(
      decisions.filter((decision) => !isAbout(decision)),
      [known ?? { id: student, name: student }, ...handIns.flatMap(platformStudentOf)],
    ),
    ...(heir && { heir: { id: heir.id, names: orphanNames(theirs, kept.roster, known) } }),
    kept: [
      ...(isShared
        ? theirs.map((handIn) => ({ handIn, why: 'it also belongs to the others of the group' }))
        : []),
      ...handIns
        .filter(({ submission }) => submission !== '' && others.has(submission))
        .map((handIn) => ({
          handIn,
          why: 'other students handed in the same files and keep the verdicts',
        })),
    ],
  };
}

function mentionsIn(decisions: readonly Decision[], students: readonly Student[]): number[] {
  const { voided, overrides, comments } = rulingsOf(decisions);
  const withoutNames = redactor(
    students.map((student) => ({ ...student, group: undefined })),
    () => '',
  );
  return [...voided.values(), ...overrides, ...comments]
    .filter((ruling) => {
      const text = 'text' in ruling ? ruling.text : ruling.why;
      return withoutNames(text) !== text;
    })
    .map(({ decision }) => decision)
    .toSorted((one, other) => one - other);
}

/** The names of the hand-ins that have no owner on a roster without this student. */
function orphanNames(
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
  leaving: Student | undefined,
): readonly string[] {
  const { unclaimed } = attribute(
    handIns,
    roster?.filter((one) => one !== leaving),
  );
  return [...new Set(unclaimed.map(({ handIn }) => handIn.student))];
}

function namesOf({
  id,
  name,
  email,
  canvasId,
  sisId,
  login,
  moodleId,
  gradescopeId,
  github,
}: Student): readonly string[] {
  const all = [id, name, email, canvasId, sisId, login, moodleId, gradescopeId, github];
  return [...new Set(all.filter((name) => name !== undefined))];
}
