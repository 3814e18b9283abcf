import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { writeWhole } from '@netsplit/course/durable';
import type { Gradebook } from '../gradebook/gradebook.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { canvasCsv } from './canvas.ts';
import { classPage } from './class-page.ts';
import { classroomResult } from './classroom.ts';
import { folderName } from './folder-name.ts';
import { type FollowUp, followUpCsv, followUps } from './follow-up.ts';
import { gradescopeResults } from './gradescope.ts';
import { whyNoScore } from './imported-score.ts';
import { jsonLines } from './json-lines.ts';
import { junitOf, junitOfClass } from './junit.ts';
import { moodleFeedback } from './moodle-feedback.ts';
import { moodleCsv } from './moodle.ts';
import type { Titles } from './page/parts.ts';
import type { ShownPair } from './similar.ts';
import { type StoryLinks, studentPage } from './student-page.ts';

export interface ReportOptions {
  readonly titles?: Titles;
  /** Whether the round accepts programs in other languages. */
  readonly acceptsPrograms?: boolean;
  /** Name of the assignment in Canvas and Moodle; default the round’s name. */
  readonly assignment?: string;
  readonly similar?: readonly ShownPair[];
  /** Sentences about what these pairs leave out. */
  readonly similarNotes?: readonly string[];
  /** Stories of failures. Those of hidden tests are not written, because students read them. */
  readonly stories?: readonly FailureStory[];
}

/** The story of a failure. */
export interface FailureStory {
  /** Hash of the submission, as in its verdict. */
  readonly submission: string;
  readonly test: string;
  /** The failure report in words. */
  readonly text?: string;
  /** Makes a page in one file. Called when it is written, because a class has hundreds. */
  readonly story?: () => Promise<string>;
  readonly trace?: string | (() => Promise<string>);
}

type FileContent = string | Buffer | (() => Promise<string>);

/** Written and removed files, by paths in the folder. */
export interface Written {
  readonly files: readonly string[];
  readonly removed: readonly string[];
  /** Students who need attention, as in `follow-up.csv`; empty for anonymous reports. */
  readonly followUps: readonly FollowUp[];
}

/** Lists the written files, so that no other file is removed later. */
const LIST = 'reports.json';

/**
 * Writes all reports into a folder: `class.html`, `grades.jsonl`, `junit.xml`, `canvas.csv`, `moodle.csv`, `moodle-feedback.zip`,
 * `follow-up.csv`, and for each student a folder in `students/` with `report.html` and `junit.xml`, and for a student with a final
 * score `results.json` for Gradescope and `classroom.json`.
 *
 * Each file is written whole or stays as it was. Files of an earlier call that this one does not write are removed; files of other
 * programs stay. Anonymous reports have no files for Canvas and Moodle, which find students by name.
 */
export async function writeReports(
  folder: string,
  book: Gradebook,
  options: ReportOptions = {},
): Promise<Written> {
  const files = await reportFiles(book, options);
  const before = readFileList(folder);
  // List old and new files first, so that an interruption leaves no unlisted file.
  const all = [...new Set([...before, ...files.keys()])];
  writeWhole(join(folder, LIST), fileList(all));
  for (const [path, content] of files) {
    // Do not sync each file to the disk: a large class has thousands, and all can be written again.
    writeWhole(join(folder, path), typeof content === 'function' ? await content() : content, {
      isSynced: false,
    });
  }
  const removed = before.filter((path) => !files.has(path));
  for (const path of removed) rmSync(join(folder, path), { force: true });
  // The name of an empty folder would still tell of a student.
  for (const own of new Set(removed.map((path) => join(folder, dirname(path))))) {
    if (existsSync(own) && readdirSync(own).length === 0) rmdirSync(own);
  }
  writeWhole(join(folder, LIST), fileList([...files.keys()]));
  return {
    files: [...files.keys()],
    removed,
    followUps: book.isAnonymous ? [] : followUps(book),
  };
}

/** The folder of a student’s reports, unique and valid on every system. */
export function studentFolder({ student: { id } }: Pick<StudentGrade, 'student'>): string {
  return `students/${folderName(id, 'student')}`;
}

async function reportFiles(
  book: Gradebook,
  options: ReportOptions,
): Promise<ReadonlyMap<string, FileContent>> {
  const { titles, acceptsPrograms, assignment, similar, similarNotes } = options;
  const files = new Map<string, FileContent>();
  const linksOfStudent = new Map<StudentGrade, ReadonlyMap<string, StoryLinks>>();
  for (const grade of book.students) {
    const own = studentFolder(grade);
    const stories = storiesOf(grade, options.stories ?? [], book);
    const links = new Map<string, StoryLinks>();
    for (const { test, text, story, trace } of stories) {
      const name = `story-${test.replace(/[^A-Za-z0-9.-]/g, '_')}`;
      if (story !== undefined) files.set(`${own}/${name}.html`, story);
      if (trace !== undefined) files.set(`${own}/${name}.trace.ndjson`, trace);
      links.set(test, {
        ...(text === undefined ? {} : { text }),
        ...(story === undefined ? {} : { story: `${name}.html` }),
        ...(trace === undefined ? {} : { trace: `${name}.trace.ndjson` }),
      });
    }
    linksOfStudent.set(grade, links);
    files.set(
      `${own}/report.html`,
      studentPage(grade, book, { titles, acceptsPrograms, stories: links }),
    );
    // Both give a platform a score.
    if (whyNoScore(grade, book.rubric) === undefined) {
      files.set(`${own}/results.json`, gradescopeResults(grade, { isForStudent: true }));
      files.set(`${own}/classroom.json`, `${classroomResult(grade, book.round)}\n`);
    }
    files.set(`${own}/junit.xml`, junitOf(grade, book.round));
  }
  if (!book.isAnonymous) {
    files.set('canvas.csv', canvasCsv(book, assignment));
    files.set('moodle.csv', moodleCsv(book, assignment));
    const feedback = await moodleFeedback(book, {
      titles,
      acceptsPrograms,
      stories: (grade) => linksOfStudent.get(grade) ?? new Map(),
    });
    if (feedback !== undefined) files.set('moodle-feedback.zip', feedback);
    files.set('follow-up.csv', followUpCsv(book));
  }
  files.set('grades.jsonl', jsonLines(book));
  files.set('junit.xml', junitOfClass(book));
  const reportOf = (grade: StudentGrade): string =>
    `${studentFolder(grade).split('/').map(encodeURIComponent).join('/')}/report.html`;
  // Written last, when all files that it links to exist.
  files.set('class.html', classPage(book, { titles, similar, similarNotes, reportOf }));
  return files;
}

function storiesOf(
  { attempt, tests }: StudentGrade,
  stories: readonly FailureStory[],
  { round }: Gradebook,
): readonly FailureStory[] {
  const submission = attempt?.handIn.submission ?? '';
  if (submission === '' || round.isExam) return [];
  const open = new Set(
    tests
      .filter(({ test, status }) => !test.isHidden && status === 'failed')
      .map(({ test }) => test.id),
  );
  return stories.filter((story) => story.submission === submission && open.has(story.test));
}

function fileList(files: readonly string[]): string {
  return `${JSON.stringify({ netsplitReports: 1, files }, undefined, 2)}\n`;
}

function readFileList(folder: string): readonly string[] {
  const file = join(folder, LIST);
  if (!existsSync(file)) return [];
  try {
    const { files } = JSON.parse(readFileSync(file, 'utf8')) as { files?: unknown };
    if (!Array.isArray(files)) return [];
    // Ignore paths outside of the folder in a manipulated list.
    return files.filter((path) => typeof path === 'string' && isInside(path));
  } catch {
    return [];
  }
}

function isInside(path: string): boolean {
  const plain = normalize(path);
  return (
    plain !== '.' && !plain.startsWith('..') && !plain.startsWith(sep) && !/^[A-Za-z]:/.test(plain)
  );
}
