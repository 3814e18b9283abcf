// Each version of Node.js maps more memory at its start. That must not come out of the submission's share.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gradeSubmission } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { testsOf } from '../course/edited-reference.ts';

const LAB = 'first-contact';
const LAB_DIR = resolve(import.meta.dirname, '../../labs', LAB);

test('the jail leaves a submission 1 GiB to map', async ({ onTestFinished }) => {
  const submission = mkdtempSync(join(tmpdir(), 'netsplit-memory-'));
  onTestFinished(() => rmSync(submission, { recursive: true }));
  const code = readFileSync(join(LAB_DIR, 'solution/index.ts'), 'utf8').replace(
    /override onRequest.*/,
    '$& if (new Uint8Array(2 ** 30)[1] !== 0) return;',
  );
  writeFileSync(join(submission, 'index.ts'), code);
  const tests = (await testsOf(LAB)).slice(0, 1);
  const { verdicts } = await gradeSubmission({
    submission,
    lab: LAB,
    labDir: LAB_DIR,
    tests,
    seeds: [1],
    runs: 1,
    samples: 0,
  });
  expect(verdicts).toMatchObject([{ status: 'passed' }]);
});
