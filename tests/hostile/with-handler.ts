import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type Graded, gradeSubmission } from '@netsplit/grader';
import { testsOf } from '../course/edited-reference.ts';

const LAB = 'first-contact';
const LAB_DIR = resolve(import.meta.dirname, '../../labs', LAB);

/** Grades the first test of a reference whose `onRequest` begins with these statements. */
export async function gradeWithHandler(statements: string, functions = ''): Promise<Graded> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'netsplit-handler-'));
  const code = readFileSync(join(LAB_DIR, 'solution/index.ts'), 'utf8').replace(
    /override onRequest.*/,
    `$& ${statements}`,
  );
  writeFileSync(join(folder.path, 'index.ts'), code + functions);
  const tests = (await testsOf(LAB)).slice(0, 1);
  return await gradeSubmission({
    submission: folder.path,
    lab: LAB,
    labDir: LAB_DIR,
    tests,
    seeds: [1],
    runs: 1,
    samples: 0,
  });
}
