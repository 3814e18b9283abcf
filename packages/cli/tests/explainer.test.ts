import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

test('an explainer that calls inspect is refused, so its author learns it before a class is graded', async () => {
  const lab = new LoneLab();
  lab.write(
    'tests/index.ts',
    `${lab.read('tests/index.ts').replace('{ labTest }', '{ explained, labTest }')}
tests.splice(0, 1, ...explained([tests[0]], (cluster) => void cluster.inspect('c1')));`,
  );
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toContain('an explainer cannot call inspect');
});
