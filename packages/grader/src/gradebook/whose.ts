import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { type Complaint, CourseFileError, nearest, readText } from '@netsplit/course';
import { writeWhole } from '@netsplit/course/durable';
import type { HandIn } from '../class/records.ts';
import { csvLine } from '../report/csv.ts';
import type { Gradebook } from './gradebook.ts';
import { NOBODY } from './attribution.ts';
import { keyOf, StudentIndex } from './student-index.ts';
import type { Student, TableOptions } from './roster.ts';
import { headOf, readTable } from './table.ts';

/** A line of `whose.csv`, where a person names the student of a hand-in. */
export interface Whose {
  /** Name of the hand-in. */
  readonly name: string;
  readonly file: string;
  /** The student's id or `nobody`; empty until a person fills it in. */
  readonly student: string;
}

const HEADS = ['name', 'file', 'student', 'perhaps'];

/**
 * Reads the filled-in table.
 *
 * @throws {CourseFileError} for a student whom the roster does not know, or knows twice
 */
export function readWhose(
  file: string,
  roster: readonly Student[],
  options: TableOptions = {},
): readonly Whose[] {
  if (!existsSync(file)) return [];
  const text = readText(file, options.onNote);
  const table = readTable(
    file,
    text,
    (heads) => heads.filter((head) => HEADS.includes(head)).length,
  );
  const heads = table?.head.cells.map(headOf) ?? [];
  const [nameAt, fileAt, studentAt] = HEADS.map((head) => heads.indexOf(head));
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
  const index = new StudentIndex(roster.map((student) => [student]));
  const complaints: Complaint[] = [];
  const firstOf = new Map<string, { readonly line: number; readonly student: string }>();
  const all = table.rows.map(({ cells, line }): Whose => {
    // `csvLine` protects formulas with an apostrophe.
    const cell = (at = -1): string => (cells[at] ?? '').replace(/^'(?=[=+\-@])/, '');
    const student = cell(studentAt);
    const meant = student === '' || keyOf(student) === NOBODY ? [] : index.find(student, student);
    if (student !== '' && keyOf(student) !== NOBODY && meant.length !== 1) {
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
    const whose = { name: cell(nameAt), file: cell(fileAt), student: meant[0]?.[0]?.id ?? student };
    const first = firstOf.get(keyOf(whose.name)) ?? { line, student: whose.student };
    firstOf.set(keyOf(whose.name), first);
    if (whose.name !== '' && keyOf(first.student) !== keyOf(whose.student)) {
      complaints.push({
        path: `line ${line}, name`,
        message: `"${whose.name}" is on line ${first.line} already, and all files of one name belong to one student. For namesakes, rename each file to its student's id, grade again, and write "${NOBODY}" here. For partners, name one here, and give both the same "group" in the roster`,
      });
    }
    return whose;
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
  { unclaimed, students }: Pick<Gradebook, 'unclaimed' | 'students'>,
  before: readonly Whose[],
): number {
  const waiting = unclaimed.filter(({ isDecided }) => !isDecided);
  const kept = new Set(
    [...students.flatMap(({ attempts }) => attempts), ...unclaimed].map(({ handIn }) =>
      keyOf(handIn.student),
    ),
  );
  // If a student's data was deleted, delete the entry, too.
  const filled = before.filter(({ name, student }) => student !== '' && kept.has(keyOf(name)));
  const names = new Set(filled.map(({ name }) => keyOf(name)));
  const unanswered = new Map<string, { readonly handIn: HandIn; readonly files: Set<string> }>();
  for (const { handIn } of waiting) {
    const key = keyOf(handIn.student);
    const files = unanswered.get(key)?.files ?? new Set();
    if (!names.has(key)) unanswered.set(key, { handIn, files: files.add(basename(handIn.path)) });
  }
  if (unanswered.size === 0 && before.length === filled.length) return 0;
  const missing = students
    .filter(({ attempts }) => attempts.length === 0)
    .map(({ student }) => student);
  const lines = [
    csvLine(HEADS),
    ...filled.map((entry) => csvLine([entry.name, entry.file, entry.student, ''])),
    ...[...unanswered.values()].map(({ handIn: { student, who }, files }) =>
      csvLine([student, [...files].join(' | '), '', likely(who?.name ?? student, missing)]),
    ),
  ];
  // Spreadsheets read UTF-8 only if the file begins with this mark.
  writeWhole(file, `\uFEFF${lines.join('')}`);
  return unanswered.size;
}

/** Suggests the student without a hand-in whose name is most similar, or all of that name. */
function likely(name: string, missing: readonly Student[]): string {
  const near = nearest(
    name,
    missing.flatMap((student) => [student.name, student.id]),
  );
  return missing
    .filter((student) => student.name === near || student.id === near)
    .map(({ id }) => id)
    .join(' or ');
}
