import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

test('the summary names a search that could not judge the code', async () => {
  const lab = new LoneLab();
  lab.solve();
  lab.write(
    'tests/index.ts',
    `const ran = { runs: 1, clusters: 0, events: 0, operations: 0, faults: 0, fingerprint: '' };
    export const tests = ['A1', 'B1'].map((id) => ({
      id, part: id[0], kind: 'exhaustive', title: 'every run', reading: { work: 'waldo-1994', section: '4.3' },
      run: async () => ({ ...ran, explored: { states: 3, complete: true, neverMet: 'an answer' } }),
    }));`,
  );
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toContain('1 of 1 tests pass.\nOf these, A1 could not judge your code');
});
