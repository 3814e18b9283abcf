import { join, resolve } from 'node:path';
import { nearest } from '@netsplit/course';
import { isLanguage, LANGUAGE_NAMES } from '@netsplit/languages/language';
import type { Command } from 'commander';
import { refuseIfUnavailable } from '../availability.ts';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { makeLab } from './new/lab.ts';
import { mendMutants } from './new/mend.ts';
import { newProgram } from './new/program.ts';
import { newMutant } from './new/mutant.ts';
import { UsageError } from '../errors.ts';

interface NewOptions {
  readonly dir?: string;
  readonly mistake?: string;
  readonly mend?: boolean;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('<what>', 'what to begin: lab, mutant, python, go or rust')
    .argument('<name>', 'for a lab: its name, in lower case with hyphens; for others: the lab')
    .argument('[mutant]', 'the name of the mutant')
    .option('-d, --dir <folder>', 'where to make the lab, or the program')
    .option('--mistake <sentence>', 'say what is wrong in the mutant')
    .option('--mend', 'fit the lab’s mutants to its changed solution')
    .addHelpText(
      'after',
      `${examples(
        ['npx netsplit new lab leases', 'labs/leases, a small but complete lab'],
        ['npx netsplit new lab leases --dir ../leases', 'the same outside of the course'],
        ['npx netsplit new mutant leases confirms-once', 'copy the solution, to make a mistake in'],
        [
          "npx netsplit new mutant leases confirms-once --mistake 'a copy is not confirmed'",
          'save the mistake, and see which tests catch it',
        ],
        ['npx netsplit new mutant leases --mend', 'after a change of the solution'],
        ['npx netsplit new python first-contact', 'solve a lab in Python'],
        ['npx netsplit new go raft', 'or in Go, or with rust in Rust'],
      )}

A lab begins with one part: an example, a property, an exhaustive test, a reference, a starter, two mutants and a scenario. Verify
it first, then make it yours, a file at a time. A lab in another folder is named by its path: npx netsplit test ../leases`,
    )
    .action(async (what: string, name: string, mutant: string | undefined, options: NewOptions) =>
      finish(await make(what, name, mutant, options, context)),
    );
}

async function make(
  what: string,
  name: string,
  mutant: string | undefined,
  options: NewOptions,
  context: Context,
): Promise<ExitCode> {
  if (what === 'lab' || what === 'mutant') {
    refuseIfUnavailable(`new ${what}`, { forStaff: true, needsClone: true }, context);
  }
  if (what === 'mutant') {
    if (options.mend === true) return mendMutants(name, mutant, context);
    if (mutant !== undefined) {
      return newMutant({ lab: name, name: mutant, mistake: options.mistake }, context);
    }
    throw new UsageError(
      'A mutant needs a name.',
      `For one: netsplit new mutant ${name} replies-before-counting`,
    );
  }
  if (what !== 'lab' && !isLanguage(what)) {
    const meant = nearest(what, ['lab', 'mutant', ...LANGUAGE_NAMES]);
    throw new UsageError(
      `There is no new "${what}".${meant === undefined ? '' : ` Did you mean ${meant}?`}`,
      'See: npx netsplit new --help',
    );
  }
  if (mutant !== undefined) {
    throw new UsageError(`"${mutant}" is one word too many: only a mutant has a name and a lab.`);
  }
  return what === 'lab' ? newLab(name, options, context) : newProgram(what, name, options, context);
}

function newLab(name: string, { dir }: NewOptions, { desk, terminal }: Context): ExitCode {
  const labs = join(desk.home.dir, 'labs');
  const place =
    dir !== undefined
      ? resolve(desk.cwd, dir)
      : desk.home.whole
        ? join(labs, name)
        : resolve(desk.cwd, name);
  const isInCourse = desk.home.whole && place === join(labs, name);
  const order = Math.max(0, ...desk.labs.map(({ manifest }) => manifest.order)) + 1;
  const files = makeLab({ name, dir: place, order, isInCourse });
  const typed = isInCourse ? name : desk.pathWord(place);

  const { bold, cyan, dim, green } = terminal.colours;
  terminal.say(green(`Made the lab ${name} in ${desk.shown(place)}: ${files.length} files.`));
  terminal.say();
  terminal.say(bold('Type next:'));
  const commands = [
    [`npx netsplit verify ${typed}`, 'the reference passes, the starter fails, mutants are caught'],
    [`npx netsplit test ${typed}`, 'as a student sees it'],
    ...(isInCourse ? [['npm install', 'adds the lab to the lock file'] as const] : []),
  ] as const;
  const width = Math.max(...commands.map(([one]) => one.length));
  for (const [one, purpose] of commands) {
    terminal.say(`  ${cyan(one.padEnd(width))}  ${dim(purpose)}`);
  }
  terminal.answer({ name, dir: place, files });
  return ExitCode.ok;
}
