import { existsSync, utimesSync } from 'node:fs';
import type { Lab } from '@netsplit/course';
import type { Context } from '../command.ts';
import { InputError } from '../errors.ts';
import { failuresOf } from '../workspace/desk.ts';
import { citationFrom, loadTests } from '../workspace/lab-code.ts';
import { ownCode } from '../workspace/own-code.ts';

/**
 * Runs a test again that has failed without a trace, as a side failure does. Does nothing for other tests.
 *
 * @throws {InputError} if the test has passed, passes now, or fails without a trace again
 */
export async function recordIfFailed(
  lab: Lab,
  id: string,
  { desk, terminal }: Context,
): Promise<void> {
  const verdict = desk.progressOf(lab).read().labs[lab.name]?.tests[id];
  if (verdict?.status === 'passed')
    throw new InputError(`${id} passed in its last run, and has no recorded failure.`);
  if (verdict === undefined || verdict.trace !== undefined || !existsSync(ownCode(lab))) return;
  if (verdict.isOfSrc === false) return;
  const { DEFAULT_RUNS, loadSubject, runTests } = await import('@netsplit/harness');
  const [tests, subject] = await Promise.all([
    loadTests(lab),
    loadSubject({ labDir: lab.dir, source: 'src' }),
  ]);
  const code = subject.codeHash === verdict.codeHash ? '' : ', on your code as it is now';
  terminal.aside(`${id} has no trace: running it again${code}.`);
  const labWord = desk.wordFor(lab);
  const [result] = await runTests({
    tests: tests.filter((test) => test.id === id),
    subject,
    seed: verdict.seed,
    runs: Math.max(verdict.runs, DEFAULT_RUNS),
    traceDir: failuresOf(lab),
    cite: citationFrom(desk.catalogue()),
    labWord,
  });
  const [file, failedAt] = [result?.failure?.traceFile, new Date(verdict.at)];
  // The failure that `test` printed in full stays the latest.
  if (file !== undefined) utimesSync(file, failedAt, failedAt);
  if (result?.failure?.lines !== undefined) {
    throw new InputError(
      `${id} fails in a call of your functions. No cluster has failed, so there is no trace.`,
      `To see the statements of that call: ${result.failure.lines}`,
    );
  }
  if (result?.failure !== undefined && file === undefined) {
    throw new InputError(
      `${id} fails without a trace: ${result.failure.traceProblem ?? result.failure.violation.sentence}`,
      `For its report: npx netsplit test ${labWord} ${id} --seed ${verdict.seed}`,
    );
  }
  if (result?.status !== 'passed') return;
  throw new InputError(
    `${id} passes now with seed ${verdict.seed}, so there is no failure to show.`,
    `Run all tests again: npx netsplit test ${labWord}`,
  );
}
