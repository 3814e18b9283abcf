// `netsplit test --lines`: the statements that a student's functions ran in the calls of a failed test.

import type { CallLines, CallLinesOptions, TestResult } from '@netsplit/harness';
import { sayStatements } from '../../runs/statements.ts';
import type { Terminal } from '../../terminal/terminal.ts';

/** Runs the failed test again, and prints the statements of the chosen calls. Without a choice, of the marked ones or the last. */
export async function sayCallLines(
  { id, failure, failedSeed }: TestResult,
  chosen: readonly number[] | true,
  code: Omit<CallLinesOptions, 'calls' | 'run'> & { readonly seed: number },
  terminal: Terminal,
): Promise<readonly CallLines[]> {
  const { bold, dim, yellow } = terminal.colours;
  terminal.say();
  const count = failure?.calls?.count;
  if (count === undefined) {
    terminal.say(yellow(NO_CALLS));
    return [];
  }
  const marked = failure?.calls?.marked.map(({ number }) => number) ?? [];
  const wanted = chosen !== true ? chosen : marked.length > 0 ? marked : [count];
  const { linesInCalls } = await import('@netsplit/harness');
  const calls = await linesInCalls({
    ...code,
    run: { seed: failedSeed ?? code.seed, case: failure?.input?.case },
    calls: wanted.filter((n) => n <= count && n >= 1),
  });
  for (const call of calls) {
    terminal.say(bold(`${id}, call ${call.n} of ${count}`));
    for (const line of call.told) terminal.say(`  ${line}`);
    for (const line of call.printed) terminal.say(`  ${dim('printed')}  ${line}`);
    sayStatements(call, terminal);
    if (call.lines.length === 0)
      terminal.say(dim('  No statement of your files ran in this call.'));
  }
  if (calls.length < wanted.length) terminal.say(yellow(`This run has the calls 1 to ${count}.`));
  return calls;
}

const NO_CALLS =
  'The test called none of your functions. For the handlers of a cluster, type `netsplit replay <trace> --lines`.';
