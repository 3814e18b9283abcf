// The command imports a lab from a bundle that it keeps. Its user must not notice that.
import { expect, test } from 'vitest';
import { LoneLab } from './lone-lab.ts';

/** A lab whose test A1 first calls `before` of `tests/before.ts`. */
function labWith(before: string): LoneLab {
  const lab = new LoneLab();
  const tests = lab.read('tests/index.ts').replace('const cluster =', 'before();\nconst cluster =');
  lab.write('tests/index.ts', `import { before } from './before.ts';\n${tests}`);
  lab.write('tests/before.ts', before);
  return lab;
}

const A1 = ['test', '.', 'A1', '--solution'];

test('a changed file of a lab takes effect, and an error names its file and line', async () => {
  const lab = labWith('export function before(): void {}\n');
  expect((await lab.netsplit(A1)).exitCode).toBe(0);
  lab.write(
    'tests/before.ts',
    "type Never = never;\n\nexport function before(): Never {\n  throw new RangeError('changed');\n}\n",
  );
  const { stdout } = await lab.netsplit(A1);
  expect(stdout).toContain('RangeError: changed');
  expect(stdout).toMatch(/echo(%20| )lab\/tests\/before\.ts:4:/);
});

// The command imports the sources of a lab that it cannot bundle, and says nothing: only this test would notice.
test('a plain lab runs from its bundle', async () => {
  const lab = labWith(`export function before(): void {
  process.setSourceMapsEnabled(false);
  console.log(new Error().stack?.split('\\n')[1]);
}
`);
  expect((await lab.netsplit(A1)).stdout).toMatch(/at before .*\/labs\/.*\.mjs:/);
});

test('a lab finds files beside its own, and imports other packages', async () => {
  const lab = labWith(`import { readFileSync } from 'node:fs';
import colours from 'picocolors';
export function before(): void {
  throw new Error(colours.createColors(false).red(readFileSync(new URL('word.txt', import.meta.url), 'utf8')));
}
`);
  lab.write('tests/word.txt', 'beside');
  expect((await lab.netsplit(A1)).stdout).toContain('Error: beside');
});

test('a lab that runs from its sources may have enums, and imports without an ending', async () => {
  const lab = labWith(`import { Word } from './word';
export function before(): void {
  throw new Error(import.meta.url && Word.Beside);
}
`);
  lab.write('tests/word.ts', "export enum Word { Beside = 'beside' }");
  expect((await lab.netsplit(A1)).stdout).toContain('Error: beside');
});

test('a broken scenario does not keep the tests from running', async () => {
  const lab = new LoneLab();
  lab.write('scenarios/index.ts', 'export const = ;');
  expect((await lab.netsplit(A1)).exitCode).toBe(0);
});

// The command does the work of a thread that cannot start, and says nothing: only this test would notice.
test('other threads run tests of a lab', async () => {
  const lab = new LoneLab();
  const ids = Array.from({ length: 120 }, (_, at) => `A${at + 1}`);
  const manifest = JSON.parse(lab.read('lab.json')) as { parts: unknown[]; tests: object[] };
  const tests = ids.map((id) => ({ ...manifest.tests[0], id }));
  lab.write('lab.json', JSON.stringify({ ...manifest, parts: manifest.parts.slice(0, 1), tests }));
  lab.write(
    'tests/index.ts',
    `import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { labTest } from '@netsplit/harness';

export const tests = ${JSON.stringify(ids)}.map((id) => labTest({
  id, part: 'A', title: 'waits for a thread', reading: { work: 'waldo-1994', section: '4.3' },
  run: async () => {
    if (!isMainThread) writeFileSync('thread.txt', '');
    else if (!existsSync('thread.txt')) await setTimeout(500);
  },
}));
`,
  );
  const { exitCode, stderr } = await lab.netsplit(['test', '.', '--solution', '--jobs', '2']);
  expect(exitCode, stderr).toBe(0);
  expect(lab.has('thread.txt')).toBe(true);
});
