import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeCourse } from '../build/course.ts';

const NEEDED = [
  '.editorconfig',
  'LICENSE',
  'tsconfig.base.json',
  'packages/netsplit/course/README.md',
  'packages/netsplit/course/.vscode/launch.json',
  ...['readings', 'glossary', 'faults', 'guides/student'].map((name) => `docs/${name}/README.md`),
];
const PICTURE = Buffer.from([0x89, 0x50, 0x4e, 0x47]);

test('the package has a lab’s pictures, but not its hidden tests or a mutant in the making', () => {
  const root = mkdtempSync(join(tmpdir(), 'netsplit-course-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const path of [...NEEDED, 'labs/a/hidden/index.ts', 'labs/a/mistake/index.ts']) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), '');
  }
  writeFileSync(join(root, 'labs/a/ring.png'), PICTURE);
  writeCourse(root, join(root, 'dist'));
  expect(readdirSync(join(root, 'dist/labs/a'))).toEqual(['ring.png']);
  expect(readFileSync(join(root, 'dist/labs/a/ring.png'))).toEqual(PICTURE);
});
