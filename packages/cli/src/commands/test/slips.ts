import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Problem } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { CodeUnderTest } from '../../workspace/code-under-test.ts';

const MOST_SHOWN = 3;

/** Prints the lines of TypeScript that probably do something else than the student means. Returns all of them. */
export async function saySlips(
  { files = [] }: CodeUnderTest,
  lab: Lab,
  { desk, terminal }: Context,
): Promise<readonly Problem[]> {
  const { findSlips } = await import('@netsplit/harness');
  const slips = findSlips(files);
  if (slips.length === 0) return slips;
  const { bold, cyan, dim, yellow } = terminal.colours;
  terminal.say();
  terminal.say(yellow(bold('These lines may not do what you mean')));
  for (const { file, line, column, what, cure, excerpt = '' } of slips.slice(0, MOST_SHOWN)) {
    terminal.say(`  ${cyan(`${desk.shown(join(lab.dir, file))}:${line}:${column}`)}`);
    terminal.say(wrap(`${what}: ${cure}`, terminal.columns, '    '));
    terminal.say(excerpt.replace(/^/gm, '    '));
  }
  if (slips.length > MOST_SHOWN) terminal.say(dim(`  … and ${slips.length - MOST_SHOWN} more`));
  return slips;
}
