// `verify` must not call a lab sound that has one of an author's common slips.
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const MUTANT = 'mutants/never-asks-again.diff';

function edit(lab: LoneLab, file: string, old: string, replacement: string): LoneLab {
  expect(lab.read(file)).toContain(old);
  lab.write(file, lab.read(file).replace(old, replacement));
  return lab;
}

const withTests = (old: string, replacement: string): LoneLab =>
  edit(new LoneLab(), 'tests/index.ts', old, replacement);

async function verify(lab: LoneLab, ...more: string[]) {
  const { stdout, trouble, exitCode } = await typed(lab, 'verify', '.', '-j', '1', ...more);
  return { exitCode, text: `${stdout}${trouble?.message ?? ''}`.replaceAll(/\s+/g, ' ') };
}

const ASKED = "const asked = cluster.request('c1', 'hello');";

test.each([
  ['a run', `${ASKED}\n      cluster.runFor(1);`, 'tests/index.ts:13 does not wait for runFor'],
  [
    'a function of the lab',
    `${ASKED}\n      async function settle() { await cluster.runFor(1); }\n      settle(); // Was: const settle = () => {};`,
    'tests/index.ts:14 does not wait for settle',
  ],
  [
    'a run without a semicolon',
    `${ASKED}\n      cluster.runFor(1)`,
    'tests/index.ts:13 does not wait for runFor',
  ],
  [
    'a run that is the body of a loop',
    `${ASKED}\n      for (const ms of [1, 2]) ({ cluster }).cluster.runFor(ms);`,
    'tests/index.ts:13 does not wait for runFor',
  ],
])('verify names the line that lacks the await of %s', async (_, code, words) => {
  const { text, exitCode } = await verify(withTests(ASKED, code));
  expect(text).toContain(words);
  expect(exitCode).toBe(3);
});

test('verify accepts a run whose promise is returned or waited for with others, and a text', async () => {
  const code = `${ASKED}
      const example = 'ask(); cluster.runFor(1);';
      const step = () =>
        cluster.runFor(1);
      await Promise.all([
        step(),
      ]);`;
  expect((await verify(withTests(ASKED, code))).exitCode).toBe(0);
});

test('two tests with one id are refused', async () => {
  const copy = "labTest({ id: 'A1', part: 'A', title: 'a copy', reading, run: async () => {} }),";
  const lab = withTests('export const tests = [', `export const tests = [${copy}`);
  expect((await verify(lab)).text).toContain('two tests have the id A1');
});

test('a test that throws on the starter does not count as failing it', async () => {
  const typo = `${ASKED}\n      await cluster.runFor(500);\n      if (!asked.answered) cluster.expcet(false, 'no');`;
  const { text, exitCode } = await verify(withTests(ASKED, typo));
  expect(text).toMatch(/✗ the starter .* in A1, the test itself failed: cluster.expcet/);
  expect(exitCode).toBe(1);
});

test('verify runs the reference twice, also outside of CI', async () => {
  const lab = withTests(ASKED, `await cluster.runFor(Math.random() * 50);\n      ${ASKED}`);
  const { stdout, exitCode } = await lab.netsplit(['verify', '.', '-j', '1'], { env: { CI: '' } });
  expect(stdout).toContain('run twice');
  expect(exitCode).toBe(1);
});

test('the record of a mutant that no longer applies does not count', async () => {
  const lab = new LoneLab();
  lab.write('mutants/another.diff', lab.read(MUTANT));
  await verify(lab, '--record');
  edit(lab, MUTANT, '   override onTimer(word: string): void {', '   override onTimer(): void {');
  edit(lab, MUTANT, '-    this.setTimer(word, 30);', '-    this.setTimer(word, 31);');
  expect((await verify(lab, '--record')).text).toContain('never-asks-again cannot be loaded');
  for (const seed of ['1', '2', '3', '4'])
    expect((await verify(lab, '--sample', '1', '--seed', seed)).text).toContain('✗ 1 of 2 mutants');
});

test('a lab outside of a course may read a work of its own, and a mistyped one is named', async () => {
  const lab = edit(new LoneLab(), 'lab.json', 'waldo-1994', 'chang-1979');
  edit(lab, 'tests/index.ts', 'waldo-1994', 'chang-1979');
  edit(lab, MUTANT, 'waldo-1994', 'wldo-1994');
  const { text, exitCode } = await verify(lab);
  expect(text).toContain('! the readings catalogue lacks chang-1979');
  expect(text).toContain('! never-asks-again cites wldo-1994');
  expect(text).not.toContain('cites chang');
  expect(exitCode).toBe(0);
});

test('--diagnose says why a small lab gets no names', async () => {
  const lab = new LoneLab();
  await verify(lab, '--record');
  const { text } = await verify(lab, '--diagnose', '--mistakes', '0');
  expect(text).toContain('A mistake is named only if 5 tests fail alike');
});

test('verify names a part whose tests give no points', async () => {
  const lab = new LoneLab();
  const manifest = JSON.parse(lab.read('lab.json'));
  manifest.tests[1].points = 0;
  lab.write('lab.json', JSON.stringify(manifest));
  const { text, exitCode } = await verify(lab);
  expect(text.match(/! the tests of part \w+ give no points/g)).toEqual([
    '! the tests of part B give no points',
  ]);
  expect(exitCode).toBe(0);
});
