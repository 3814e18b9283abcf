import { availableParallelism } from 'node:os';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { InputError, UsageError } from '../errors.ts';
import { NO_COURSE_HINT } from '../workspace/desk.ts';
import { ExitCode } from '../exit-code.ts';
import { warnOfUnused } from '../terminal/unused-options.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import { lacksReference, noReference } from '../runs/recorded-scenario.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { recordAll } from './verify/record.ts';
import { remarksOn } from './verify/remarks.ts';
import { verifyDiagnoses } from './verify/diagnoses.ts';
import { verifyHabits } from './verify/habits.ts';
import { verifySurvivors } from './verify/survivors.ts';
import {
  isSound,
  type SolutionResult,
  type Verification,
  verifyLabs,
} from './verify/verification.ts';
import { wrap } from '../terminal/wrap.ts';

interface VerifyOptions {
  readonly seeds?: number;
  readonly runs?: number;
  readonly record?: boolean;
  readonly diagnose?: boolean;
  readonly mistakes?: number;
  readonly jobs?: number;
  readonly survivors?: boolean;
  readonly habits?: boolean;
  readonly sample?: number;
  readonly only?: string;
  readonly seed?: number;
}

const NOT_WITH_HABITS = ['seeds', 'record', 'diagnose', 'mistakes', 'survivors', 'sample'] as const;

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[lab]', 'one lab (default: all of them)')
    .option(
      '--seeds <n>',
      'how many seeds each test runs with (default 1)',
      wholeNumber('--seeds', 1),
    )
    .option(
      '--runs <n>',
      'cases of each property for the reference (default 1000; without a lab 100; with --habits 10); with --survivors, for each mistake',
      wholeNumber('--runs', 1),
    )
    .option('--record', 'run every test on each new or changed mutant, and keep which fail')
    .option('--diagnose', 'hand in code with known mistakes, and count right and wrong diagnoses')
    .option(
      '--mistakes <n>',
      'for --diagnose: number of small mistakes to make in the reference (default 40)',
      wholeNumber('--mistakes', 0),
    )
    .option(
      '-j, --jobs <n>',
      'run this many checks at once (default: one per processor)',
      wholeNumber('--jobs', 1, 256),
    )
    .option(
      '--survivors',
      'make mistakes in the reference by machine, and see which pass all tests',
    )
    .option(
      '--habits',
      'give the reference harmless habits, such as an idle timer, and see which tests fail it',
    )
    .option(
      '--sample <n>',
      'run only this many of the mutants whose record is fresh, unless --seeds is above 1, and five times as many tests on the second solution; with --survivors: make only this many mistakes, and store the result only with --record',
      wholeNumber('--sample', 1),
    )
    .option(
      '--only <list>',
      'with --record alone: run these tests again on every mutant; with --habits: try only these parts or tests; with --survivors: make only the mistakes with these ids or in these files; --record merges the results into the record',
    )
    .option(
      '--seed <n>',
      'with --sample: the seed that draws it; with --habits: that of the tests (default 1)',
      wholeNumber('--seed', 0),
    )
    .addHelpText(
      'after',
      examples(
        ['npx netsplit verify', 'all labs'],
        ['npx netsplit verify first-contact --seeds 10', 'one lab, more thoroughly'],
        ['npx netsplit verify first-contact --record', 'after a change of its mutants or tests'],
        ['npx netsplit verify first-contact --survivors', 'what its tests do not catch'],
        ['npx netsplit verify --json', 'for a machine'],
      ),
    )
    .action(async (lab: string | undefined, options: VerifyOptions) =>
      finish(await verify(lab, options, context)),
    );
}

async function verify(
  labName: string | undefined,
  options: VerifyOptions,
  { terminal, desk }: Context,
): Promise<ExitCode> {
  const { seeds, record = false, diagnose = false, mistakes = 40 } = options;
  const { jobs = availableParallelism(), runs = labName === undefined ? 100 : 1000 } = options;
  const labs = labName === undefined ? desk.soundLabs : [desk.lab(labName)];
  if (labs.length === 0)
    throw new InputError(`There is no lab in ${desk.home.dir}.`, NO_COURSE_HINT);
  const lacking = labs.find(lacksReference);
  if (lacking !== undefined && desk.handout !== undefined) throw noReference(lacking);
  if (options.habits === true) {
    const other = NOT_WITH_HABITS.find((name) => options[name] !== undefined);
    if (other !== undefined)
      throw new UsageError(
        `--habits does not take --${other}.`,
        'It takes --only, --seed and --runs.',
      );
    const effort = { seed: options.seed ?? 1, runs: options.runs ?? 10 };
    return verifyHabits(labs, options.only, effort, terminal);
  }
  if (diagnose) return verifyDiagnoses(labs, { seeds: seeds ?? 0, mistakes }, terminal);
  const { sample, seed = 1 } = options;
  if (options.survivors === true) {
    const how = { jobs, seed, record, sample, runs: options.runs, only: options.only?.split(',') };
    return verifySurvivors(labs, how, terminal);
  }
  if (record) return recordAll(labs, { jobs, again: options.only?.split(',') ?? [] }, terminal);
  const unused = ['only', 'mistakes', ...(sample === undefined ? ['seed'] : [])];
  warnOfUnused(options, unused, 'See npx netsplit verify --help.', terminal);
  const catalogue = desk.soundReadings().works;
  const found: Verification[] = [];
  const onStep = (what: string): void => terminal.status(what);
  const how = {
    seeds: seeds ?? 1,
    runs,
    catalogue,
    onStep,
    jobs,
    ...(sample !== undefined && { sample: { count: sample, seed } }),
  };
  for await (const [lab, verification] of verifyLabs(labs, how)) {
    terminal.clearStatus();
    found.push(verification);
    say(verification, desk.wordFor(lab), terminal);
    if (labName === undefined) continue;
    for (const remark of await remarksOn(lab, catalogue)) {
      terminal.say(`  ${terminal.colours.yellow('!')} ${remark}`);
    }
  }
  terminal.answer({ labs: found.map(documentOf) });
  return found.every(isSound) ? ExitCode.ok : ExitCode.failures;
}

function say(verification: Verification, word: string, terminal: Terminal): void {
  const { lab, reference, starter, mutants, failures, survivors, readings } = verification;
  const { bold, green, red, yellow } = terminal.colours;
  const line = (fine: boolean, text: string): void =>
    terminal.say(`  ${fine ? green('✓') : red('✗')} ${text}`);
  terminal.say(bold(lab));
  const tests = reference.passed + reference.failed;
  const solution = (name: string, result: SolutionResult): void => {
    const run = result.passed + result.failed;
    const sample = run < tests ? `, drawn from all ${tests}` : '';
    line(result.failed === 0, `${name} passes ${result.passed} of ${run} tests${sample}`);
    if (result.problem !== undefined) terminal.say(indent(result.problem));
    for (const { failure, failedSeed } of result.failures) {
      terminal.say(indent(failure?.text ?? ''));
      if (failedSeed !== undefined) terminal.say(indent(`That was with seed ${failedSeed}.`));
    }
  };
  solution('the reference', reference);
  if (verification.anotherSolution) solution('the second solution', verification.anotherSolution);
  line(
    starter.failed === tests && starter.problem === undefined,
    `the starter fails ${starter.failed} of ${tests} tests`,
  );
  if (starter.problem !== undefined) terminal.say(indent(starter.problem));
  if (starter.passed > 0) terminal.say(indent(`it passes ${starter.passes.join(', ')}`));
  for (const error of starter.errors ?? []) terminal.say(indent(error));
  const byRecord = mutants.byRecord ? `, ${mutants.byRecord} of them by their record` : '';
  line(
    mutants.missed.length === 0,
    `${mutants.caught} of ${mutants.total} mutants are caught${byRecord}`,
  );
  for (const { mutant, mistake, why, seed } of mutants.missed) {
    const when = seed === undefined ? '' : ` with seed ${seed}`;
    terminal.say(indent(`${mutant} (${mistake}): ${why}${when}`));
  }
  const { disagreements } = verification;
  const agree = disagreements.length === 0;
  line(agree, `types, scenarios and lab.json ${agree ? 'agree' : 'do not agree'}`);
  for (const sentence of disagreements) terminal.say(indent(sentence));
  if (failures.stale.length > 0) {
    terminal.say(
      `  ${yellow('!')} mutants/failures.json is out of date: npx netsplit verify ${word} --record`,
    );
  }
  if (survivors.stale.length > 0) {
    const names = survivors.stale.map((file) => `solution/${file}`).join(', ');
    terminal.say(
      `  ${yellow('!')} mutants/survivors.json is older than the solution: npx netsplit verify ${word} --survivors`,
    );
    terminal.say(wrap(`changed since: ${names}`, terminal.columns, '      '));
  }
  if (readings.missing.length > 0) {
    const lack = `the readings catalogue lacks ${readings.missing.join(', ')}`;
    if (readings.isOutside === true) terminal.say(`  ${yellow('!')} ${lack}: reports show the id`);
    else line(false, lack);
  }
}

function indent(text: string): string {
  return text.replace(/^/gm, '      ');
}

function documentOf({ reference, anotherSolution, ...others }: Verification): object {
  const withTexts = ({ failures, ...count }: SolutionResult): object => ({
    ...count,
    failures: failures.map(({ id, failure }) => ({ id, text: failure?.text })),
  });
  return {
    ...others,
    reference: withTexts(reference),
    ...(anotherSolution && { anotherSolution: withTexts(anotherSolution) }),
  };
}
