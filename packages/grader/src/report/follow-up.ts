import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';
import { attribute } from '../gradebook/attribution.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import { inPoints, points as rounded, pointsText, sumOf } from '../gradebook/points.ts';
import { rivalFiles } from '../gradebook/rival-files.ts';
import type { Student } from '../gradebook/roster.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { keyOf } from '../gradebook/student-index.ts';
import { passedOverWarning } from '../intake/passed-over.ts';
import { classTimeDoubts } from './class-time-doubts.ts';
import { csvLine } from './csv.ts';
import { doubtfulHandIns } from './doubtful-hand-ins.ts';
import { whyNoScore } from './imported-score.ts';
import { feedbackFiles } from './moodle-feedback.ts';
import { moodleRows } from './moodle.ts';
import { reassignedFiles } from './reassigned-files.ts';
import { guessedOrder, timeDoubts } from './time-doubts.ts';
import { whyUnrunInOneLine } from './unrun.ts';
import { waitingFiles } from './waiting-files.ts';

type Book = Pick<Gradebook, 'students' | 'rubric'> &
  Partial<Pick<Gradebook, 'round' | 'unclaimed' | 'rulings' | 'stranded'>>;

/** A student who needs attention before the grades are final. */
export interface FollowUp {
  readonly student: Student;
  readonly why: string;
}

/** Students who have no final score, no row for Moodle, or a score that may not reflect their work. */
export function followUps(book: Book): readonly FollowUp[] {
  const waitingFileOf = waitingFiles(book.unclaimed ?? []);
  const classTimeDoubtOf = classTimeDoubts(book.students);
  const reassigned = reassignedFiles(book.students, book.unclaimed ?? []);
  const without = new Map(moodleRows(book).leftOut.map(({ student, why }) => [student, why]));
  const withoutFeedback = feedbackFiles(book).leftOut;
  const countedOf = new Map(
    book.students.map(({ student, attempt }) => [student.id, attempt?.handIn.submission]),
  );
  return book.students.flatMap((grade) => {
    const { student } = grade;
    const noRow = without.get(student);
    const noFeedback = withoutFeedback.get(grade);
    const reasons = [
      reasonOf(grade, book),
      hasScoreSet(student, book) ? undefined : brokenHiddenTests(grade),
      afterTheLastDay(grade),
      passedOver(grade),
      lackOfTime(grade),
      ...timeDoubts(grade, book.rubric),
      classTimeDoubtOf(grade),
      ...doubtfulHandIns(grade, book.rubric, hasScoreSet(student, book)),
      waitingFileOf(grade),
      reassigned.get(student),
      disagreement(grade, countedOf) ?? guessedOrder(grade),
      ...strandedDecisions(student, book),
      loweredByHand(grade, book),
      raisedAboveWorth(grade),
      noRow === undefined ? undefined : `not in moodle.csv: ${noRow}`,
      noFeedback === undefined ? undefined : `not in moodle-feedback.zip: ${noFeedback}`,
    ].filter((reason) => reason !== undefined);
    return reasons.length === 0 ? [] : [{ student, why: reasons.join('; ') }];
  });
}

/** No starter fails in these ways. */
const ERRORS: readonly string[] = ['threw', 'protocol', 'exit', 'memory', 'flood'];

function reasonOf(grade: StudentGrade, book: Book): string | undefined {
  const noScore = whyNoScore(grade, book.rubric);
  const problem = whyUnrunInOneLine(grade);
  if (noScore !== undefined)
    return noScore === problem ? `${problem} (no score)` : `${noScore}: no score`;
  const score = inPoints(grade.points);
  if (grade.attempts.length === 0) return `handed in nothing: ${score}`;
  if (grade.attempt === undefined) return `handed in after the last day: ${score}`;
  const most = Math.max(...grade.attempts.map(({ points }) => points));
  const better = most > grade.points ? `; another hand-in would earn ${pointsText(most)}` : '';
  if (problem !== undefined) return `${problem} (${score}${better})`;
  const penalty = grade.lines.find(({ kind }) => kind === 'late')?.points ?? 0;
  if (grade.points === 0 && penalty < 0 && !hasScoreSet(grade.student, book)) {
    const { days } = grade.attempt.lateness;
    return `${days} ${days === 1 ? 'day' : 'days'} late, which takes all ${inPoints(-penalty)}${better}`;
  }
  const ofLatest = grade.attempts.findLast(({ lateness }) => !lateness.isClosed)?.handIn.problem;
  if (ofLatest !== undefined) return `an earlier hand-in counts. ${ofLatest} (${score})`;
  const verdicts = grade.tests.map(({ verdict }) => verdict);
  if (!verdicts.every((verdict) => verdict?.status === 'failed' && verdict.why !== 'budget'))
    return undefined;
  const [first] = verdicts;
  const isOneError = verdicts.every(
    (verdict) => ERRORS.includes(verdict?.why ?? '') && verdict?.message === first?.message,
  );
  const cause = isOneError
    ? `all say "${first?.message}"`
    : 'this may be the starter, or the wrong folder';
  return `no test passes: ${cause} (${score}${better})`;
}

/** A hidden test has met only the reference. It may throw on right code that acts differently, and no student could notice. */
function brokenHiddenTests({ tests }: StudentGrade): string | undefined {
  const ids = tests
    .filter(({ test, because }) => test.isHidden && because === undefined)
    .filter(({ verdict }) => verdict?.status === 'failed' && verdict.why === 'test-error')
    .map(({ test }) => test.id);
  if (ids.length === 0) return undefined;
  return `the hidden test ${ids.join(', ')} threw an error with this code, and counts as failed. If the test is wrong, void it`;
}

/** The student may believe that their latest code counts. */
function afterTheLastDay({ attempt, attempts }: StudentGrade): string | undefined {
  const at = attempts.findLastIndex(
    ({ handIn, lateness }) => lateness.isClosed && handIn.submission !== attempt?.handIn.submission,
  );
  if (attempt === undefined || at < 0) return undefined;
  const state = attempts[at]?.handIn.submission === '' ? 'could not be read' : 'has other code';
  return `hand-in ${at + 1} ${state}, and came after the last day`;
}

function passedOver({ attempt, tests }: StudentGrade): string | undefined {
  if (attempt === undefined || tests.every(({ verdict }) => verdict?.status === 'passed'))
    return undefined;
  const rivals = rivalFiles(attempt.handIn).map((file) => basename(file));
  // Both lists have the files that a student handed in one by one. A platform puts a prefix before their names.
  const { passedOver: paths = [] } = attempt.handIn;
  const others = paths.filter((path) => !rivals.some((rival) => rival.endsWith(path)));
  return passedOverWarning([...others, ...rivals]);
}

/** The roster's groups may be tutorials, whose members each handed in their own work. */
function disagreement(
  { student, partners, attempts, attempt }: StudentGrade,
  countedOf: ReadonlyMap<string, string | undefined>,
): string | undefined {
  if (partners.length === 0 || attempt === undefined) return undefined;
  const handIns = attempts.map(({ handIn }) => handIn);
  const { parties } = attribute(
    handIns,
    [student, ...partners].map(({ group: _group, ...single }) => single),
  );
  const senderOf = (handIn: HandIn): Student | undefined =>
    parties.find((party) => party.handIns.includes(handIn))?.members[0];
  const readable = handIns.filter(({ submission }) => submission !== '');
  const latest = new Map(
    readable.map((handIn) => [senderOf(handIn) ?? handIn.student, handIn.submission]),
  );
  const { size } = new Set(latest.values());
  if (size < 2) return undefined;
  // A file may have the name of the group, or of no member.
  const from = size > partners.length + 1 ? `under ${size} names` : `from ${size} members`;
  const sender = senderOf(attempt.handIn)?.name ?? attempt.handIn.student;
  // Partners with different late days may have different best hand-ins.
  const isCommon = partners.every(({ id }) => countedOf.get(id) === attempt.handIn.submission);
  return `the group "${student.group}" has different code ${from}, and that of ${sender} counts for ${isCommon ? 'all' : 'this student, but not for all'}`;
}

function strandedDecisions(student: Student, { stranded = [] }: Book): readonly string[] {
  return stranded
    .filter(({ holder, namesakes }) => holder === student || namesakes.includes(student))
    .map(
      ({ decision, line }) => `decision ${decision} about ${line.name} as ${line.id} has no effect`,
    );
}

function hasScoreSet({ id }: Student, { rulings }: Book): boolean {
  const { overrides = [] } = rulings ?? {};
  return overrides.some((one) => one.test === undefined && keyOf(one.student) === keyOf(id));
}

/** A better hand-in or a void may have come after an override. One of the whole score may even be older than the first hand-in. */
function loweredByHand(grade: StudentGrade, book: Book): string | undefined {
  const { rubric } = book;
  const { student, attempts, tests, points } = grade;
  const isScoreSet = hasScoreSet(student, book);
  const hasLoweredVoid = tests.some((test) => test.isVoided && test.earned < test.points);
  // An override from an earlier round may be about a test that is mended now.
  const isOlder = book.rulings?.overrides.some(
    (one) =>
      keyOf(one.student) === keyOf(student.id) &&
      Date.parse(one.at ?? '') < Date.parse(book.round?.startedAt ?? ''),
  );
  if (attempts.length < 2 && !hasLoweredVoid && !isScoreSet && isOlder !== true) return undefined;
  const rivals = attempts.filter(({ isCounted, lateness }) =>
    rubric.counts === 'last' ? isCounted : !lateness.isClosed,
  );
  const most = Math.max(...rivals.map(({ pointsByRules = 0 }) => pointsByRules));
  if (most <= points) return undefined;
  const sets = isScoreSet ? 'sets' : 'of a test leaves';
  return `an override ${sets} ${inPoints(points)}, and the hand-in earns ${pointsText(most)}`;
}

/** The rubric may have changed since the override. */
function raisedAboveWorth({ points, worth, lines, tests }: StudentGrade): string | undefined {
  const all = sumOf(tests.map((test) => test.points));
  const regular = sumOf(tests.map((test) => (test.isExtra ? 0 : test.points)));
  const withExtraCredit = rounded((worth * all) / regular);
  const byHand = lines.filter(({ kind }) => kind === 'override').map((line) => line.points);
  return points > withExtraCredit && sumOf(byHand) > 0
    ? `an override gives ${pointsText(points)} of ${pointsText(worth)} points`
    : undefined;
}

/** Right code may be slow, or the machine. */
function lackOfTime({ tests, points }: StudentGrade): string | undefined {
  const { length } = tests.filter(({ verdict }) => verdict?.why === 'budget');
  return length === 0
    ? undefined
    : `processor time ran out for ${length} of the tests: ${inPoints(points)}`;
}

/** The students who need attention as a table, with their email addresses. */
export function followUpCsv(book: Book): string {
  const rows = followUps(book).map(({ student: { id, name, email, section }, why }) =>
    csvLine([id, name, email ?? '', section ?? '', why]),
  );
  // Spreadsheets read UTF-8 only if the file begins with this mark.
  return `\uFEFF${csvLine(['student', 'name', 'email', 'section', 'why'])}${rows.join('')}`;
}
