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
