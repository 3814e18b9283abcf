import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

test('`verify --record --only` runs a test again that has not changed', async () => {
  const lab = new LoneLab();
  const record = (...more: string[]) => typed(lab, 'verify', '.', '--record', '-j', '1', ...more);
  await record();
  const fresh = lab.read('mutants/failures.json');
  lab.write('mutants/failures.json', fresh.replaceAll('"A1": "', '"A1": "outdated '));
  await record();
  expect(lab.read('mutants/failures.json')).toContain('outdated');
  await record('--only', 'A1');
  expect(lab.read('mutants/failures.json')).toBe(fresh);
  expect((await record('--only', 'Z9')).trouble?.message).toBe('echo has no test "Z9".');
});
