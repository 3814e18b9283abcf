import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Problem, SlipSearch, TestResult } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { wrap } from '../../terminal/wrap.ts';
import { type CodeSource, isProgram } from '../../workspace/code-under-test.ts';

const MOST_SHOWN = 3;

interface Tested extends Omit<SlipSearch, 'labDir' | 'source' | 'failure'> {
  readonly source: CodeSource;
}

/** Prints the lines of TypeScript that probably do something else than the student means. Returns all of them. */
export async function saySlips(
  shown: TestResult | undefined,
  { source, ...how }: Tested,
  lab: Lab,
  { desk, terminal }: Context,
): Promise<readonly Problem[]> {
  const { findImportSlip, findSlips, findSlipsInRun } = await import('@netsplit/harness');
  const { failure, failedSeed: seed = how.seed } = shown ?? {};
  const ofImport = isProgram(source)
    ? undefined
    : await findImportSlip({ labDir: lab.dir, source, files: how.files });
  // After an undefined import, the run shows only its consequences, such as NaN.
  const inRun =
    failure === undefined || isProgram(source) || ofImport !== undefined
      ? []
      : await findSlipsInRun({ ...how, labDir: lab.dir, source, failure, seed });
  const slips = [...(ofImport === undefined ? [] : [ofImport]), ...inRun, ...findSlips(how.files)];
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
