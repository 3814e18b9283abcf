import { buffer } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { ZipFile } from 'yazl';
import type { Gradebook } from '../gradebook/gradebook.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { inOrder, keyOf } from '../gradebook/student-index.ts';
import { whyNoScore } from './imported-score.ts';
import type { Titles } from './page/parts.ts';
import { type StoryLinks, studentPage } from './student-page.ts';

export interface FeedbackOptions {
  readonly titles?: Titles | undefined;
  readonly acceptsPrograms?: boolean | undefined;
  /** Failures in words, by the test's id. */
  readonly stories?: ((grade: StudentGrade) => ReadonlyMap<string, StoryLinks>) | undefined;
}

/**
 * Students' reports as Moodle takes feedback files in bulk: an archive with files named like those of "Download all submissions".
 * Moodle finds the student by the participant number in the name, which a download and a grading worksheet have. In an
 * assignment for groups, it finds the group by its number, which only a download has.
 *
 * @returns undefined if no student's number is known
 * @see https://github.com/moodle/moodle/blob/main/mod/assign/feedback/file/importziplib.php
 */
export async function moodleFeedback(
  book: Gradebook,
  { titles, acceptsPrograms, stories }: FeedbackOptions = {},
): Promise<Buffer | undefined> {
  const zip = new ZipFile();
  // The same reports make the same archive.
  const options = { mtime: new Date(book.round.startedAt), mode: 0o100644 };
  const { files } = feedbackFiles(book);
  if (files.size === 0) return undefined;
  for (const [name, grade] of files) {
    // In an archive of single files, links to others lead nowhere.
    const texts = [...(stories?.(grade) ?? [])].flatMap(([test, { text }]) =>
      text === undefined ? [] : [[test, { text }] as const],
    );
    const page = studentPage(grade, book, { titles, acceptsPrograms, stories: new Map(texts) });
    zip.addBuffer(Buffer.from(page), name, options);
  }
  zip.end();
  return buffer(zip.outputStream);
}

interface FeedbackFiles {
  /** The report in each file, by the file's name. */
  readonly files: ReadonlyMap<string, StudentGrade>;
  /** Why a student who handed in on Moodle gets no file. */
  readonly leftOut: ReadonlyMap<StudentGrade, string>;
}

export function feedbackFiles({
  students,
  rubric,
}: Pick<Gradebook, 'students' | 'rubric'>): FeedbackFiles {
  const files = new Map<string, StudentGrade>();
  const leftOut = new Map<StudentGrade, string>();
  // In an assignment for groups, Moodle takes every number for that of a group.
  const isForGroups = students.some(hasFileOfGroup);
  const addressed = Map.groupBy(students, isForGroups ? downloadedOf : participantOf);
  for (const [number, readers] of addressed) {
    if (number === undefined) {
      for (const grade of readers)
        if (downloadedOf(grade) !== undefined) leftOut.set(grade, NO_NUMBER);
      continue;
    }
    const final = readers.filter((grade) => whyNoScore(grade, rubric) === undefined);
    const [first] = final;
    if (first === undefined) continue;
    if (!isForGroups) {
      for (const grade of final) files.set(fileName(grade.student.name, number), grade);
    } else if (readers.every((grade) => isSameReport(grade, first))) {
      files.set(fileName(first.student.group ?? first.student.name, number), first);
    } else {
      for (const grade of final) leftOut.set(grade, REPORTS_DIFFER);
    }
  }
  return { files, leftOut };
}

const NO_NUMBER = 'use the assignment’s grading worksheet as the roster';
const REPORTS_DIFFER =
  'Moodle shows a group’s file to all members, and their reports differ. Send them their report.html';

/** Members share their hand-ins, but not their overrides, late days and comments. */
function isSameReport(one: StudentGrade, other: StudentGrade): boolean {
  const ownPart = ({ lines, comments, attempts }: StudentGrade) => [
    lines,
    comments.map(({ text, test }) => [text, test]),
    attempts.map(({ points }) => points),
  ];
  return isDeepStrictEqual(ownPart(one), ownPart(other));
}

/** Whether the download names the student's group. A group that has a member's name proves nothing. */
function hasFileOfGroup({ student, partners, attempts }: StudentGrade): boolean {
  if (student.group === undefined) return false;
  // Moodle writes a space for each `_`.
  const group = keyOf(student.group.replaceAll('_', ' '));
  if ([student, ...partners].some(({ name }) => keyOf(inOrder(name)) === inOrder(group)))
    return false;
  return attempts.some(
    ({ handIn: { who } }) =>
      who?.moodleParticipant !== undefined && keyOf(who.name ?? '') === group,
  );
}

/** The number in the names of the student's files on Moodle. */
function downloadedOf({ attempts }: StudentGrade): string | undefined {
  return attempts
    .map(({ handIn }) => handIn.who?.moodleParticipant)
    .find((participant) => participant !== undefined);
}

function participantOf(grade: StudentGrade): string | undefined {
  const { group, moodleParticipant } = grade.student;
  // A group's hand-in names only the one who uploaded it.
  if (group !== undefined) return moodleParticipant;
  // Each assignment has other numbers, and the roster may be the worksheet of an earlier one.
  return downloadedOf(grade) ?? moodleParticipant;
}

/** Moodle reads the participant's number after the first `_`. It skips a file whose name begins with `.` or `~`. */
function fileName(name: string, participant: string): string {
  const plain = name
    .replaceAll(/[\p{Cc}_/\\:*?"<>|]+/gu, ' ')
    .replace(/^[.~\s]+/, '')
    .trim();
  return `${plain}_${participant}_assignsubmission_file_report.html`;
}
