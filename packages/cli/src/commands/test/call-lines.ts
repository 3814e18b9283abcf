// `netsplit test --lines`: the statements that a student's functions ran in the calls of a failed test.

import type { CallLines, CallLinesOptions, LabTest, TestResult } from '@netsplit/harness';
import { sayStatements } from '../../runs/statements.ts';
import type { Terminal } from '../../terminal/terminal.ts';

/** The tests of a run, their seed, and the code. */
interface TestedCode extends Pick<CallLinesOptions, 'labDir' | 'source' | 'subject'> {
  readonly tests: readonly LabTest[];
  readonly seed: number;
}

/**
 * Runs a failed test again, and prints the statements of the chosen calls. Without a choice, of those that the failure names.
 *
 * @param failed undefined if all tests pass
 */
export async function sayCallLines(
  failed: TestResult | undefined,
  chosen: readonly number[] | true,
  { tests, seed, ...code }: TestedCode,
  terminal: Terminal,
): Promise<readonly CallLines[]> {
  const { bold, dim, yellow } = terminal.colours;
  terminal.say();
  const test = tests.find(({ id }) => id === failed?.id);
  const { calls: made, input } = failed?.failure ?? {};
  if (test === undefined || made === undefined) {
    terminal.say(yellow(test === undefined ? NO_FAILURE : NO_CALLS));
    return [];
  }
  const { count, followed } = made;
  const wanted = chosen === true ? followed : chosen;
  const { linesInCalls } = await import('@netsplit/harness');
  const calls = await linesInCalls({
    ...code,
    test,
    run: { seed: failed?.failedSeed ?? seed, case: input?.case },
    calls: wanted.filter((n) => n <= count && n >= 1),
  });
  for (const call of calls) {
    terminal.say(bold(`${test.id}, call ${call.n} of ${count}`));
    for (const line of call.told) terminal.say(`  ${line}`);
    for (const line of call.printed) terminal.say(`  ${dim('printed')}  ${line}`);
    sayStatements(call, terminal);
    if (call.lines.length === 0 && (call.unreadFiles ?? call.isAbandoned) === undefined)
      terminal.say(dim('  No statement of your files ran in this call.'));
  }
  if (calls.length < wanted.length) terminal.say(yellow(`This run has the calls 1 to ${count}.`));
  return calls;
}

const NO_FAILURE = '--lines follows the calls of a failed test, and none has failed.';
const NO_CALLS =
  'This failure is not about a call of your functions. For the handlers of a cluster, type `netsplit replay <trace> --lines`.';
