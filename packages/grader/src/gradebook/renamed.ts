import type { Decision, HandIn } from '../class/records.ts';
import { attribute } from './attribution.ts';
import { type IdChange, idChangeSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { PersonIndex } from './same-person.ts';
import { alone, keyOf } from './student-index.ts';

/** A decision whose id another student has now, and whose own student is not certain. */
export interface StrandedDecision extends IdChange {
  readonly decision: number;
  /** The line that the decision was about. */
  readonly line: Student;
}

interface CurrentDecisions {
  /** A stranded decision has no student here, so it has no effect. */
  readonly decisions: readonly Decision[];
  readonly stranded: readonly StrandedDecision[];
}

/**
 * Gives decisions the ids that their students have on today's roster.
 *
 * @param seen the lines of earlier rosters
 */
export function withCurrentIds(
  kept: readonly Decision[],
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
  seen: readonly Student[] = [],
): CurrentDecisions {
  if (roster === undefined || kept.length === 0) return { decisions: kept, stranded: [] };
  const byId = new Map(roster.map((student) => [keyOf(student.id), student]));
  const [listed, changeOf] = [new PersonIndex(roster), idChangeSearch(roster, seen)];
  const stranded: StrandedDecision[] = [];
  const decisions = followIds(kept, handIns, roster, seen).map((decision) => {
    const { line, student = '' } = decision;
    if (line === undefined) return decision;
    const holder = byId.get(keyOf(student));
    if (holder === undefined) {
      const [same, other] = listed.linesOf(line);
      return same === undefined || other !== undefined
        ? decision
        : { ...decision, student: same.id };
    }
    const change = changeOf(line, holder);
    if (change === undefined) return decision;
    if (change.successor === undefined) stranded.push({ ...change, decision: decision.id, line });
    return { ...decision, student: change.successor?.id };
  });
  return { decisions, stranded };
}

/**
 * A decision keeps the id that its student had then: another column of the roster, or without a roster the name of a hand-in.
 * Personal names and platforms' numbers are not compared, because they may equal the id of a student who has left. If that id
 * is on no line of today, the line that had it leads to the student.
 */
function followIds(
  decisions: readonly Decision[],
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[],
): readonly Decision[] {
  const singles = roster.map(alone);
  const owners = new Map<string, Set<string>>();
  for (const { members, handIns: own } of attribute(handIns, singles).parties) {
    for (const { id, email, login, sisId, moodleId, github } of members) {
      for (const name of [
        email,
        login,
        sisId,
        moodleId,
        github,
        ...own.map(({ student }) => student),
      ]) {
        if (name !== undefined) owners.set(keyOf(name), new Set(owners.get(keyOf(name))).add(id));
      }
    }
  }
  const listed = new PersonIndex(roster);
  const byLine = new Map<string, string | undefined>();
  for (const line of seen) {
    const [student, other] = listed.linesOf(line);
    const then = keyOf(line.id);
    // Several students may have had one id.
    const isClear = other === undefined && (!byLine.has(then) || byLine.get(then) === student?.id);
    byLine.set(then, isClear ? student?.id : undefined);
  }
  // Older decisions have the # that Brightspace writes before a username.
  const marked = new Map(roster.map(({ id }) => [`#${keyOf(id)}`, [id]]));
  for (const { id } of roster) {
    owners.delete(keyOf(id));
    byLine.delete(keyOf(id));
  }
  // A person may give the hand-in of a student who has left to their partner.
  const given = new Set(
    handIns.flatMap(({ student, belongsTo }) => (belongsTo === undefined ? [] : keyOf(student))),
  );
  for (const { email, login, sisId, moodleId, github } of roster)
    for (const name of [email, login, sisId, moodleId, github]) given.delete(keyOf(name ?? ''));
  return decisions.map((decision) => {
    const then = keyOf(decision.student ?? '');
    const followed = byLine.get(then);
    if (followed !== undefined) return { ...decision, student: followed };
    if (decision.hadRoster === true && given.has(then)) return decision;
    const [id, other] = owners.get(then) ?? marked.get(then) ?? [];
    return id === undefined || other !== undefined ? decision : { ...decision, student: id };
  });
}
