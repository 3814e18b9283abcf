import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Lab } from '@netsplit/course';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import {
  binOption,
  type CodeSource,
  codeSource,
  isProgram,
  loadCode,
} from '../workspace/code-under-test.ts';
import { homeOf } from '../workspace/desk.ts';
import { ExitCode } from '../exit-code.ts';
import { hasOwnCode } from '../workspace/own-code.ts';
import { doubtsOf } from './course/lab-lines.ts';
import {
  fileWarnings,
  refuseForgottenProgram,
  refuseOtherLab,
  typeScriptWarnings,
} from './submit/mix-ups.ts';
import { pack } from './submit/submission.ts';
import { InputError, troubleOf } from '../errors.ts';
import { solvedToday } from '../workspace/solved-today.ts';
import { startTypeCheck } from '../workspace/type-check.ts';

interface SubmitOptions {
  readonly out?: string;
  readonly bin?: string;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('<lab>', 'the lab to hand in')
    .option('-o, --out <file>', 'where to write the archive (.tar.gz)')
    .option('--bin <folder>', 'hand in the sources of a program in Python, Go or Rust')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit submit first-contact', 'write the archive and its receipt'],
        ['npx netsplit submit first-contact --out mine.tar.gz', 'write it to this file'],
      ),
    )
    .action(async (lab: string, options: SubmitOptions) =>
      finish(await submit(lab, options, context)),
    );
}

async function submit(name: string, options: SubmitOptions, context: Context): Promise<ExitCode> {
  const { desk, terminal } = context;
  const lab = desk.lab(name);
  const source = codeSource(options, desk.cwd);
  const program = isProgram(source) ? resolve(desk.cwd, source.bin) : undefined;
  const word = desk.wordFor(lab);
  const typed = isProgram(source) ? `${word} ${binOption(source)}` : word;
  if (program === undefined) refuseForgottenProgram(lab, desk);
  else await refuseOtherLab(lab, program);
  if (program === undefined && !hasOwnCode(lab)) {
    throw new InputError(
      `There is no code of yours in ${lab.name} yet.`,
      `Begin with: npx netsplit test ${word}`,
    );
  }
  const archive =
    options.out === undefined
      ? join(homeOf(lab), '.netsplit', 'submissions', `${lab.name}.tar.gz`)
      : resolve(desk.cwd, options.out);
  const packed = await pack(lab, archive, desk.handoutOf(lab), program);
  const [loaded, typeErrors = []] = await Promise.all([
    load(lab, source),
    program === undefined ? startTypeCheck(lab).problems : undefined,
  ]);

  const progress = desk.progressOf(lab).read();
  const tests = progress.labs[lab.name]?.tests ?? {};
  // Results of an earlier version of the code, or of the lab, say nothing about this one.
  const outdated = solvedToday(lab, progress)?.outdated ?? [];
  const tested = lab.manifest.tests.filter(
    ({ id }) =>
      loaded.codeHash !== undefined &&
      tests[id]?.codeHash === loaded.codeHash &&
      !outdated.includes(id),
  );
  const passing = tested.filter(({ id }) => tests[id]?.status === 'passed');
  const known = solvedToday({ ...lab, manifest: { ...lab.manifest, tests: passing } }, progress);
  const doubts = doubtsOf(known, typed);
  const receipt = {
    netsplitReceipt: 1,
    lab: lab.name,
    archive: packed.archive,
    sha256: packed.sha256,
    bytes: packed.bytes,
    files: packed.manifest.files,
    at: new Date().toISOString(),
    passing: passing.map(({ id }) => id),
    tested: tested.length,
    of: lab.manifest.tests.length,
    ...(doubts.length > 0 && { doubts }),
    ...(loaded.problem === undefined ? {} : { problem: loaded.problem }),
  };
  const receiptFile = `${archive.replace(/\.(tar\.gz|tgz)$/, '')}.receipt.json`;
  writeFileSync(receiptFile, `${JSON.stringify(receipt, undefined, 2)}\n`);

  const { bold, green, dim, red, yellow } = terminal.colours;
  const count = packed.manifest.files.length;
  terminal.say(
    green(`Packed ${count} file${count === 1 ? '' : 's'} of ${lab.name} (${packed.bytes} bytes).`),
  );
  terminal.say(`  archive  ${bold(desk.shown(archive))}`);
  terminal.say(`  receipt  ${desk.shown(receiptFile)}`);
  terminal.say(`  sha256   ${packed.sha256}`);
  for (const warning of program === undefined
    ? typeScriptWarnings(lab, packed.manifest.files, desk)
    : await fileWarnings(program))
    terminal.say(yellow(warning));
  if (loaded.problem !== undefined) {
    terminal.say(red('This code cannot be loaded, so every test would fail:'));
    terminal.say(loaded.problem);
    terminal.say(`Correct it, then submit again: npx netsplit submit ${typed}`);
    terminal.answer({ ...receipt, receipt: receiptFile });
    return ExitCode.badInput;
  }
  const of = lab.manifest.tests.length;
  if (tested.length === 0) {
    terminal.say(
      yellow(
        `This code has not been tested since ${outdated.length > 0 ? 'the lab' : 'it'} last changed. To see: npx netsplit test ${typed}`,
      ),
    );
  } else {
    const untested = of - tested.length;
    const verdict = `${passing.length} of ${of} tests passed with this code${untested === 0 ? '' : `, and ${untested} ${untested === 1 ? 'was' : 'were'} not run`}.`;
    terminal.say(passing.length < of ? yellow(verdict) : verdict);
  }
  for (const doubt of doubts) terminal.say(yellow(doubt));
  if (typeErrors.length > 0) {
    const found = `Type errors: ${typeErrors.length}. They cost no points, but may show a mistake: npx netsplit test ${typed}`;
    terminal.say(yellow(found));
  }
  terminal.say(dim('Hand in the archive. Keep the receipt: it identifies the code.'));
  terminal.answer({ ...receipt, receipt: receiptFile });
  return ExitCode.ok;
}

/** The hash that test results are kept under, or the reason why the code does not load. */
async function load(
  lab: Lab,
  source: CodeSource,
): Promise<{ readonly codeHash?: string; readonly problem?: string }> {
  try {
    const code = await loadCode(lab.dir, source);
    code.close();
    return { codeHash: code.subject.codeHash };
  } catch (error) {
    if (!(error instanceof Error) || troubleOf(error).kind !== 'code') throw error;
    return { problem: error.message };
  }
}
