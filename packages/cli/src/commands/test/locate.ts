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
    dim(`Trying ${shown.id} with small edits of your code. This may take a minute or two.`),
  );
  const onProgress = (tried: number, edits: number): void =>
    terminal.status(`  ${tried} of ${edits} edits`);
  const located = await locate({ ...how, failure, seed, onProgress });
  terminal.clearStatus();
  if (located.found === undefined)
    terminal.say(wrap(notFound(located, shown.part), terminal.columns, ''));
  else sayFound(located.found, shown, terminal);
  return located;
}

function notFound({ edits, tried }: Located, part: string): string {
  const which = tried < edits ? `${tried} of ${edits}` : edits;
  return `No line was found with ${which} edits. An edit counts only if all of part ${part} passes with it in time. Go on with the report above.`;
}

function sayFound(found: FoundLine, { id, part }: TestResult, terminal: Terminal): void {
  const { place, excerpt, change } = found;
  const { bold, yellow } = terminal.colours;
  const say = (text: string): void => terminal.say(wrap(text, terminal.columns, '  '));
  terminal.say(yellow(bold(`Look at ${place}`)));
  terminal.say(excerpt.replaceAll(/^/gm, '  '));
  say(`${id} and the rest of part ${part} pass ${change}.`);
  say(
    'Do not just copy this edit: it may only hide a mistake, here or in another line. Use the report to see why it helps. Your files are unchanged.',
  );
}
