import { writeWhole } from '@netsplit/course/durable';
import type { HandIn } from '../class/records.ts';
import type { LeftOut } from '../intake/class-files.ts';
import { csvLine } from '../report/csv.ts';
import type { Gradebook } from './gradebook.ts';
import { rivalFiles } from './rival-files.ts';

/** A received file with its result. */
export interface Received {
  readonly file: string;
  /** `waits`: no student is known for it. `not read`: it was handed in, but is no readable solution. */
  readonly result: 'graded' | 'not final' | 'not read' | 'waits' | 'ignored';
  /** Ids of its students. */
  readonly student: string;
  readonly why: string;
}

/** Every file that came in, each once, with its result. */
export function receivedOf(
  { students, unclaimed }: Pick<Gradebook, 'students' | 'unclaimed'>,
  leftOut: readonly LeftOut[],
): readonly Received[] {
  const byHandIn = new Map<string, { handIn: HandIn; owners: string[]; isWaiting: boolean }>();
  for (const { student, attempts, attempt, waiting } of students) {
    for (const { handIn } of attempts) {
      const key = JSON.stringify([handIn.student, handIn.attempt]);
      const known = byHandIn.get(key) ?? { handIn, owners: [], isWaiting: false };
      known.owners.push(student.id);
      if (attempt?.handIn === handIn && waiting > 0) known.isWaiting = true;
      byHandIn.set(key, known);
    }
  }
  const counted = new Set(students.map(({ attempt }) => attempt?.handIn));
  const rows = [
    ...[...byHandIn.values()].flatMap(({ handIn, owners, isWaiting }) =>
      filesOf(handIn).map((file): Received => {
        const student = owners.join(' ');
        if (rivalFiles(handIn).includes(file))
          return { file, result: 'ignored', student, why: 'the index.ts beside it is graded' };
        const result = handIn.submission === '' ? 'not read' : isWaiting ? 'not final' : 'graded';
        const why = handIn.problem ?? (counted.has(handIn) ? '' : 'it does not count');
        return { file, result, student, why };
      }),
    ),
    ...unclaimed.flatMap(({ handIn, why, isDecided }) =>
      filesOf(handIn).map((file): Received => {
        const problem = handIn.problem === undefined ? '' : `; ${handIn.problem}`;
        return { file, result: isDecided ? 'ignored' : 'waits', student: '', why: why + problem };
      }),
    ),
  ];
  // A file that was ignored at first may have become a hand-in.
  const listed = new Set(rows.map(({ file }) => file));
  for (const { path, why } of leftOut)
    if (!listed.has(path)) rows.push({ file: path, result: 'ignored', student: '', why });
  return rows.toSorted((one, other) => (one.file < other.file ? -1 : 1));
}

function filesOf({ path, files = [path] }: HandIn): readonly string[] {
  return files;
}

export function writeReceived(file: string, received: readonly Received[]): void {
  const lines = received.map((row) => csvLine([row.file, row.result, row.student, row.why]));
  // Spreadsheets read UTF-8 only if the file begins with this mark.
  writeWhole(file, `\uFEFF${csvLine(['file', 'result', 'student', 'why'])}${lines.join('')}`);
}
