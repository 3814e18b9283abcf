// `netsplit test --locate`: the line at which one small edit lets the shown test pass.

import type { FoundLine, LineSearch, Located, TestResult } from '@netsplit/harness';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Searches, and prints the result. Undefined if no test has failed. */
export async function sayLocated(
  shown: TestResult | undefined,
  how: Omit<LineSearch, 'failure'>,
  terminal: Terminal,
): Promise<Located | undefined> {
  if (shown?.failure === undefined) return undefined;
  const { locate } = await import('@netsplit/harness');
  const { failure, failedSeed: seed = how.seed } = shown;
  const { dim } = terminal.colours;
  terminal.say();
  terminal.say(
    dim(`Trying ${shown.id} with small edits of your code, for about a minute at most.`),
  );
  const onProgress = (tried: number, edits: number): void =>
    terminal.status(`  ${tried} of ${edits} edits`);
  const located = await locate({ ...how, failure, seed, onProgress });
  terminal.clearStatus();
  if (located.found === undefined) terminal.say(wrap(notFound(located), terminal.columns, ''));
  else sayFound(located.found, shown, terminal);
  return located;
}

function notFound({ test, edits, tried }: Located): string {
  if (edits === 0) return `No line was found: ${test} ran no code that a small edit could change.`;
  const which = tried < edits ? `the likeliest ${tried} of ${edits}` : edits;
  return `No line was found with ${which} edits. Your code may lack a step or a check, or be wrong in two places.`;
}

function sayFound(found: FoundLine, { id, part }: TestResult, terminal: Terminal): void {
  const { place, excerpt, change, alsoPassing, stillFailing } = found;
  const { bold, yellow } = terminal.colours;
  const say = (text: string): void => terminal.say(wrap(text, terminal.columns, '  '));
  terminal.say(yellow(bold(`Look at ${place}`)));
  terminal.say(excerpt.replaceAll(/^/gm, '  '));
  say(`${id} passes ${change}.`);
  if (alsoPassing.length > 0) say(`Also passing with this edit: ${alsoPassing.join(', ')}.`);
  if (stillFailing.length > 0) say(`Still failing in part ${part}: ${stillFailing.join(', ')}.`);
  say(
    'The edit may only hide the mistake. Find out why it helps, and write your own fix. Your files are unchanged.',
  );
}
