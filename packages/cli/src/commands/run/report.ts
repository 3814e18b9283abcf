import type { Outcome } from '@netsplit/runtime';
import { shellWord } from '@netsplit/harness/shell-word';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Prints the verdicts of a real run, and returns its exit code. */
export function reportOutcome(
  lab: string,
  outcome: Outcome,
  trace: string | undefined,
  terminal: Terminal,
): ExitCode {
  const { green, red, yellow } = terminal.colours;
  const marks = { holds: green('✓'), violated: red('✗'), undecided: yellow('?') };
  terminal.say(`\nEnded after ${outcome.events.toLocaleString('en')} events: ${outcome.reason}.`);
  for (const verdict of outcome.verdicts) {
    terminal.say(`  ${marks[verdict.kind]} ${verdict.rule}`);
    if (verdict.kind === 'holds') continue;
    const label = verdict.kind === 'violated' ? `At event #${verdict.event}` : 'Undecided';
    terminal.say(wrap(`${label}: ${verdict.why}`, terminal.columns, '    '));
  }
  if (trace !== undefined) terminal.say(`Step through it: npx netsplit view ${shellWord(trace)}`);
  terminal.answer({ lab, ...outcome, trace });
  const kinds = new Set(outcome.verdicts.map(({ kind }) => kind));
  if (kinds.has('violated')) return ExitCode.failures;
  return kinds.has('undecided') ? ExitCode.undecided : ExitCode.ok;
}
