// Runs some tests of a lab on its reference with small edits.

import { loadSubject, runTests, type FailureReport, type LabTest } from '@netsplit/harness';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export type Edit = readonly [file: string, was: string, now: string];

const checks = new Map();

/** @param ids the tests to run, with a space between them */
export async function failuresWith(
  lab: string,
  edits: readonly Edit[],
  ids: string,
): Promise<FailureReport[]> {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { tests } = (await import(join(labDir, 'tests/index.ts'))) as { tests: readonly LabTest[] };
  const edited = new Map<string, string>();
  for (const [file, was, now] of edits) {
    const path = join(labDir, 'solution', file);
    const text = edited.get(path) ?? readFileSync(path, 'utf8');
    if (!text.includes(was)) throw new Error(`solution/${file} no longer contains: ${was}`);
    edited.set(path, text.replace(was, now));
  }
  const chosen = tests.filter(({ id }) => ids.split(' ').includes(id));
  if (chosen.length !== ids.split(' ').length) throw new Error(`${lab} lacks one of ${ids}`);
  const results = await runTests({
    tests: chosen,
    subject: await loadSubject({ labDir, source: 'solution', edited, checks }),
    runs: 20,
    twice: false,
  });
  return results.flatMap(({ failure }) => failure ?? []);
}

/** Each failure as `id: sentence`. */
export function sentencesOf(failures: readonly FailureReport[]): string[] {
  return failures.map(({ test, violation }) => `${test.id}: ${violation.sentence}`);
}
