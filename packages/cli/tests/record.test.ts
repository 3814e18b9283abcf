import { join } from 'node:path';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const RECORD = ['verify', '.', '--record', '--jobs', '1'];

test('verify --record names a mutant that its own test does not catch', async () => {
  const lab = new LoneLab();
  expect((await typed(lab, ...RECORD)).stdout).not.toContain('does not catch');
  const file = 'mutants/never-asks-again.diff';
  lab.write(file, lab.read(file).replace('caught-by: B1', 'caught-by: A1, B1'));
  expect((await typed(lab, ...RECORD)).stdout).toContain('A1 does not catch never-asks-again');
  expect(await asked(lab, ...RECORD)).toMatchObject({
    labs: [{ uncaught: [{ mutant: 'never-asks-again', test: 'A1' }] }],
  });
});

function listCountedTest(lab: LoneLab): void {
  lab.write('tests/two.ts', lab.read('tests/index.ts'));
  const manifest = JSON.parse(lab.read('lab.json'));
  manifest.tests.push({ id: 'B2', part: 'B', kind: 'example', points: 1, property: 'It counts.' });
  lab.write('lab.json', JSON.stringify(manifest));
}

/** Adds a test B2 that fails each code if `fails` is true, and counts its runs in a file. */
function addCountedTest(lab: LoneLab, fails: string, sentence: string): void {
  lab.write('runs', '');
  lab.write(
    'tests/index.ts',
    `import { appendFileSync } from 'node:fs';
import { labTest } from '@netsplit/harness';
import { tests as two } from './two.ts';
export const tests = [...two, labTest({
  id: 'B2', title: 'counted', reading: two[0].reading,
  run: async (subject) => {
    appendFileSync(${JSON.stringify(join(lab.dir, 'runs'))}, '.');
    subject.cluster({ nodes: { s1: 'server' } }).expect(!(${fails}), '${sentence}');
  },
})];`,
  );
}

test('verify --record runs a reworded test only on the code that failed it', async () => {
  const lab = new LoneLab();
  listCountedTest(lab);
  const record = async (fails: string, sentence: string) => {
    addCountedTest(lab, fails, sentence);
    expect(await lab.document(RECORD)).toMatchObject({ exitCode: 0 });
    const { mutants } = JSON.parse(lab.read('mutants/failures.json'));
    return [lab.read('runs') !== '', mutants['never-asks-again'].fails.B2];
  };
  expect(await record('false', 'the server has said nothing')).toEqual([true, undefined]);
  expect(await record('false', 'the server has not answered')).toEqual([false, undefined]);
  expect(await record('true', 'the server has not answered')).toEqual([
    true,
    'expectation: the server has not answered',
  ]);
  expect(await record('true', 'the server has said nothing')).toEqual([
    true,
    'expectation: the server has said nothing',
  ]);
});

test('verify --record prints the error if a test cannot judge its mutant', async () => {
  const lab = new LoneLab();
  const file = 'mutants/never-asks-again.diff';
  lab.write(file, lab.read(file).replace('caught-by: B1', 'caught-by: B2'));
  listCountedTest(lab);
  addCountedTest(lab, 'missing.length', 'unused');
  expect((await typed(lab, ...RECORD)).stdout).toMatch(
    /B2 cannot judge never-asks-again: .*missing/,
  );
});

test('verify --record runs the tests again after a change of a data file that they read', async () => {
  const lab = new LoneLab();
  listCountedTest(lab);
  const file = JSON.stringify(join(lab.dir, 'tests/data/verdict.txt'));
  const reads = `process.getBuiltinModule('fs').readFileSync(${file}, 'utf8') === 'fail'`;
  addCountedTest(lab, reads, 'the file says so');
  const failureWith = async (data: string) => {
    lab.write('tests/data/verdict.txt', data);
    await lab.document(RECORD);
    return JSON.parse(lab.read('mutants/failures.json')).mutants['never-asks-again'].fails.B2;
  };
  expect(await failureWith('pass')).toBeUndefined();
  expect(await failureWith('fail')).toBe('expectation: the file says so');
});
