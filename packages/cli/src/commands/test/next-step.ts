import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Lab, nextStep } from '@netsplit/course';
import type { TestResult, TypeProblem } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { totalsOf, totalsText } from './totals.ts';
import { doubtsOf, seedSentences } from '../course/lab-lines.ts';
import { wrap } from '../../terminal/wrap.ts';
import { binOption, type CodeSource, isProgram } from '../../workspace/code-under-test.ts';
import { solvedToday } from '../../workspace/solved-today.ts';

type Repeating = Readonly<Partial<Record<'seed' | 'runs' | 'faults' | 'states', number | string>>>;

interface Outcome {
  readonly lab: Lab;
  readonly results: readonly TestResult[];
  /** The failure that was printed in full. */
  readonly shown: TestResult | undefined;
  readonly problems: readonly TypeProblem[] | undefined;
  readonly source: CodeSource;
  readonly codeHash: string;
  readonly hasCoverage: boolean;
  /** The code was saved again while the tests ran. */
  readonly isOutdated: boolean;
  readonly isWatched: boolean;
  /** The options that repeat the failure, if `--locate` is to be offered. */
  readonly locatesWith: Repeating | undefined;
  readonly hasFailedSession: boolean;
  /** The number of saved sessions that no longer fit the code. */
  readonly unfitSessions: number;
  readonly language?: string | undefined;
}

/** The last lines of a test run: how many pass, and what to type next. */
export function sayWhatNow(outcome: Outcome, { desk, terminal }: Context): void {
  const { lab, results, shown, problems, source, language, locatesWith } = outcome;
  const { bold, green, yellow, dim } = terminal.colours;
  const failed = results.filter(({ status }) => status === 'failed');
  const count = `${results.length - failed.length} of ${results.length} tests pass`;
  terminal.say();
  if (outcome.isOutdated) {
    terminal.say(`${count}. ${yellow('Your code has changed during this run: test it again.')}`);
    return;
  }
  if (shown !== undefined) {
    terminal.say(bold(`${count}.`));
    // If all of several tests fail, the code is usually not written yet.
    const isBegun = results.length === 1 || failed.length < results.length;
    if (source === 'src' && locatesWith !== undefined && isBegun)
      terminal.say(
        dim(
          `Part ${shown.part} is all written? Find the line: ${locateCommand(desk.wordFor(lab), shown, locatesWith)}`,
        ),
      );
    if (source !== 'solution' && (lab.manifest.hints[shown.id] ?? []).length > 0) {
      const option = language === undefined ? '' : ` --language ${language}`;
      terminal.say(dim(`Stuck? npx netsplit hint ${desk.wordFor(lab)} ${shown.id}${option}`));
    }
    return;
  }
  if ((problems ?? []).length > 0) {
    terminal.say(`${green(`${count}.`)} ${yellow('Types do not fit yet: see above.')}`);
    return;
  }
  if (outcome.hasFailedSession) {
    terminal.say(`${green(`${count}.`)} ${yellow('A saved session does not: see above.')}`);
    return;
  }
  terminal.say(green(bold(`${count}.`)));
  const unjudged = results.filter(isUnjudged).map(({ id }) => id);
  if (unjudged.length > 0) {
    terminal.say(yellow(`Of these, ${unjudged.join(', ')} could not judge your code: see above.`));
  }
  if (outcome.unfitSessions > 0)
    terminal.say(
      yellow(
        `Saved sessions that no longer fit your code, and check nothing: ${outcome.unfitSessions}.`,
      ),
    );
  const overLimit = results.filter(({ isOverLimit }) => isOverLimit).map(({ id }) => id);
  if (overLimit.length > 0)
    terminal.say(
      yellow(`Without --max-events, these have too many events: ${overLimit.join(', ')}.`),
    );
  const tried = totalsText(totalsOf(results));
  if (tried !== '') terminal.say(dim(`${tried}.`));
  if (source !== 'solution') sayNextStep(outcome, { desk, terminal });
}

function locateCommand(
  lab: string,
  shown: TestResult,
  { seed, runs, faults, states }: Repeating,
): string {
  const options = Object.entries({ seed: shown.failedSeed ?? seed, runs, faults, states })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name} ${value}`);
  return ['npx netsplit test', lab, shown.id, ...options, '--locate'].join(' ');
}

function isUnjudged({ explored }: TestResult): boolean {
  return explored?.neverMet !== undefined || explored?.hasHiddenState === true;
}

function sayNextStep(
  { lab, results, source, codeHash, hasCoverage, isWatched }: Outcome,
  { desk, terminal }: Pick<Context, 'desk' | 'terminal'>,
): void {
  const progress = desk.progressOf(lab).read();
  const options = isProgram(source) ? ` ${binOption(source)}` : '';
  const word = desk.wordFor(lab);
  const here = nextStep([lab], progress);
  const verdicts = progress.labs[lab.name]?.tests ?? {};
  if (here !== undefined) {
    const { part, tests } = here;
    const tested = results.at(-1)?.part;
    const ofPart = lab.manifest.tests
      .filter((test) => test.part === tested)
      .map(({ id }) => verdicts[id]);
    if (
      ofPart.every((one) => one?.status === 'passed') &&
      ofPart.some((one) => one?.codeHash !== codeHash)
    ) {
      terminal.say(
        `Your code has changed since the rest of part ${tested} passed: npx netsplit test ${word} ${tested}${options}`,
      );
      return;
    }
    const inThisLab = `${part.id}, ${part.title}: npx netsplit test ${word} ${part.id}${options}`;
    const onPath = tested === undefined ? undefined : desk.nextElsewhere(lab, tested);
    if (onPath !== undefined) {
      const command = `npx netsplit test ${desk.wordFor(onPath.lab)} ${onPath.part.id}`;
      terminal.say(
        `Next in the course: ${onPath.lab.manifest.title}, part ${onPath.part.id}: ${command}`,
      );
      terminal.say(`Or stay in this lab: ${inThisLab}`);
      return;
    }
    terminal.say(`Next: ${inThisLab}`);
    terminal.say(
      terminal.colours.dim(
        `${tests.length} to solve; what to read first: npx netsplit readings ${word}`,
      ),
    );
    return;
  }
  const known = solvedToday(lab, progress);
  if (
    known?.outdated === undefined &&
    lab.manifest.tests.some(({ id }) => verdicts[id]?.codeHash !== codeHash)
  ) {
    // Results from before an edit may be out of date.
    terminal.say(
      `Your code has changed since the others passed: npx netsplit test ${word}${options}`,
    );
    return;
  }
  if (known !== undefined && doubtsOf(known, word).length > 0) {
    for (const sentence of seedSentences(known, word + options)) terminal.say(sentence);
    return;
  }
  if (isProgram(source)) {
    terminal.say(`${lab.manifest.title} is solved.`);
    return;
  }
  terminal.say(`${lab.manifest.title} is solved. Hand it in with: npx netsplit submit ${word}`);
  for (const sentence of known === undefined ? [] : seedSentences(known, word))
    terminal.say(terminal.colours.dim(sentence));
  // More lines would push the verdict off the screen.
  if (isWatched) return;
  if (!hasCoverage)
    terminal.say(`List the code that no test has tried: npx netsplit test ${word} --coverage`);
  // A handout has no mutants to hunt.
  if (existsSync(join(lab.dir, 'mutants'))) {
    terminal.say(`Or break what others got wrong: npx netsplit hunt ${word}`);
  }
  for (const idea of lab.manifest.next)
    terminal.say(wrap(`Go on: ${idea}`, terminal.columns, '  '));
  const step = desk.next();
  if (step !== undefined) terminal.say(`Next lab: npx netsplit test ${step.lab.name}`);
}
