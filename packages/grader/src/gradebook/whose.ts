import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { type Complaint, CourseFileError, nearest, readText } from '@netsplit/course';
import { writeWhole } from '@netsplit/course/durable';
import type { HandIn } from '../class/records.ts';
import { csvLine } from '../report/csv.ts';
import type { Gradebook } from './gradebook.ts';
import { byEarlierLines, NOBODY } from './attribution.ts';
import { isOfEarlierHolder } from './match-doubts.ts';
import { lastingNameOf } from './lasting-name.ts';
import { inOrder, keyOf, StudentIndex } from './student-index.ts';
import type { Student, TableOptions } from './roster.ts';
import { headOf, readTable } from './table.ts';

/** A line of `whose.csv`, where a person names the student of a hand-in. */
export interface Whose {
  /** Name of the hand-in. */
  readonly name: string;
  readonly file: string;
  /** The student's id or email, or `nobody`; empty until a person fills it in. */
  readonly student: string;
  /** The table has the number of the student's row in its place, and has to be written again. */
  readonly hasRowNumber?: true;
  /** The name of the line's round; absent if it applies to the round that is reported. */
  readonly round?: string;
}

interface WhoseOptions extends TableOptions {
  /** The ids of earlier answers. Such a student may have left the roster: the hand-in then waits again. */
  readonly answered?: ReadonlySet<string | undefined>;
  /** The lines of earlier rosters. The name or the email in an answer may have been corrected since. */
  readonly seen?: readonly Student[];
}

const HEADS = ['name', 'file', 'student', 'perhaps', 'round'];

/**
 * Reads the filled-in table.
 *
 * @throws {CourseFileError} for a student whom the roster does not know, or knows twice
 */
export function readWhose(
  file: string,
  roster: readonly Student[],
  options: WhoseOptions = {},
): readonly Whose[] {
  if (!existsSync(file)) return [];
  const text = readText(file, options.onNote);
  const table = readTable(
    file,
    text,
    (heads) => heads.filter((head) => HEADS.includes(head)).length,
  );
  const heads = table?.head.cells.map(headOf) ?? [];
  const [nameAt, fileAt, studentAt, , roundAt] = HEADS.map((head) => heads.indexOf(head));
  if (
    table === undefined ||
    nameAt === undefined ||
    nameAt < 0 ||
    studentAt === undefined ||
    studentAt < 0
  ) {
    const message = 'needs its original columns "name" and "student"';
    throw new CourseFileError(file, [{ path: '', message }]);
  }
  const singles = roster.map((student) => [student]);
  const index = new StudentIndex(singles);
  const byEarlierName = byEarlierLines(singles, options.seen ?? []);
  const complaints: Complaint[] = [];
  const firstOf = new Map<string, { readonly line: number; readonly student: string }>();
  const all = table.rows.map(({ cells, line }): Whose => {
    // `csvLine` protects formulas with an apostrophe.
    const cell = (at = -1): string => (cells[at] ?? '').replace(/^'(?=[=+\-@])/, '');
    const round = cell(roundAt).replace(/^round /i, '');
    const student = cell(studentAt);
    const isSettled =
      student === '' || keyOf(student) === NOBODY || options.answered?.has(student) === true;
    const today = isSettled ? [] : index.find(student, student);
    const meant = isSettled || today.length > 0 ? today : byEarlierName(student);
    if (!isSettled && meant.length !== 1) {
      const near = nearest(
        student,
        roster.map(({ id }) => id),
      );
      complaints.push({
        path: `line ${line}, student`,
        message:
          meant.length > 1
            ? `${meant.length} students are called "${student}": write the id`
            : `the roster has no student "${student}"${near === undefined ? '' : ` (did you mean "${near}"?)`}; write "${NOBODY}" for a file that is not to be graded`,
      });
    }
    const [[named] = []] = meant;
    const answer = named === undefined ? student : lastingNameOf(named, index, student);
    const whose: Whose = {
      name: cell(nameAt),
      file: cell(fileAt),
      student: answer,
      ...(named?.id === student && answer !== student && { hasRowNumber: true }),
    };
    const key = JSON.stringify([round, keyOf(whose.name)]);
    const first = firstOf.get(key) ?? { line, student: whose.student };
    firstOf.set(key, first);
    if (whose.name !== '' && keyOf(first.student) !== keyOf(whose.student)) {
      complaints.push({
        path: `line ${line}, name`,
        message: `"${whose.name}" is on line ${first.line} already, and all files of one name belong to one student. For namesakes, rename each file to its student's id, grade again, and write "${NOBODY}" here. For partners, name one here, and give both the same "group" in the roster`,
      });
    }
    return round === '' ? whose : { ...whose, round };
  });
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
  return all;
}

/**
 * Writes the hand-ins that have no student yet, and keeps earlier entries. Writes no file if there is nothing to ask.
 *
 * @returns the number of hand-ins without a student
 */
export function writeWhose(
  file: string,
  book: Pick<Gradebook, 'unclaimed' | 'students'> & Partial<Pick<Gradebook, 'round'>>,
  before: readonly Whose[],
): number {
  const { unclaimed, students } = book;
  const waiting = unclaimed.filter(({ isDecided }) => !isDecided);
  const own = before.filter(({ round }) => round === undefined || round === book.round?.name);
  const filled = answersOf(book, own);
  const names = new Set(filled.map(({ name }) => keyOf(name)));
  const unanswered = new Map<string, { readonly handIn: HandIn; readonly files: Set<string> }>();
  for (const { handIn } of waiting) {
    const key = keyOf(handIn.student);
    const files = unanswered.get(key)?.files ?? new Set();
    if (!names.has(key)) unanswered.set(key, { handIn, files: files.add(basename(handIn.path)) });
  }
  const isSame =
    before.length === filled.length &&
    filled.every((one, at) => one === before[at] && one.hasRowNumber === undefined);
  if (unanswered.size === 0 && isSame) return 0;
  const round = book.round === undefined ? '' : roundCell(book.round.name);
  const missing = students
    .filter(({ attempts }) => attempts.length === 0)
    .map(({ student }) => student);
  // The most similar name would be that of today's holder of the name or id.
  const reused = new Set(
    waiting.filter(({ why }) => isOfEarlierHolder(why)).map(({ handIn }) => handIn.student),
  );
  const perhaps = ({ student, who }: HandIn): string =>
    reused.has(student) ? '' : likely(who?.name ?? student, missing);
  const lines = [
    csvLine(HEADS),
    ...filled.map((entry) => csvLine([entry.name, entry.file, entry.student, '', round])),
    ...[...unanswered.values()].map(({ handIn, files }) =>
      csvLine([handIn.student, [...files].join(' | '), '', perhaps(handIn), round]),
    ),
  ];
  // Spreadsheets read UTF-8 only if the file begins with this mark.
  writeWhole(file, `\uFEFF${lines.join('')}`);
  return unanswered.size;
}

/** With a word before it, a spreadsheet does not turn a name such as 2026-10 into a date. */
function roundCell(name: string): string {
  return `round ${name}`.trim();
}

/** The lines that have a student: those of the table, and those that only the class has kept. A deleted hand-in has no line. */
function answersOf(
  { students, unclaimed }: Pick<Gradebook, 'unclaimed' | 'students'>,
  before: readonly Whose[],
): readonly Whose[] {
  const attempts = students.flatMap((grade) => grade.attempts);
  const kept = new Set([...attempts, ...unclaimed].map(({ handIn }) => keyOf(handIn.student)));
  const answers = new Map(
    before
      .filter(({ name, student }) => student !== '' && kept.has(keyOf(name)))
      .map((line) => [keyOf(line.name), line]),
  );
  for (const { handIn } of [...attempts, ...unclaimed.filter(({ isDecided }) => isDecided)]) {
    const { student: name, belongsTo: student, path } = handIn;
    if (student !== undefined && answers.get(keyOf(name))?.student !== student)
      answers.set(keyOf(name), { name, file: basename(path), student });
  }
  return [...answers.values()];
}

/** Suggests the student without a hand-in whose name is most similar, or all of that name. */
function likely(name: string, missing: readonly Student[]): string {
  const near = nearest(
    name,
    missing.flatMap((student) => [student.name, inOrder(student.name), student.id]),
  );
  return missing
    .filter(({ id, name: own }) => [own, inOrder(own), id].some((one) => one === near))
    .map(({ id }) => id)
    .join(' or ');
}
