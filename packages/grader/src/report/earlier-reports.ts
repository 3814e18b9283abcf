// Compares a gradebook with the reports that it replaces. A changed table can lower a score long after its upload.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { rosterLineSchema } from '../class/records.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import { idChangeSearch } from '../gradebook/id-change.ts';
import { pointsText } from '../gradebook/points.ts';
import type { Student } from '../gradebook/roster.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { keyOf } from '../gradebook/student-index.ts';
import type { FollowUp } from './follow-up.ts';
import { whyNoScore } from './imported-score.ts';
import { gradeRecord } from './json-lines.ts';

const GRADES = 'grades.jsonl';

/** The fields of a line of `grades.jsonl` that the comparison needs. */
const earlierGrade = z.object({
  round: z.string(),
  lab: z.string(),
  student: z.object({ id: z.string(), lateDaysUsed: z.number().default(0) }),
  points: z.number(),
  worth: z.number(),
  waiting: z.number(),
  submission: z.string().nullable(),
  handedInAt: z.string().nullable(),
  lateDays: z.number(),
  attempts: z.array(z.unknown()),
  lines: z.array(z.object({ kind: z.string() })).default([]),
  /** Only kept scores have it, and none of earlier versions. It finds the student after a change of ids. */
  mark: z.string().optional(),
});

type EarlierGrade = z.infer<typeof earlierGrade>;

/** The differences between a gradebook and the reports in a folder. */
export interface ReportChanges {
  /** The round of those reports, if it is another one. */
  readonly otherRound?: string;
  /** Whether that round is worth other points, so that its scores say nothing about this one's. */
  readonly hasOtherScale?: true;
  /** Whether the scores were compared with the round's own kept scores, because the folder has none of that round. */
  readonly isByKeptScores?: true;
  /** The round of the kept scores, if this one began from it and has no reports yet. */
  readonly keptRound?: string;
  /** Final scores of the same lab that are lower now. */
  readonly fallen: readonly FollowUp[];
}

/**
 * The lines of a gradebook that a later comparison needs. They have the students' ids and marks, and no other name or text.
 *
 * @param keptScores the file with the round's last result of this function
 */
export function scoresToKeep(book: Gradebook, keptScores?: string): string {
  const grades = book.students.map((grade) => ({
    ...earlierGrade.parse(gradeRecord(grade, book)),
    mark: markOf(grade.student),
  }));
  return linesOf(lastFinal(grades, readKept(keptScores, book)));
}

const hashOf = (name: string): string => createHash('sha256').update(keyOf(name)).digest('hex');
const markOf = ({ email, name }: Student): string => hashOf(email ?? name);

/** The kept scores of the students of a gradebook, with their ids of today. */
function readKept(file: string | undefined, { students }: Gradebook): readonly EarlierGrade[] {
  const idsOf = new Map<string, readonly string[]>();
  for (const { student } of students) {
    const mark = markOf(student);
    idsOf.set(mark, [...(idsOf.get(mark) ?? []), student.id]);
  }
  return (file === undefined ? [] : readGrades(file, earlierGrade)).flatMap((grade) => {
    if (grade.mark === undefined) return grade;
    const ids = idsOf.get(grade.mark) ?? [];
    const id = ids.length === 1 ? ids[0] : ids.find((one) => one === grade.student.id);
    return id === undefined ? [] : { ...grade, student: { ...grade.student, id } };
  });
}

/** A score that is not final is in no import file, so the platform still has the one before it. */
function lastFinal(
  grades: readonly EarlierGrade[],
  kept: readonly EarlierGrade[],
): readonly EarlierGrade[] {
  const final = new Map(
    kept.filter(({ waiting }) => waiting === 0).map((grade) => [grade.student.id, grade]),
  );
  return grades.map((grade) =>
    grade.waiting > 0 ? (final.get(grade.student.id) ?? grade) : grade,
  );
}

/**
 * The kept scores in a file, without the line whose id or mark is of one of these names. A damaged file gives an empty text, because any
 * part of it may name the student. The next reports write the file again.
 */
export function keptScoresWithout(file: string, names: readonly string[]): string {
  const gone = new Set([...names.map(keyOf), ...names.map(hashOf)]);
  return linesOf(
    readGrades(file, earlierGrade).filter(
      ({ student, mark = '' }) => !gone.has(keyOf(student.id)) && !gone.has(mark),
    ),
  );
}

function linesOf(grades: readonly EarlierGrade[]): string {
  return grades.map((grade) => `${JSON.stringify(grade)}\n`).join('');
}

/**
 * Call it before `writeReports`. Missing or damaged reports give no changes.
 *
 * @param keptScores a file with the round's last `scoresToKeep`, for a folder without reports of that round
 */
export function changesSinceReports(
  folder: string,
  book: Gradebook,
  keptScores?: string,
): ReportChanges {
  const all = readGrades(join(folder, GRADES), earlierGrade);
  const { round, worth } = all[0] ?? {};
  const current = currentIds(folder, book);
  const kept = readKept(keptScores, book);
  if (round === book.round.name)
    return { fallen: fallenSince(lastFinal(all.flatMap(current), kept), book) };
  const other = round === undefined ? {} : { otherRound: round };
  const keptRound = kept[0]?.round;
  if (keptRound !== undefined) {
    const source = keptRound === book.round.name ? {} : { keptRound };
    return { ...other, ...source, fallen: fallenSince(kept, book), isByKeptScores: true };
  }
  return round !== undefined && worth !== book.students[0]?.worth
    ? { ...other, fallen: [], hasOtherScale: true }
    : { ...other, fallen: fallenSince(all.flatMap(current), book) };
}

/** Returns a function that gives a grade of the folder's reports to its student, if another student has the id now. */
function currentIds(folder: string, book: Gradebook): (grade: EarlierGrade) => EarlierGrade[] {
  const schema = z.object({ student: rosterLineSchema });
  const lines = readGrades(join(folder, GRADES), schema).map(({ student }) => student);
  const roster = book.students.map(({ student }) => student);
  const changeOf = idChangeSearch(roster, lines);
  const byId = (all: readonly Student[]) => new Map(all.map((one) => [keyOf(one.id), one]));
  const [earlier, today] = [byId(lines), byId(roster)];
  return (grade) => {
    const id = keyOf(grade.student.id);
    const [line, holder] = [earlier.get(id), today.get(id)];
    const change = line && holder && changeOf(line, holder);
    if (change === undefined) return [grade];
    const [student, other] = change.successor === undefined ? change.namesakes : [change.successor];
    if (student === undefined || other !== undefined) return [];
    return [{ ...grade, student: { ...grade.student, id: student.id } }];
  };
}

function fallenSince(all: readonly EarlierGrade[], book: Gradebook): readonly FollowUp[] {
  const earlier = new Map(all.map((grade) => [keyOf(grade.student.id), grade]));
  return book.students.flatMap((grade) => {
    const before = earlier.get(keyOf(grade.student.id));
    if (before?.lab !== book.round.lab || before.waiting > 0 || grade.waiting > 0) return [];
    if (grade.points >= before.points) return [];
    if (whyNoScore(grade, book.rubric) !== undefined) {
      const was = pointsText(before.points);
      const why = `${was} → no score. The import files leave the student out, so an uploaded ${was} stays`;
      return { student: grade.student, why };
    }
    const change = `${pointsText(before.points)} → ${pointsText(grade.points)}`;
    const cause = causeOf(before, grade, book);
    return { student: grade.student, why: cause === undefined ? change : `${change} (${cause})` };
  });
}

/** The name of the round whose reports a folder has. Missing or damaged reports have none. */
export function reportedRound(folder: string): string | undefined {
  return readGrades(join(folder, GRADES), earlierGrade.pick({ round: true }), 1)[0]?.round;
}

function causeOf(before: EarlierGrade, grade: StudentGrade, book: Gradebook): string | undefined {
  const { student, attempt, attempts, worth } = grade;
  /** How many more lines of a kind the score has now. */
  const gained = (kind: string): number =>
    grade.lines.filter((line) => line.kind === kind).length -
    before.lines.filter((line) => line.kind === kind).length;
  const hasCut = grade.lines.some(({ kind, points }) => kind === 'override' && points < 0);
  if (hasCut && gained('override') > 0) return 'a new override takes points away';
  if (attempts.length < before.attempts.length)
    return `the number of hand-ins fell from ${before.attempts.length} to ${attempts.length}`;
  // The same code may have been handed in twice.
  const copies = attempts.filter(({ handIn }) => handIn.submission === before.submission);
  const same =
    copies.find(({ handIn }) => (handIn.handedInAt ?? null) === before.handedInAt) ?? copies.at(-1);
  const time = same?.handIn.handedInAt ?? null;
  if (same !== undefined && same.lateness.days > before.lateDays) {
    return time === before.handedInAt
      ? `the late days were ${before.lateDays}, and are ${same.lateness.days} by the present rubric and roster`
      : `the hand-in had the time ${before.handedInAt ?? 'unknown'}, and has ${time ?? 'none'}`;
  }
  if (same === undefined && student.group !== undefined && before.round === book.round.name)
    return `the hand-in that counted is not one of their present group, "${student.group}"`;
  if (same?.lateness.isClosed === true) return 'the hand-in now counts as after the last day';
  if (same !== attempt) return 'another hand-in counts';
  const { lateDaysUsed = 0 } = student;
  if (lateDaysUsed > before.student.lateDaysUsed && before.lateDays > 0)
    return `the roster's "late days used" was ${before.student.lateDaysUsed}, and is ${lateDaysUsed}: it must count only earlier assignments`;
  if (gained('override') < 0) return 'an override no longer holds';
  // A void test also loses its line if the student passes it now, or if an override sets its points.
  if (gained('voided') < 0 && book.rulings.voided.size === 0) return 'a test is no longer void';
  return worth < before.worth
    ? `the round was worth ${pointsText(before.worth)}, and is worth ${pointsText(worth)}`
    : undefined;
}

function readGrades<Grade>(file: string, schema: z.ZodType<Grade>, most?: number): Grade[] {
  try {
    const lines = readFileSync(file, 'utf8').split('\n', most);
    return lines.filter((line) => line !== '').map((line) => schema.parse(JSON.parse(line)));
  } catch {
    return [];
  }
}
