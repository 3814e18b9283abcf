import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { isLabAffected } from './recent-changes.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

test.for<[changed: string | undefined, isAffected: boolean]>([
  [undefined, true],
  ['labs/swim/tests/part-a.ts', true],
  ['tests/course/swim-reports.test.ts', true],
  ['docs/index.md\npackages/harness/src/index.ts', true],
  ['labs/swim/README.md', false],
  ['simulator/src/trace/revision.ts', false],
  ['labs/raft/tests/part-a.ts\npackages/grader/src/index.ts', false],
])('after a change of %j, CI runs the files of swim: %s', ([changed, isAffected]) => {
  vi.stubEnv('NETSPLIT_CHANGED', changed);
  expect(isLabAffected('swim')).toBe(isAffected);
});

test('CI runs the files of a lab after a change of any module that they import', () => {
  const files = readdirSync(import.meta.dirname);
  for (const lab of readdirSync(join(import.meta.dirname, '../../labs'))) {
    for (const file of files.filter((name) => name.startsWith(`${lab}-`))) {
      const text = readFileSync(join(import.meta.dirname, file), 'utf8');
      for (const [, name = ''] of text.matchAll(/^(?:import .*|\}) from '([.@][^']+)';$/gm)) {
        const [scope, workspace] = name.split('/');
        const folder = workspace === 'simulator' ? workspace : `packages/${workspace}`;
        const path = scope === '@netsplit' ? `${folder}/src/index.ts` : join('tests/course', name);
        vi.stubEnv('NETSPLIT_CHANGED', path);
        expect(isLabAffected(lab), `${file} imports ${name}`).toBe(true);
      }
    }
  }
});
