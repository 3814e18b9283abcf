// A graded class whose roster changes. Each test gets a copy of it.

import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { writeGradedRound } from './graded-class.ts';
import { typed } from './in-process.ts';

let dir: string;

/** Each test file calls this itself: files share this module, so its own hooks would run only for the first. */
export function useGradedClass(): void {
  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'netsplit-rosters-'));
    await writeGradedRound(join(dir, 'graded'), 'autumn');
    await writeGradedRound(join(dir, 'graded'), 'mended');
  }, 120_000);
  afterAll(() => rmSync(dir, { recursive: true, force: true }));
}

const HEAD = 'student,name,login,github,group';
export const ALICE = 's1002,Alice Liddell,aliddell,alice';
export const BOB = 's1003,Bob Marsh,bmarsh,bob';
export const CEM = 's1004,Cem Yildiz,cyildiz,';

/** A copy of the graded class, reported once with these lines in its roster. */
export async function classOf(out: string, ...lines: string[]) {
  cpSync(join(dir, 'graded'), join(dir, out), { recursive: true });
  const write = (name: string, text: string) => writeFileSync(join(dir, out, name), text);
  const roster = (...kept: string[]) => write('roster.csv', [HEAD, ...kept, ''].join('\n'));
  const gradeIn = async (round: string, ...words: string[]) => {
    const said = await typed({ dir }, 'grade', ...words, '--out', out, '--round', round);
    return said.stdout + said.stderr + (said.trouble?.message ?? '');
  };
  const grade = (...words: string[]) => gradeIn('autumn', ...words);
  roster(...lines);
  await grade('report', '--no-similar');
  return {
    folder: join(dir, out),
    write,
    roster,
    grade,
    gradeIn,
    read: (name: string) => readFileSync(join(dir, out, name), 'utf8'),
    /** The files that have a text, those of the database among them. */
    holding: (words: string) =>
      readdirSync(join(dir, out), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name))
        .filter((file) => readFileSync(file).includes(words)),
  };
}

/** The same with other columns in the roster. `points` has the score of each email or name. */
export async function classWith(out: string, head: string) {
  const made = await classOf(out, BOB);
  return {
    ...made,
    roster: (...lines: string[]) => made.write('roster.csv', [head, ...lines, ''].join('\n')),
    points: () =>
      Object.fromEntries(
        made
          .read('reports/grades.jsonl')
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line))
          .map(({ student, points }) => [student.email ?? student.name, points]),
      ),
  };
}
