// A later export of Gradescope may take back a hand-in of an earlier one, or correct its student.

import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LAB, makeEmptyDesk } from './a-class.ts';
import { runHere } from './command.ts';

const LAB_DIR = resolve(import.meta.dirname, '../../labs', LAB);
const ROUND = `--lab ${LAB} --tests A1 --seeds 11, --runs 1 --no-trial --stories 0 --unsafe-no-jail --jobs 1 --out out`;
const desk = makeEmptyDesk();
beforeAll(() => {
  mkdirSync(join(desk, 'out'));
  const roster = ['ada', 'alan', 'jim'].map((name) => `${name},${name}@u.example\n`).join('');
  writeFileSync(join(desk, 'out/roster.csv'), `student,email\n${roster}`);
});
afterAll(() => rmSync(desk, { recursive: true, force: true }));

/** A student is the beginning of an email, and perhaps a student number: `ada as jim`. */
type Submission = readonly [day: number, code: 'solution' | 'starter', ...students: string[]];

/** Grades an export, and returns the lines of follow-up.csv about Gradescope or a waiting file. */
async function grade(folder: string, ...submissions: Submission[]): Promise<string[]> {
  for (const [day, code, ...students] of submissions) {
    cpSync(join(LAB_DIR, code), join(desk, folder, `submission_${day}`), { recursive: true });
    const submitters = students
      .map((student) => student.split(' as '))
      .map(([name, sid = '']) => `  - :email: ${name}@u.example\n    :sid: '${sid}'\n`)
      .join('');
    appendFileSync(
      join(desk, folder, 'submission_metadata.yml'),
      `submission_${day}:\n  :submitters:\n${submitters}  :created_at: 2026-10-${day} 20:00:00.000000000 Z\n`,
    );
  }
  const { code, output } = await runHere(`grade ${folder} ${ROUND}`.split(' '), desk);
  expect(code, output).toBe(0);
  const lines = readFileSync(join(desk, 'out/reports/follow-up.csv'), 'utf8').split('\r\n');
  return lines.filter((line) => /Gradescope|waits/.test(line));
}

test('follow-up.csv names a student whose hand-in the last export has taken back', async () => {
  const first: Submission[] = [
    [20, 'solution', 'ada', 'alan'],
    [23, 'starter', 'jim'],
  ];
  expect(await grade('first', ...first)).toEqual([]);
  expect(await grade('second', [20, 'solution', 'ada'], [19, 'solution', 'jim'])).toEqual([
    expect.stringMatching(/^alan,.*hand-in 1 counts, but .* lists it without them/),
    expect.stringMatching(/^jim,.*hand-in 2 counts, but .* has an older one.*would earn [1-9]/),
  ]);
  expect(await grade('third', ...first)).toEqual([]);
});

test('follow-up.csv still says that a student was taken off a submission after its owner has replaced it', async () => {
  const older: Submission = [18, 'starter', 'jim', 'alan'];
  const moved = expect.stringMatching(/^alan,.* lists it without them/);
  expect(await grade('moved', [20, 'solution', 'ada'], older)).toContainEqual(moved);
  expect(await grade('replaced', [21, 'solution', 'ada'], older)).toContainEqual(moved);
  await grade('back', [20, 'solution', 'ada', 'alan'], [23, 'starter', 'jim']);
});

test('a number that is corrected on Gradescope counts from the next export on', async () => {
  expect(await grade('typo', [25, 'starter', 'jim as ada'])).not.toEqual([]);
  expect(await grade('corrected', [25, 'starter', 'jim as jim'])).toEqual([]);
});

test('partners on one submission are not listed as similar, and a copy is', async () => {
  const statements = [
    'a += 1;',
    'if (a > 7) a *= a;',
    'while (a % 3) a--;',
    'a = Math.abs(a) ^ 5;',
  ];
  const lines = Array.from({ length: 150 }, (_, at) => statements[(at ** 3 % 151) % 4]);
  for (const day of [27, 28]) {
    const folder = join(desk, `partners/submission_${day}`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      join(folder, 'own.ts'),
      `export function own(a: number): number {\n${lines.join('\n')}\nreturn a;\n}\n`,
    );
  }
  await grade('partners', [27, 'starter', 'ada', 'alan'], [28, 'starter', 'jim']);
  const page = readFileSync(join(desk, 'out/reports/class.html'), 'utf8');
  const pairs = [...page.matchAll(/<details id="pair-[^]*?<\/summary>/g)].map(([pair]) => pair);
  expect(pairs).toEqual([expect.stringContaining('jim'), expect.stringContaining('jim')]);
});
