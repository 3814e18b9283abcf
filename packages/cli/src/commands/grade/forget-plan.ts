// Finds what a class has of one student, who may have left the roster.

import { isDeepStrictEqual } from 'node:util';
import type {
  Claims,
  ClassStore,
  ForgetPlan,
  HandIn,
  KeptRound,
  Student,
  Whose,
} from '@netsplit/grader';
import { withNamedStudents } from './named-students.ts';
import { studentNamed } from './student-named.ts';

interface Plan extends ForgetPlan {
  /** Whether a roster has or had the student. */
  readonly wasListed: boolean;
  /** Whether the round has kept the student's line of a roster. */
  readonly isRemembered: boolean;
  /** Whether the deletion would change the round. */
  readonly hasData: boolean;
  /** A hand-in that may be the student's or another's, and that no person has decided. */
  readonly disputed?: Dispute;
}

interface Dispute {
  readonly name: string;
  /** The ids of the other students; with their names if an id is in dispute. */
  readonly ids: readonly string[];
  /** A file that fits a namesake, or another holder of an id, would count for that student after the deletion. That of a former partner would be lost, and one that waits would stay. */
  readonly kind: 'namesakes' | 'holders' | 'partners' | 'waiting';
}

/** @throws {InputError} for the name of a group */
export async function planFor(
  student: string,
  store: ClassStore,
  round: KeptRound,
  listed: readonly Student[] | undefined,
  answers: readonly Whose[] = [],
  keep: readonly string[] = [],
): Promise<Plan> {
  const { classWithStudent, forgetPlan, isSharedName, seenInClass, seenStudents, studentsNamed } =
    await import('@netsplit/grader');
  const stored = withNamedStudents(await store.handIns(round), round, answers);
  const seen = await seenInClass(store, round);
  const { name, handIns, roster, wasListed } = classWithStudent(student, stored, listed, seen);
  const isKnown = studentsNamed(name, handIns, roster).length > 0;
  // The search refuses a name of several students, and offers their ids.
  if (!isKnown && isSharedName(name, listed ?? [])) await studentNamed(name, round, stored, listed);
  const id = isKnown ? (await studentNamed(name, round, handIns, roster)).id : name;
  const decisions = await store.decisions(round);
  const own = await seenStudents(store, round);
  const kept = { handIns, decisions, seen, seenInRound: own, ...(roster && { roster }) };
  const plan = forgetPlan(id, kept, keep);
  const isRemembered = own.some((line) =>
    plan.lines?.some((theirs) => isDeepStrictEqual(line, theirs)),
  );
  // A misspelt name must not delete words from comments.
  const isMentioned = isKnown && plan.mentions?.some(({ texts }) => texts.length > 0) === true;
  const hasRecords = plan.handIns.length + plan.decisions.length > 0;
  const hasData = hasRecords || isRemembered || isMentioned;
  const self = roster?.find((one) => one.id === plan.student);
  const disputed = self && listed && (await disputeOf(self, plan, stored, listed, own));
  return { ...plan, wasListed, isRemembered, hasData, disputed };
}

async function disputeOf(
  self: Student,
  plan: ForgetPlan,
  stored: readonly HandIn[],
  listed: readonly Student[],
  seen: readonly Student[],
): Promise<Dispute | undefined> {
  const { attribute, claimsTo, studentsNamed } = await import('@netsplit/grader');
  const claims = claimsTo(self, listed, seen);
  if (!listed.includes(self)) return disputeOver(plan, stored, claims);
  const waiting = attribute(stored, listed, seen)
    .unclaimed.filter(({ isDecided }) => !isDecided)
    .map(({ handIn }) => handIn);
  // An earlier worksheet may have told two students of the roster apart.
  const namesakesOf = (one: HandIn) => (waiting.includes(one) ? claims.namesakesOf(one) : []);
  const lines = plan.lines ?? [self];
  const own = waiting.find(({ who, student }) =>
    lines.some((line) => studentsNamed(who?.name ?? student, [], [line]).length > 0),
  );
  return (
    disputeOver(plan, stored, { ...claims, namesakesOf }) ??
    (own && { name: own.student, ids: [], kind: 'waiting' })
  );
}

function disputeOver(
  plan: ForgetPlan,
  stored: readonly HandIn[],
  { namesakesOf, holdersOf, partners }: Claims,
): Dispute | undefined {
  const decided = new Set(
    stored.flatMap((one) => (one.belongsTo === undefined ? [] : one.student)),
  );
  const isOpen = ({ student }: HandIn): boolean => !decided.has(student);
  const idsOf = (students: readonly Student[]): string[] => students.map(({ id }) => id);
  const alike = stored.find((handIn) => isOpen(handIn) && namesakesOf(handIn).length > 0);
  if (alike !== undefined)
    return { name: alike.student, ids: idsOf(namesakesOf(alike)), kind: 'namesakes' };
  const byId = stored.find((handIn) => isOpen(handIn) && holdersOf(handIn).length > 0);
  if (byId !== undefined) {
    const ids = new Set(
      holdersOf(byId).map(({ id, name }) => (id === name ? id : `${name} (${id})`)),
    );
    return { name: byId.student, ids: [...ids], kind: 'holders' };
  }
  // In a present group, only those entries go that a partner has, too.
  const deleted = plan.heir === undefined ? plan.handIns.find(isOpen) : undefined;
  if (deleted === undefined || partners.length === 0) return undefined;
  return { name: deleted.student, ids: idsOf(partners), kind: 'partners' };
}

/** Warns of decisions that the deletion may wrongly take or leave, because ids have changed. */
export async function doubtsAboutIds(
  plan: ForgetPlan,
  store: ClassStore,
  round: KeptRound,
  listed: readonly Student[] = [],
): Promise<readonly string[]> {
  const { reusedIdSentence, seenStudents } = await import('@netsplit/grader');
  const self = listed.find(({ id }) => id === plan.student);
  const reused = self && reusedIdSentence(listed, await seenStudents(store, round))(self);
  const decisions = await store.decisions(round);
  const staying = decisions.filter(({ id }) => !plan.decisions.includes(id));
  const doubtful = decisions.filter(
    ({ id, line }) =>
      plan.stranded?.includes(id) === true ||
      (reused !== undefined && line === undefined && plan.decisions.includes(id)),
  );
  const ids = new Set(plan.lines?.map(({ id }) => id));
  for (const { id } of listed) ids.delete(id);
  return [
    ...doubtful.map(
      ({ id, student }) =>
        `Decision ${id} goes, too. Two students have had its id ${student}, and it may be about either.`,
    ),
    ...[...ids]
      .filter((id) => staying.some(({ student }) => student === id))
      .map(
        (id) =>
          `The decisions about ${id} stay. That id had the same name: if it is the same student, forget it, too.`,
      ),
  ];
}

/** The other rounds from which something of the student can be deleted. */
export async function otherRoundsOf(
  id: string,
  store: ClassStore,
  own: KeptRound,
  listed: readonly Student[] | undefined,
): Promise<readonly KeptRound[]> {
  const rounds = [];
  for (const round of await store.rounds()) {
    if (round.id !== own.id && (await planFor(id, store, round, listed)).hasData)
      rounds.push(round);
  }
  return rounds;
}
