// A program's processes serve one test after another. State outside its nodes then fails a test that passes alone.

import type { LabTest } from '@netsplit/harness';
import type { OpenHost } from './code-host.ts';
import { type RunSettings, type SeedRun, TestRunner } from './test-runner.ts';

/** Examples are quick, but each one starts new processes. */
const MOST_TRIED = 5;
/** No further example begins after so much processor time, which the submission's budget does not cover. */
const MOST_CPU_MS = 30_000;

export const UNREPEATED =
  'In a new process, the same test ran differently. So the program depends on something besides its nodes’ fields and messages, such as a global variable.';

/** Runs the first failed examples again, each in new processes. Returns the ids of those that run differently. */
export async function findUnrepeated(
  open: OpenHost,
  tests: readonly LabTest[],
  bySeed: readonly ReadonlyMap<string, SeedRun>[],
  settings: Omit<RunSettings, 'yieldsAfterMs'>,
): Promise<ReadonlySet<string>> {
  const failures = tests.flatMap((test) => {
    const run = bySeed
      .map((results) => results.get(test.id))
      .find((one) => one?.verdict.status === 'failed');
    const isJudged = ['broken-rule', 'stalled'].includes(run?.explanation?.why ?? '');
    return test.kind === 'example' && run !== undefined && isJudged ? [{ test, run }] : [];
  });
  const found = new Set<string>();
  let spentMs = 0;
  for (const { test, run } of failures.slice(0, MOST_TRIED)) {
    if (spentMs >= MOST_CPU_MS) break;
    const runner = new TestRunner(open, settings);
    try {
      const [results] = await runner.runAll([test], [run.verdict.seed]);
      const { verdict, explanation, cpuMs } = results?.get(test.id) ?? run;
      spentMs += cpuMs;
      // A process that was stopped says nothing about the run.
      if (verdict.status !== 'passed' && explanation?.why !== run.explanation?.why) break;
      if (verdict.fingerprint !== run.verdict.fingerprint) found.add(test.id);
    } catch {
      // The verdicts stand without this explanation.
      break;
    } finally {
      runner.close();
    }
  }
  return found;
}
