import { isDeepStrictEqual } from 'node:util';
import { gradescopeFolder } from '../class/later-export.ts';
import type { Decision, HandIn } from '../class/records.ts';
import { attribute, studentsNamed } from './attribution.ts';
import { linesOf, ownerOf } from './former-students.ts';
import { lastingNameOf } from './lasting-name.ts';
import { type Mention, mentionsOf } from './mentions.ts';
import { platformStudentOf } from './redaction.ts';
import { withCurrentIds } from './renamed.ts';
import type { Student } from './roster.ts';
import { keepsIdentifier, nameOf } from './same-person.ts';
import { keyOf, StudentIndex } from './student-index.ts';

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
  /** Those of them that may be about another student, who had or has the same id. */
  readonly stranded?: readonly number[];
  /** The other decisions whose comment or reason names the student. They stay, without those names. */
  readonly mentions?: readonly Mention[];
  /** The passages to keep that save no word. */
  readonly unusedKeep?: readonly string[];
  /** The student's lines on today's roster and on earlier ones. */
  readonly lines?: readonly Student[];
  /** The ids of those lines that other students have now. */
  readonly passedOn?: readonly string[];
  readonly kept: readonly { readonly handIn: HandIn; readonly why: string }[];
  /** A partner in the student's group. Shared hand-ins under these names go to that partner, or else they would leave with the student. */
  readonly heir?: {
    readonly id: string;
    readonly names: readonly string[];
    /** The partner's name for `whose.csv`. Default: the id. */
    readonly answer?: string;
  };
}

/**
 * Plans the deletion of one student's data.
 *
 * @param keep passages of comments and reasons in which a name of one word stays
 */
export function forgetPlan(
  student: string,
  kept: {
    readonly handIns: readonly HandIn[];
    readonly decisions: readonly Decision[];
    readonly roster?: readonly Student[];
    /** The lines of earlier rosters. */
    readonly seen?: readonly Student[];
    /** Those of them that this round has had. They decide whose a hand-in is, as in the round's reports. */
    readonly seenInRound?: readonly Student[];
  },
  keep: readonly string[] = [],
): ForgetPlan {
  const { parties } = attribute(kept.handIns, kept.roster, kept.seenInRound);
  const isNamed = ({ id }: Student): boolean => id.toLowerCase() === student.trim().toLowerCase();
  const party = parties.find(({ members }) => members.some(isNamed));
  const known = party?.members.find(isNamed);
  const isShared = (party?.members.length ?? 0) > 1;
  const handIns =
    isShared && known !== undefined
      ? ownEntries(known, party?.members ?? [], kept.handIns)
      : (party?.handIns ?? []);
  const gone = new Set(handIns);
  const theirs = (party?.handIns ?? []).filter((handIn) => !isShared || !gone.has(handIn));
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
  const current = withCurrentIds(kept.decisions, kept.handIns, kept.roster, kept.seen);
  // A stranded decision has the id of one student and the name of another. Without that name, it is of a student who has left.
  // A holder with the line's name and email may be its student, with a corrected number.
  const stranded = current.stranded
    .filter(({ holder, namesakes, line }) =>
      namesakes.length > 0
        ? [holder, ...namesakes].some(isNamed)
        : isNamed(holder) && nameOf(holder) === nameOf(line) && keepsIdentifier(line, holder),
    )
    .map(({ decision }) => decision);
  const about = [...current.decisions.filter(isAbout).map(({ id }) => id), ...stranded];
  const { roster = [], seen = [] } = kept;
  const self = known ?? { id: student, name: student };
  const lines = [...linesOf(self, seen, roster), self];
  const taken = new Set(roster.flatMap((one) => (one === self ? [] : keyOf(one.id))));
  const passedOn = lines.map(({ id }) => id).filter((id) => taken.has(keyOf(id)));
  const classmates = [...seen, ...parties.flatMap(({ members }) => members)];
  const givenAway = kept.handIns.filter(
    (handIn) =>
      handIn.belongsTo !== undefined &&
      !theirs.includes(handIn) &&
      // The first search is the cheaper one.
      ownerOf(handIn, [self]) === self &&
      ownerOf(handIn, roster) === self,
  );
  const mentionsKeeping = (passages: readonly string[]): readonly Mention[] =>
    mentionsOf(
      [...lines, ...handIns.flatMap(platformStudentOf)],
      classmates.filter((one) => !lines.includes(one)),
      kept.decisions.filter(({ id }) => !about.includes(id)),
      passages,
    );
  const unusedKeep = keep.filter((passage) =>
    isDeepStrictEqual(mentionsKeeping([passage]), mentionsKeeping([])),
  );
  return {
    student: known?.id ?? student,
    names: [...new Set([self, ...lines].flatMap(namesOf))].filter((one) => !passedOn.includes(one)),
    lines,
    ...(passedOn.length > 0 && { passedOn }),
    handIns,
    submissions: [...hashes].filter((hash) => hash !== '' && !others.has(hash)),
    decisions: about,
    ...(stranded.length > 0 && { stranded }),
    mentions: mentionsKeeping(keep),
    ...(unusedKeep.length > 0 && { unusedKeep }),
    ...(heir && { heir: heirOf(heir, orphanNames(theirs, kept.roster, known), roster) }),
    kept: [
      ...(isShared
        ? theirs.map((handIn) => ({
            handIn,
            why: 'it stays under that name, because it also belongs to the others of the group',
          }))
        : []),
      ...givenAway.map((handIn) => ({
        handIn,
        why: `it stays, because whose.csv gives it to ${handIn.belongsTo}`,
      })),
      ...handIns
        .filter(({ submission }) => submission !== '' && others.has(submission))
        .map((handIn) => ({
          handIn,
          why: 'other students handed in the same files and keep the verdicts',
        })),
    ],
  };
}

/** The entries of a member for submissions that a partner has an entry for, too, as in an export of Gradescope. */
function ownEntries(
  self: Student,
  members: readonly Student[],
  handIns: readonly HandIn[],
): readonly HandIn[] {
  const listed = handIns.filter(
    (handIn) => handIn.belongsTo === undefined && gradescopeFolder(handIn) !== undefined,
  );
  const hasEmailOf = ({ who }: HandIn, { email }: Student): boolean =>
    email !== undefined && keyOf(who?.email ?? '') === keyOf(email);
  const ofPartners = listed.filter((handIn) =>
    members.some((member) => member !== self && hasEmailOf(handIn, member)),
  );
  return listed.filter(
    (own) =>
      hasEmailOf(own, self) &&
      ofPartners.some(
        (other) => other !== own && other.path === own.path && other.submission === own.submission,
      ),
  );
}

function heirOf(
  partner: Student,
  names: readonly string[],
  roster: readonly Student[],
): ForgetPlan['heir'] {
  const answer = lastingNameOf(partner, new StudentIndex(roster.map((one) => [one])));
  return { id: partner.id, names, ...(answer !== partner.id && { answer }) };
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
