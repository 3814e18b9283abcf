import { check, type Complaint, CourseFileError, readText } from '@netsplit/course';
import * as z from 'zod';
import type { HandIn } from '../class/records.ts';
import {
  GradescopeListUnreadable,
  gradescopeSubmissionSchema,
  parseGradescopeList,
} from '../intake/platforms/gradescope-list.ts';
import { withoutResults } from '../intake/platforms/gradescope-results.ts';
import { isoOf } from '../intake/written-time.ts';
import { identifierOf } from './identifier.ts';
import { instantProblem } from './instant.ts';
import { keyOf } from './student-index.ts';
import { beginsWithParticipants, COLUMNS } from './roster-columns.ts';
import type { TableOptions } from './roster.ts';
import { headOf, plainNumber, readTable } from './table.ts';

/** Data about a hand-in from another file: its time and its students. */
export interface HandInFact {
  /** Name of the hand-in: of a student, a repository or a folder. */
  readonly name: string;
  /** Number of the hand-in; default the latest. */
  readonly attempt?: number;
  /** ISO 8601. */
  readonly handedInAt?: string;
  /** The end of an extension that Moodle's worksheet names, ISO 8601. */
  readonly extendedUntil?: string;
  /** Moodle's worksheet says that the student has not submitted it. */
  readonly isDraft?: true;
  /** The students, if the name does not identify them. */
  readonly students?: readonly string[];
  /** Line in the table, for messages. */
  readonly line?: number;
}

/**
 * Reads the times of hand-ins: from Gradescope's `submission_metadata.yml`, an export of grades, or a table
 * with the columns `student` and `handed in`.
 *
 * @throws {CourseFileError}
 */
export function readHandInFacts(file: string, options: TableOptions = {}): readonly HandInFact[] {
  return parseHandInFacts(file, readText(file, options.onNote), options);
}

/** Parses the times of hand-ins. The file's name determines the format. */
export function parseHandInFacts(
  file: string,
  text: string,
  options: TableOptions = {},
): readonly HandInFact[] {
  return /\.ya?ml$/i.test(file) ? fromGradescope(file, text) : fromTable(file, text, options);
}

/** Adds missing times and students to hand-ins. */
export function withFacts(
  handIns: readonly HandIn[],
  facts: readonly HandInFact[],
): readonly HandIn[] {
  if (facts.length === 0) return handIns;
  const latest = new Map<string, number>();
  for (const { student, attempt } of handIns) {
    latest.set(keyOf(student), Math.max(attempt, latest.get(keyOf(student)) ?? 0));
  }
  const known = new Map(
    facts.map((fact) => [
      `${keyOf(fact.name)} ${fact.attempt ?? latest.get(keyOf(fact.name)) ?? 1}`,
      fact,
    ]),
  );
  const owners = new Map(facts.map(({ name, students }) => [keyOf(name), students]));
  return handIns.flatMap((handIn) => {
    const key = keyOf(handIn.student);
    const timed = withTimeOf(known.get(`${key} ${handIn.attempt}`), handIn);
    const students = owners.get(key) ?? [];
    return students.length === 0 ? [timed] : students.map((student) => ({ ...timed, student }));
  });
}

/** Gives a hand-in the time of a fact, unless it has its own. */
export function withTimeOf(fact: HandInFact | undefined, handIn: HandIn): HandIn {
  if (fact?.handedInAt === undefined || handIn.handedInAt !== undefined) return handIn;
  const { handedInAt, extendedUntil, isDraft } = fact;
  return {
    ...handIn,
    handedInAt,
    ...(extendedUntil === undefined ? {} : { extendedUntil }),
    ...(isDraft && { isDraft }),
  };
}

function fromGradescope(file: string, text: string): readonly HandInFact[] {
  let list: unknown;
  try {
    list = parseGradescopeList(withoutResults(text));
  } catch (error) {
    if (!(error instanceof GradescopeListUnreadable)) throw error;
    throw new CourseFileError(file, [{ path: '', message: `is no YAML: ${error.message}` }]);
  }
  const entries = check(z.record(z.string(), gradescopeSubmissionSchema), file, list);
  return Object.entries(entries).map(([name, { students, handedInAt }]) => ({
    name,
    students,
    ...(handedInAt === undefined ? {} : { handedInAt }),
  }));
}

/** Titles of the columns in our table, GitHub Classroom's and Gradescope's exports, and Moodle's worksheet. */
const NAMES = [
  'student',
  'id',
  'student id',
  'sid',
  'login',
  'sis login id',
  'username',
  'github username',
  ...COLUMNS.email,
  ...COLUMNS.name,
];
const TIMES = [
  'handed in',
  'handed in at',
  'submission timestamp',
  'submission time',
  'submitted at',
  'submitted',
  'last modified (submission)',
  'zuletzt geandert (abgabe)',
  'derniere modification (travail remis)',
  'time',
  'timestamp',
];
const ATTEMPTS = ['attempt', 'try'];
const STATUSES = ['status', 'statut', 'estado', 'stato'];
/** Moodle's `submissionstatus_draft` in English, German, French, Spanish and Dutch. */
const DRAFT = /^(draft|entwurf|brouillon|borrador|kladwerk) \(/i;

function fromTable(
  file: string,
  text: string,
  { timeZone, onNote }: TableOptions,
): readonly HandInFact[] {
  const known = new Set([...NAMES, ...TIMES, ...ATTEMPTS]);
  const table = readTable(file, text, (heads) => heads.filter((head) => known.has(head)).length);
  const [headLine, rows] = [table?.head.line ?? 1, table?.rows ?? []];
  const heads = table?.head.cells.map(headOf) ?? [];
  const find = (names: readonly string[]): number =>
    heads.indexOf(names.find((name) => heads.includes(name)) ?? '');
  // In German, Moodle's worksheet has "ID" above "Teilnehmer/in4711". The later columns name the student.
  const isWorksheet = beginsWithParticipants(
    heads,
    rows.map(({ cells }) => cells),
  );
  const laterAt =
    isWorksheet && find(STATUSES) > 0 ? find(NAMES.filter((name) => name !== heads[0])) : -1;
  const [nameAt, timeAt, attemptAt] = [
    laterAt < 0 ? find(NAMES) : laterAt,
    find(TIMES),
    find(ATTEMPTS),
  ];
  const complaints: Complaint[] = [];
  const complain = (line: number, column: number, message: string): void => {
    complaints.push({ path: `line ${line}, ${heads[column] ?? ''}`, message });
  };
  const headComplaint = { path: `line ${headLine}` };
  if (nameAt < 0) complaints.push({ ...headComplaint, message: 'there is no column "student"' });
  if (timeAt < 0) complaints.push({ ...headComplaint, message: 'there is no column "handed in"' });
  const facts: HandInFact[] = [];
  const lineOf = new Map<string, number>();
  for (const { cells, line } of complaints.length > 0 ? [] : rows) {
    const [name, time] = [
      identifierOf(cells[nameAt], (why) => complain(line, nameAt, why)),
      cells[timeAt] ?? '',
    ];
    // Students without a hand-in have no time.
    if (/^[-–—]?$/.test(time)) continue;
    if (name === undefined || /^[-–—]?$/.test(name)) {
      onNote?.(`${file}: line ${line} has a time and no student`);
      continue;
    }
    if (isoOf(time, timeZone) === undefined) {
      complain(line, timeAt, `${instantProblem(time, timeZone)}, found "${time}"`);
      continue;
    }
    const attempt = attemptOf(cells[attemptAt]);
    if (attempt === 'none') {
      complain(
        line,
        attemptAt,
        `expected the number of a hand-in, from 1, found "${cells[attemptAt]}"`,
      );
      continue;
    }
    const key = `${keyOf(name)} ${attempt ?? ''}`;
    const before = lineOf.get(key);
    if (before !== undefined) {
      complain(
        line,
        nameAt,
        `"${name}" is on line ${before} already: tell two hand-ins apart by a column "attempt"`,
      );
      continue;
    }
    lineOf.set(key, line);
    const handedInAt = isoOf(time, timeZone);
    const status = cells[find(STATUSES)] ?? '';
    const extendedUntil = extensionIn(status, timeZone);
    facts.push({
      name,
      line,
      ...(DRAFT.test(status) && { isDraft: true }),
      ...(extendedUntil === undefined ? {} : { extendedUntil }),
      ...(handedInAt === undefined ? {} : { handedInAt }),
      ...(attempt === undefined ? {} : { attempt }),
    });
  }
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
  if (facts.length === 0) onNote?.(`${file}: no time of a student is in it`);
  return facts;
}

/** Moodle ends a status with `Extension granted until: ` and the date, in the course's language. */
function extensionIn(status: string, timeZone: string | undefined): string | undefined {
  const at = status.lastIndexOf(': ');
  return at < 0 ? undefined : isoOf(status.slice(at + 2), timeZone);
}

function attemptOf(cell = ''): number | undefined | 'none' {
  const text = plainNumber(cell);
  if (/^[-–—]?$/.test(text)) return undefined;
  const value = Number(text.replace(',', '.'));
  return Number.isInteger(value) && value > 0 ? value : 'none';
}
