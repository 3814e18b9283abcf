import type { Decision, HandIn, Round } from '../class/records.ts';
import type { Verdict } from '../grade/verdict.ts';
import { isVariantProblem } from '../intake/variant.ts';
import { dueFor, type Lateness, latenessOf, penaltyFor } from './lateness.ts';
import { type HandInFact, withFacts } from './hand-in-facts.ts';
import { attribute, type Party, type Unclaimed } from './attribution.ts';
import { type ClassicMistakes, likelyMistakes } from './mistakes.ts';
import { points, pointsText, sumOf } from './points.ts';
import { type StrandedDecision, withCurrentIds } from './renamed.ts';
import { keyOf } from './student-index.ts';
import type { Student } from './roster.ts';
import type { Rubric } from './rubric.ts';
import { type Override, type Rulings, rulingsOf, withdrawnIn } from './rulings.ts';
import { type Line, type Score, scoreOf } from './score.ts';
import { type Statistics, statisticsOf } from './statistics.ts';
import type { Attempt, StudentGrade } from './student-grade.ts';
import { type UnusedTime, withoutReusedIds, withTimes } from './times.ts';
import { type LabPoints, type PartWorth, worthOf } from './worth.ts';

export interface GradebookInput {
  readonly round: Round;
  readonly handIns: readonly HandIn[];
  /** If a test of a submission has two verdicts, the later one counts. */
  readonly verdicts: readonly Verdict[];
  readonly decisions?: readonly Decision[];
  readonly rubric: Rubric;
  /** Default: everybody who handed in. */
  readonly roster?: readonly Student[];
  /** The lines of the round's earlier rosters, the newest last. */
  readonly seen?: readonly Student[];
  /** Times and students of hand-ins that do not have them themselves. */
  readonly facts?: readonly HandInFact[];
  /** The lab's own points of its tests. */
  readonly labPoints?: LabPoints;
  /** Classic mistakes to compare failures with. Not used in an exam. */
  readonly mistakes?: ClassicMistakes;
}

/** The points of a class. */
export interface Gradebook {
  readonly round: Round;
  readonly rubric: Rubric;
  readonly worth: readonly PartWorth[];
  readonly students: readonly StudentGrade[];
  /** Hand-ins that match no student. */
  readonly unclaimed: readonly Unclaimed[];
  /** Lines of the table of times that have no effect. A hand-in without a time counts as in time. */
  readonly unusedTimes?: readonly UnusedTime[];
  readonly rulings: Rulings;
  /** Overrides and comments that have no effect, because their id is another student's now. */
  readonly stranded?: readonly StrandedDecision[];
  readonly statistics: Statistics;
  readonly isAnonymous: boolean;
}

/**
 * Computes a gradebook from the records of a round. Runs no code: a changed rubric, roster or decision gives new points for
 * the same verdicts.
 */
export function gradebookOf(input: GradebookInput): Gradebook {
  const { round, rubric, roster, labPoints, seen, decisions = [] } = input;
  const { facts, unused: unclear } = withoutReusedIds(input.facts ?? [], roster, seen);
  const worth = worthOf(round, rubric, labPoints);
  const verdicts = bySubmission(input.verdicts);
  const withdrawn = withdrawnIn(decisions);
  const standing = decisions.filter(({ id, kind }) => kind !== 'regrade' && !withdrawn.has(id));
  const current = withCurrentIds(standing, input.handIns, roster, seen);
  const rulings = rulingsOf(current.decisions);
  const { unclaimed, ...attributed } = attribute(withFacts(input.handIns, facts), roster, seen);
  const own = new Set(input.handIns.map(({ student }) => keyOf(student)));
  const { parties, unused } = withTimes(attributed.parties, facts, own, rubric.timeZone, seen);
  const waiting = unclaimed.filter(({ isDecided }) => !isDecided).length;
  const grades = parties.flatMap((party) =>
    party.members.map((student) =>
      gradeOf(student, party, { input, worth, verdicts, rulings, waiting }),
    ),
  );
  const order = new Map(roster?.map((student, at) => [student, at]));
  const students = grades.toSorted(
    (one, other) => (order.get(one.student) ?? 0) - (order.get(other.student) ?? 0),
  );
  const statistics = statisticsOf(students, worth, rubric);
  return {
    round,
    rubric,
    worth,
    students,
    unclaimed,
    unusedTimes: [...unclear, ...unused],
    rulings,
    stranded: current.stranded,
    statistics,
    isAnonymous: false,
  };
}

interface Rules {
  readonly input: GradebookInput;
  readonly worth: readonly PartWorth[];
  readonly verdicts: ReadonlyMap<string, ReadonlyMap<string, Verdict>>;
  readonly rulings: Rulings;
  /** Number of hand-ins that wait for a student. */
  readonly waiting: number;
}

const NO_VERDICTS: ReadonlyMap<string, Verdict> = new Map();

function gradeOf(student: Student, party: Party, rules: Rules): StudentGrade {
  const { rubric } = rules.input;
  const overrides = rules.rulings.overrides.filter((override) =>
    isStudent(override.student, student),
  );
  const due = dueFor(party.members, rubric);
  const scored = party.handIns.map((handIn) => {
    const lateness = latenessOf(handIn.handedInAt, due, rubric, handIn.isLate);
    const score = scoreWith(student, handIn, lateness, overrides, rules);
    const byRules =
      overrides.length === 0 ? score : scoreWith(student, handIn, lateness, [], rules);
    return { handIn, lateness, ...score, pointsByRules: byRules.points };
  });
  const counted = countedHandIn(scored, rubric);
  const score = counted ?? {
    ...scoreWith(student, undefined, undefined, overrides, rules),
    lateness: undefined,
  };
  const isScoreSet = overrides.some(({ test }) => test === undefined);
  const isOpen = scored.length === 0 && rules.waiting > 0 && !isScoreSet;
  // Any hand-in in time may still become the best.
  const rivals =
    rubric.counts === 'last' ? [] : scored.filter(({ lateness }) => !lateness.isClosed);
  const waiting = isScoreSet ? 0 : Math.max(score.waiting, ...rivals.map((rival) => rival.waiting));
  const lines = [...notes(scored, counted, waiting), ...score.lines];
  if (isOpen) {
    lines.unshift({
      kind: 'note',
      text: 'Some hand-ins could not be matched with a student yet: the score is not final',
      points: 0,
    });
  }
  const attempts = scored.map((attempt): Attempt => ({
    handIn: attempt.handIn,
    lateness: attempt.lateness,
    points: attempt.points,
    ...(overrides.length > 0 && { pointsByRules: attempt.pointsByRules }),
    isCounted: attempt === counted,
  }));
  const mistakes =
    rules.input.round.isExam || rules.input.mistakes === undefined
      ? []
      : likelyMistakes(score.tests, rules.input.mistakes);
  return {
    student,
    partners: party.members.filter((member) => member !== student),
    attempt: attempts.find(({ isCounted }) => isCounted),
    attempts,
    tests: score.tests,
    lines,
    points: score.points,
    worth: score.worth,
    waiting: isOpen ? rules.input.round.tests.length : waiting,
    isOpen,
    lateDaysUsed: score.lateDaysUsed,
    comments: rules.rulings.comments.filter((comment) => isStudent(comment.student, student)),
    mistakes,
    isUnsafe: score.tests.some(({ verdict }) => verdict?.unsafe === true),
  };
}

interface FullScore extends Score {
  readonly points: number;
  readonly lateDaysUsed: number;
}

/** The score after lateness and overrides. */
function scoreWith(
  student: Student,
  handIn: HandIn | undefined,
  lateness: Lateness | undefined,
  overrides: readonly Override[],
  { input: { rubric }, worth, verdicts, rulings }: Rules,
): FullScore {
  const score = scoreOf({
    handIn,
    verdicts: verdicts.get(handIn?.submission ?? '') ?? NO_VERDICTS,
    worth,
    rubric,
    voided: rulings.voided,
    overrides: overrides.filter(({ test }) => test !== undefined),
  });
  const lines = [...score.lines];
  const { days = 0 } = lateness ?? {};
  const penalty = penaltyFor(days, score.earned, rubric.late, student.lateDaysUsed ?? 0);
  if (penalty.why !== undefined) {
    lines.push({ kind: 'late', text: penalty.why, points: penalty.points });
  }
  let total = points(score.earned + penalty.points);
  const scoreOverride = overrides.find(({ test }) => test === undefined);
  if (scoreOverride !== undefined) {
    lines.push({
      kind: 'override',
      text: `Score set to ${pointsText(scoreOverride.points)} by ${scoreOverride.by}: ${scoreOverride.why}`,
      points: points(scoreOverride.points - total),
    });
    total = scoreOverride.points;
  }
  return { ...score, lines, points: total, lateDaysUsed: penalty.lateDaysUsed };
}

interface Scored extends FullScore {
  readonly handIn: HandIn;
  readonly lateness: Lateness;
  readonly pointsByRules: number;
}

/** The hand-in that counts: one for another variant only if none was graded, and an unreadable one only if there is no other. */
function countedHandIn(scored: readonly Scored[], { counts }: Rubric): Scored | undefined {
  const open = scored.filter(({ lateness }) => !lateness.isClosed);
  const readable = open.filter(({ handIn }) => handIn.submission !== '');
  const ofOtherVariant = open.filter(({ handIn }) => isVariantProblem(handIn.problem));
  const candidates = [readable, ofOtherVariant].find(({ length }) => length > 0) ?? open;
  if (counts === 'last') return candidates.at(-1);
  return candidates.reduce<Scored | undefined>((best, one) => {
    if (best === undefined || one.points > best.points) return one;
    if (one.points < best.points) return best;
    // Of equal points, take the one with fewer late days. An override gives equal points to unequal code.
    const lead = best.lateDaysUsed - one.lateDaysUsed || one.pointsByRules - best.pointsByRules;
    return lead > 0 ? one : best;
  }, undefined);
}

function notes(
  scored: readonly Scored[],
  counted: Scored | undefined,
  waiting: number,
): readonly Line[] {
  const note = (text: string): Line => ({ kind: 'note', text, points: 0 });
  if (scored.length === 0) return [note('Nothing was handed in')];
  const lines: Line[] = [];
  const closed = scored.filter(({ lateness }) => lateness.isClosed).length;
  if (closed > 0) {
    const what = closed === 1 ? 'hand-in does' : 'hand-ins do';
    lines.push(note(`${closed} ${what} not count: handed in after the last day`));
  }
  if (counted === undefined) return lines;
  if (scored.length > 1) {
    const place = scored.indexOf(counted) + 1;
    lines.push(note(`Hand-in ${place} of ${scored.length} counts`));
    for (const [at, { handIn }] of scored.entries()) {
      if (at < place || handIn.problem === undefined) continue;
      lines.push(note(`Hand-in ${at + 1} was not graded. ${handIn.problem}`));
    }
  }
  if (counted.handIn.problem !== undefined) lines.push(note(counted.handIn.problem));
  const { due } = counted.lateness;
  if (due !== undefined && counted.lateness.lateMs === undefined) {
    lines.push(note(unknownTimeNote(counted)));
  }
  if (due !== undefined && due.why.length > 0) {
    lines.push(note(`Due later than for the class: ${due.why.join(', and ')}`));
  }
  if (waiting > 0) {
    const tests = waiting === 1 ? 'test waits' : 'tests wait';
    lines.push(note(`${waiting} ${tests} for a verdict: the score is not final`));
  }
  return lines;
}

function unknownTimeNote({ handIn, lateness }: Scored): string {
  if (handIn.isLate !== true) {
    return 'The time of the hand-in is unknown: it counts as in time';
  }
  return lateness.days > 0
    ? 'It was late by an unknown time: it counts as one day late'
    : 'The platform marks it as late, but may not know this due date: it counts as in time';
}

function bySubmission(
  verdicts: readonly Verdict[],
): ReadonlyMap<string, ReadonlyMap<string, Verdict>> {
  const found = new Map<string, Map<string, Verdict>>();
  for (const verdict of verdicts) {
    // Refused hand-ins have no hash, so their verdicts cannot be told apart.
    if (verdict.submission === '') continue;
    const known = found.get(verdict.submission);
    if (known === undefined) found.set(verdict.submission, new Map([[verdict.test, verdict]]));
    else known.set(verdict.test, verdict);
  }
  return found;
}

function isStudent(named: string, { id }: Student): boolean {
  return named.trim().toLowerCase() === id.toLowerCase();
}

/** The sum of the lines, which must be the score. */
export function totalOf(lines: readonly Line[]): number {
  return sumOf(lines.map((line) => line.points));
}

/** The points of a round without extra credit. */
export function worthOfRound({ rubric, worth }: Pick<Gradebook, 'rubric' | 'worth'>): number {
  return rubric.outOf ?? sumOf(worth.map((part) => part.points));
}
