import { type Complaint, CourseFileError, readText } from '@netsplit/course';
import { isDefaultGroup } from '../intake/platforms/moodle.ts';
import { isoOf } from '../intake/written-time.ts';
import { identifierOf } from './identifier.ts';
import { DATE_AS_NUMBER, HOUR_MS, instantProblem } from './instant.ts';
import { type Column, COLUMNS, columnsNamed, columnsOf, participantOf } from './roster-columns.ts';
import { headOf, plainNumber, readTable, type Row } from './table.ts';

/** A student on the roster. */
export interface Student {
  /** Identifies the student in decisions and reports. */
  readonly id: string;
  readonly name: string;
  readonly email?: string;
  readonly section?: string;
  /** Students of one group hand in together and share verdicts. */
  readonly group?: string;
  readonly extension?: Extension;
  /** Multiplies the time between opening and due date. */
  readonly timeMultiplier?: number;
  /** Late days used in earlier rounds of the term. */
  readonly lateDaysUsed?: number;
  /** The student's numbers and names on platforms. */
  readonly canvasId?: string;
  readonly sisId?: string;
  readonly login?: string;
  readonly moodleId?: string;
  /** The student's number in one Moodle assignment, which is part of file names in downloads. */
  readonly moodleParticipant?: string;
  readonly gradescopeId?: string;
  readonly github?: string;
}

/** A student's own due date, or time added to the common one. */
export type Extension =
  | { readonly kind: 'until'; readonly at: string }
  | { readonly kind: 'longer'; readonly ms: number };

export interface TableOptions {
  /** Time zone of times without one: `Europe/Berlin`. */
  readonly timeZone?: string | undefined;
  /** Receives notes about assumptions and ignored lines. */
  readonly onNote?: ((note: string) => void) | undefined;
}

/**
 * Reads a roster: a table of your own, or an export of Canvas, Moodle, Gradescope, GitHub Classroom or a spreadsheet.
 *
 * @throws {CourseFileError} that names the file, the line and what is expected there
 */
export function readRoster(file: string, options: TableOptions = {}): readonly Student[] {
  return parseRoster(file, readText(file, options.onNote), options);
}

/** Parses a roster. `file` is its name for messages. */
export function parseRoster(
  file: string,
  text: string,
  options: TableOptions = {},
): readonly Student[] {
  const table = readTable(file, text, columnsNamed);
  if (table === undefined) {
    throw new CourseFileError(file, [{ path: '', message: 'is empty: begin with "student,name"' }]);
  }
  const { head, rows } = table;
  const complaints: Complaint[] = [];
  const complainOfHead = (message: string): void => {
    complaints.push({ path: `line ${head.line}`, message });
  };
  const { columns, unused, misnamed } = columnsOf(
    head.cells.map(headOf),
    head.cells,
    rows.map(({ cells }) => cells),
    complainOfHead,
  );
  const own = IDENTIFIERS.find((column) => columns.includes(column));
  if (own === undefined) complainOfHead('there is no column "student" (or "id")');
  if (complaints.length > 0) throw new CourseFileError(file, complaints);

  const note = (text: string): void => options.onNote?.(`${file}: ${text}`);
  if (unused.length > 0 && unused.length < MOST_UNUSED_REPORTED) {
    note(`not used: ${unused.map((title) => `"${title}"`).join(', ')}`);
  }
  for (const { title, meant } of misnamed) {
    const unit = meant === 'extension' ? '. A number there means hours: write days as "2 d"' : '';
    note(`"${title}" is not used; to use it, call it "${meant}"${unit}`);
  }
  if (columns.includes('sectionOrGroup')) {
    const title = head.cells[columns.indexOf('sectionOrGroup')] ?? '';
    note(
      `"${title}" is read as the section; for students who hand in together, add a column "team"`,
    );
  }
  const heads = new Set(head.cells.map(headOf));
  const lines = rows.flatMap((row) => {
    // Brightspace writes # before numbers and usernames.
    const plain = heads.has('end-of-line indicator')
      ? row.cells.map((cell) => cell.replace(/^#(?!N\/A$)/, ''))
      : row.cells;
    const cells = cellsOf({ ...row, cells: plain }, columns);
    // Blackboard exports the column "Student ID" even where a university leaves it empty.
    if (heads.has('last access') && cells?.login !== undefined) cells.id ??= cells.login;
    // Gradescope requires an email address, but no SID.
    if (heads.has('sid') && cells?.email !== undefined) cells.id ??= cells.email;
    // GitHub Classroom exports the name in a student's profile, which the student chooses.
    if (heads.has('github id') && cells?.id !== undefined && FULL_NAME.test(cells.id))
      cells.name = cells.id;
    const why = cells === undefined ? undefined : whyNoStudent(cells);
    if (why !== undefined && why !== '') note(`line ${row.line} is left out: ${why}`);
    return cells === undefined || why !== undefined ? [] : [{ cells, line: row.line }];
  });
  unifyGroups(lines.map(({ cells }) => cells));
  const students: Student[] = [];
  const lineOf = new Map<string, number>();
  for (const { cells, line } of lines) {
    const complain = (column: string, message: string): void => {
      complaints.push({ path: `line ${line}, ${column}`, message });
    };
    const student = studentOf(cells, own ?? 'id', options, complain);
    if (student === undefined) continue;
    const before = lineOf.get(student.id.toLowerCase());
    if (before === undefined) {
      lineOf.set(student.id.toLowerCase(), line);
      students.push(student);
    } else {
      complain(
        'student',
        `"${student.id}" is on line ${before} already: each student has one line`,
      );
    }
  }
  const byCanvasId = new Map<string | undefined, string>();
  for (const { id, canvasId } of students) {
    const other = canvasId === undefined ? undefined : byCanvasId.get(canvasId);
    if (other !== undefined)
      options.onNote?.(
        `${file}: "${other}" and "${id}" have the same Canvas ID ${canvasId}, so canvas.csv gives that account two scores`,
      );
    byCanvasId.set(canvasId, id);
  }
  if (complaints.length === 0 && students.length === 0) {
    complaints.push({ path: '', message: 'names no student: there is nothing below its head' });
  }
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
  return students;
}

/** Several words, and neither a number nor an email. */
const FULL_NAME = /^[^\d@]+[\s,][^\d@]+$/;

/** Unused columns up to this number are reported. A gradebook has more: one for each assignment. */
const MOST_UNUSED_REPORTED = 4;

/** Columns that can replace a missing column "student"; the first existing one is used. */
const IDENTIFIERS = [
  'id',
  'login',
  'moodleId',
  'sisId',
  'email',
  'github',
  'canvasId',
  'moodleParticipant',
] as const satisfies readonly Column[];

type Cells = Partial<Record<Column, string>>;

/** The known cells of a line; undefined if all are empty. */
function cellsOf({ cells }: Row, columns: readonly (Column | undefined)[]): Cells | undefined {
  const known: Cells = {};
  for (const [index, column] of columns.entries()) {
    const cell = cells[index] ?? '';
    // People fill empty cells with dashes.
    if (column !== undefined && cell !== '' && !/^[-–—]$/.test(cell)) known[column] = cell;
  }
  return Object.keys(known).length === 0 ? undefined : known;
}

/** Why a line of an export is no student of the class; '' if that needs no note. */
function whyNoStudent(cells: Cells): string | undefined {
  const { role, login = '', email, canvasId } = cells;
  const id = cells.id ?? cells.moodleParticipant ?? '';
  const name = nameOf(cells) ?? '';
  if (/^points possible$/i.test(name) && canvasId === undefined) return '';
  if (/^student, test$/i.test(name) && id === '' && email === undefined) {
    return 'it is the test student of Canvas';
  }
  if (/_previewuser$/i.test(login)) return 'it is a preview user of Blackboard';
  if (role !== undefined && STAFF.test(role) && !/student/i.test(role)) {
    return `${name || email || id} is ${role}`;
  }
  const isSum = /^(total|totals|sum|average|mean|count|summe|gesamt|somme)$/i.test(id || name);
  return isSum && email === undefined ? 'it is a row of sums' : undefined;
}

function nameOf({ name, firstName, lastName }: Cells): string | undefined {
  const parts = [firstName, lastName].filter((part) => part !== undefined);
  return name ?? (parts.length === 0 ? undefined : parts.join(' '));
}

const STAFF =
  /instructor|teacher|assistant|\bta\b|reader|grader|observer|designer|manager|lehrende|trainer|dozent|tutor|enseignant|profes|docent/i;

/** Cells of students who work alone. As a group, they would all get one score. */
const NO_GROUP = /^(none|no (group|team)|#?n\/a|solo|alone|individual|tbd|\?+)$/i;

const isNoGroup = (cell: string): boolean => NO_GROUP.test(cell) || isDefaultGroup(cell);

/** Unifies spellings of a group (`One`, `one`), so that its members stay together. */
function unifyGroups(all: readonly Cells[]): void {
  for (const column of ['group', 'section'] as const) {
    const spelt = new Map<string, string>();
    const keyOf = (text: string): string => text.normalize('NFKC').replace(/\.$/, '').toLowerCase();
    for (const { [column]: text } of all) {
      if (text === undefined) continue;
      const plain = text.normalize('NFKC').replace(/\.$/, '');
      const known = spelt.get(keyOf(text)) ?? '';
      // Prefers lower case, which sorts later.
      if (plain > known) spelt.set(keyOf(text), plain);
    }
    for (const cells of all) {
      const text = cells[column];
      if (text !== undefined) cells[column] = spelt.get(keyOf(text)) ?? text;
    }
  }
}

function studentOf(
  cells: Cells,
  own: (typeof IDENTIFIERS)[number],
  { timeZone }: TableOptions,
  complain: (column: string, message: string) => void,
): Student | undefined {
  const identifier = (column: Column): string | undefined =>
    identifierOf(cells[column], (message) => complain(COLUMNS[column][0], message));
  const number = (column: Column, least: number, expected: string): number | undefined => {
    const text = cells[column];
    if (text === undefined) return undefined;
    const value = Number(plainNumber(text).replace(',', '.'));
    if (value >= least && value <= 1000) return value;
    complain(COLUMNS[column][0], `expected ${expected}, found "${text}"`);
    return undefined;
  };
  const known = {
    canvasId: identifier('canvasId'),
    sisId: identifier('sisId'),
    login: identifier('login'),
    moodleId: identifier('moodleId'),
    moodleParticipant: participantOf(cells.moodleParticipant ?? ''),
    gradescopeId: identifier('gradescopeId'),
    github: identifier('github'),
    email: identifier('email'),
  };
  const id =
    own === 'id'
      ? identifier('id')
      : (known[own] ?? known.email ?? known.canvasId ?? known.moodleParticipant);
  if (id === undefined) {
    if (own !== 'id' || cells.id === undefined) {
      complain(COLUMNS[own][0], 'is empty: each line needs one');
    }
    return undefined;
  }
  const extension =
    cells.extension === undefined ? undefined : extensionOf(cells.extension, timeZone);
  if (cells.extension !== undefined && extension === undefined) {
    const why = instantProblem(cells.extension, timeZone) ?? '';
    complain('extension', `${why}; or hours, as "48"; found "${cells.extension}"`);
  }
  const dateLike = whyLikeADate(plainNumber(cells.extension ?? ''));
  if (dateLike !== undefined) {
    complain(
      'extension',
      `${dateLike}: write the date as "2026-10-05T23:59", or hours with their unit, as "48 h"; found "${cells.extension}"`,
    );
  }
  const student = {
    id,
    name: nameOf(cells) ?? id,
    section: cells.section ?? cells.sectionOrGroup,
    group: isNoGroup(cells.group ?? '') ? undefined : cells.group,
    extension,
    timeMultiplier: number('timeMultiplier', 1, 'a factor of 1 or more, as "1.5"'),
    lateDaysUsed: number('lateDaysUsed', 0, 'a number of days'),
    ...known,
  };
  return Object.fromEntries(
    Object.entries(student).filter(([, value]) => value !== undefined),
  ) as unknown as Student;
}

function whyLikeADate(number: string): string | undefined {
  if (DATE_AS_NUMBER.test(number)) return 'a spreadsheet may have turned a date into this number';
  return /^\d{8}$/.test(number) ? 'this number looks like a date' : undefined;
}

function extensionOf(text: string, timeZone: string | undefined): Extension | undefined {
  const [, amount, unit = 'h'] =
    /^(\d+(?:[.,]\d+)?(?:E[+-]?\d+)?) ?(h|hours?|d|days?)?$/i.exec(plainNumber(text)) ?? [];
  if (amount !== undefined) {
    const ms = Number(amount.replace(',', '.')) * HOUR_MS * (/^d/i.test(unit) ? 24 : 1);
    return { kind: 'longer', ms };
  }
  const at = isoOf(text, timeZone);
  return at === undefined ? undefined : { kind: 'until', at };
}
