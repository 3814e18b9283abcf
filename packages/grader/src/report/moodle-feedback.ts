import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { Gradebook } from '../gradebook/gradebook.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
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
 * Moodle finds the student by the participant number in the name, which a download and a grading worksheet have.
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
  let count = 0;
  for (const grade of book.students) {
    const participant = participantOf(grade);
    if (participant === undefined || whyNoScore(grade, book.rubric) !== undefined) continue;
    // In an archive of single files, links to others lead nowhere.
    const texts = [...(stories?.(grade) ?? [])].flatMap(([test, { text }]) =>
      text === undefined ? [] : [[test, { text }] as const],
    );
    const page = studentPage(grade, book, { titles, acceptsPrograms, stories: new Map(texts) });
    zip.addBuffer(Buffer.from(page), fileName(grade.student.name, participant), options);
    count += 1;
  }
  if (count === 0) return undefined;
  zip.end();
  return buffer(zip.outputStream);
}

/** The members of groups whose number on Moodle is unknown, although their hand-in came from there. */
export function lackingFeedback({
  students,
}: Pick<Gradebook, 'students'>): readonly StudentGrade[] {
  return students.filter(
    (grade) =>
      participantOf(grade) === undefined &&
      grade.attempts.some(({ handIn }) => handIn.who?.moodleParticipant !== undefined),
  );
}

function participantOf({ student, attempts }: StudentGrade): string | undefined {
  // A group's hand-in names only the one who uploaded it.
  if (student.group !== undefined) return student.moodleParticipant;
  // Each assignment has other numbers, and the roster may be the worksheet of an earlier one.
  const downloaded = attempts
    .map(({ handIn }) => handIn.who?.moodleParticipant)
    .find((participant) => participant !== undefined);
  return downloaded ?? student.moodleParticipant;
}

/** Moodle reads the participant's number after the first `_`. */
function fileName(name: string, participant: string): string {
  const plain = name.replaceAll(/[\p{Cc}_/\\:*?"<>|]+/gu, ' ').trim();
  return `${plain}_${participant}_assignsubmission_file_report.html`;
}
