// Hidden tests of an instructor's own lab.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

function withHidden(steps: string) {
  const lab = new LoneLab();
  cpSync(join(lab.dir, 'solution'), join(lab.dir, 'class/ada'), { recursive: true });
  lab.write(
    'mine/index.ts',
    `import { labTest } from '@netsplit/harness';
export const tests = [labTest({ id: 'H1', title: 'a secret', run: async (subject) => {
  const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
  ${steps}
} })];
`,
  );
  const words = 'grade class --lab . --hidden mine --out out --dry-run'.split(' ');
  return { lab, dryRun: () => lab.netsplit(words) };
}

test('a lab that is not installed takes hidden tests', async () => {
  const { lab, dryRun } = withHidden('await cluster.runFor(10);');
  lab.remove('node_modules');
  const { stdout, stderr, exitCode } = await dryRun();
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 });
  expect(stdout).toContain('Tests: 3');
});

test('no round begins with a hidden test that does not wait for its cluster', async () => {
  const { lab } = withHidden('cluster.runFor(10);');
  const { stderr, exitCode } = await lab.netsplit(
    'grade class --lab . --hidden mine --out out'.split(' '),
  );
  expect(stderr).toMatch(/index\.ts:4 does not wait for runFor/);
  expect({ exitCode, hasRound: lab.has('out') }).toEqual({ exitCode: 3, hasRound: false });
});

test('a hidden test without its await gets a warning before the grading', async () => {
  const { lab, dryRun } = withHidden('const settle = async () => {}; settle();');
  const one = 'grade --one class/ada --lab . --hidden mine --unsafe-no-jail'.split(' ');
  for (const { stderr } of [await dryRun(), await lab.netsplit(one)])
    expect(stderr).toMatch(/index\.ts:4 does not wait for settle/);
});

test.each([
  ['[]', 'is an empty list'],
  ['[[]]', 'Entry 1 of the hidden `tests` is no test'],
])('the hidden tests %s are refused', async (list, message) => {
  const { lab } = withHidden('');
  lab.write('mine/index.ts', `export const tests = ${list};\n`);
  for (const words of ['class --out out --dry-run', '--one class/ada --unsafe-no-jail']) {
    const { trouble, exitCode } = await typed(
      lab,
      ...`grade ${words} --lab . --hidden mine`.split(' '),
    );
    expect(trouble?.message).toContain(message);
    expect(exitCode).toBe(3);
  }
});
