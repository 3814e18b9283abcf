import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Lab, labHolding } from '@netsplit/course';
import type { LabTest, Recheck, Replay, Subject } from '@netsplit/harness';
import {
  AS_SEARCHED,
  readTrace,
  sentence,
  type Trace,
  type TraceProblem,
} from '@netsplit/simulator';
import type { Command } from 'commander';
import { shellWord } from '@netsplit/harness/shell-word';
import { type Context, examples, type Finish } from '../command.ts';
import { failureOfLab, failureOfTest, TEST_ARGUMENT } from '../runs/failure-of-test.ts';
import { ExitCode } from '../exit-code.ts';
import { loadScenarios, loadTests } from '../workspace/lab-code.ts';
import { modelOrigin, replayModel } from './explore/model-trace.ts';
import { failedAgain, sayEventLines } from './replay/event-lines.ts';
import { chosenNumbers } from '../runs/statements.ts';
import { sayPrinted } from '../runs/printed.ts';
import {
  binOption,
  codeSource,
  isProgram,
  loadCode,
  PROGRAM,
  binProgram,
  patience,
} from '../workspace/code-under-test.ts';
import { InputError, UsageError } from '../errors.ts';

interface ReplayOptions {
  readonly lab?: string;
  readonly lines?: readonly number[] | true;
  readonly solution?: boolean;
  readonly bin?: string;
  readonly patience?: number;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument(
      '<trace>',
      'the trace that a failure names, or one that simulate kept; or a lab, for its latest failure',
    )
    .argument(...TEST_ARGUMENT)
    .option(
      '--lines [events]',
      'print the lines of your code that ran in these events (58,63 or 58-63), with their values (default: the event that the failure marks)',
      (text: string) => chosenNumbers(text, 'events'),
    )
    .option('--solution', 'run it on the reference instead of the code that it came from')
    .option('--lab <folder>', 'the folder of the lab, if it is not in this course')
    .addOption(binProgram)
    .addOption(patience)
    .addHelpText(
      'after',
      `${examples(
        ['npx netsplit replay .netsplit/failures/first-contact-A2.trace.ndjson', 'a failure again'],
        ['npx netsplit replay A2 --lines', 'what your code did in the latest failure of that test'],
        ['npx netsplit replay run.trace --lines 58,63', 'what your code did in two events'],
        ['npx netsplit replay run.trace --solution', 'the same choices, on the reference'],
      )}

Every choice of the recorded run is made again: which message arrives when, what is lost, when a fault strikes.
Of a counterexample that explore kept, it also says whether these steps still violate the property.
Exit code 0: the run is the same as recorded. 1: it differs, and the first difference is printed. 3: the recording is damaged.`,
    )
    .action(async (trace: string, test: string | undefined, options: ReplayOptions) => {
      const ofTest = await failureOfTest(trace, test, context, options.lab);
      const file = ofTest?.file ?? failureOfLab(trace, context) ?? trace;
      finish(await replayTrace(file, options, context));
    });
}

async function replayTrace(
  file: string,
  options: ReplayOptions,
  { terminal, desk }: Context,
): Promise<ExitCode> {
  const text = readText(file, desk.cwd);
  const { trace, problems } = readTrace(text);
  if (trace === undefined) {
    throw unusable(file, problems[0], 'A failing test writes its trace and prints the path.');
  }
  const cut = trace.end === undefined ? problems.at(-1) : undefined;
  const damage = problems.find((problem) => problem !== cut);
  // A recording with a gap cannot be replayed. One that is cut off replays as far as it goes.
  if (damage !== undefined) throw unusable(file, damage, 'Record the run again.');
  if (trace.header.subject?.startsWith('maelstrom:') === true) {
    throw new InputError(
      `${file} cannot be replayed: a program for Maelstrom has its own clock and threads.`,
      `Run the same test with --seed ${trace.header.seed} to get the same faults.`,
    );
  }
  const ofModel = modelOrigin(trace);
  if (ofModel !== undefined && options.lines !== undefined) {
    throw new UsageError('--lines follows the nodes of a lab, and this is the trace of a model.');
  }
  if (ofModel !== undefined) return replayModel(trace, ofModel, { desk, terminal });
  const { loadSubject, NO_LAB, NotReplayable, recheckTrace, replay } =
    await import('@netsplit/harness');
  if (trace.header.lab === NO_LAB) {
    throw new InputError(
      `${file} was recorded by a program of your own, not in a lab.`,
      `Run that program with --replay ${shellWord(file)}`,
    );
  }
  const lab = options.lab === undefined ? labOf(trace, file, desk) : desk.lab(options.lab);
  const [tests, scenarios] = await Promise.all([loadTests(lab), loadScenarios(lab)]);
  const hunted = options.solution === true ? undefined : await huntedIn(trace, lab, tests);
  const chosen = codeSource(options, desk.cwd);
  const source = chosen === 'solution' ? 'solution' : (hunted ?? sourceOf(trace));
  if (chosen === 'src' && source === undefined) {
    const bin = (trace.header.subject ?? '').slice(PROGRAM.length);
    throw new UsageError(
      `${file} was recorded on a program: ${bin}`,
      `Name it: ${binOption({ bin })}`,
    );
  }
  if (options.lines !== undefined && (isProgram(chosen) || hunted !== undefined)) {
    throw new UsageError(
      isProgram(chosen)
        ? '--lines follows only code in TypeScript, not a program.'
        : '--lines would give away the mistake of this hunt.',
    );
  }
  const code = isProgram(chosen) ? await loadCode(lab.dir, chosen) : undefined;
  const loaded = code?.subject ?? (await loadSubject({ labDir: lab.dir, source: source ?? 'src' }));
  // The name of a hunted mutant would reveal the mistake.
  const subject = hunted === undefined ? loaded : { ...loaded, name: trace.header.subject ?? '' };
  let outcome: Replay;
  let property: Recheck | undefined;
  try {
    if (options.lines !== undefined) {
      const own = { labDir: lab.dir, source: source ?? 'src', subject };
      const run = { trace: text, origins: { tests, scenarios } };
      return await sayEventLines(trace, options.lines, { ...own, ...run }, terminal);
    }
    outcome = await replay(text, subject, { tests, scenarios });
    const hasFailed = outcome.kind === 'same' && outcome.violation !== undefined;
    // A search needs copies of the nodes.
    if (!hasFailed && code?.copies !== false) property = recheckTrace(trace, subject, tests);
  } catch (error) {
    if (error instanceof NotReplayable) throw new InputError(`${file}: ${error.message}.`);
    throw error;
  } finally {
    code?.close();
  }
  if (cut !== undefined) {
    const recorded = trace.events.length;
    if (outcome.kind === 'same' || outcome.event > recorded) {
      throw unusable(file, cut, `Up to there it went as recorded: ${recorded} events.`);
    }
    terminal.aside(`${file}, line ${cut.line}: ${cut.message}`);
  }
  const now = readTrace(outcome.text).trace;
  const traceWord = desk.pathWord(resolve(desk.cwd, file));
  const runs = { recorded: trace, now, subject, labWord: desk.wordFor(lab), traceWord };
  say(outcome, runs, { terminal });
  if (property !== undefined) sayProperty(property, runs, { terminal });
  else sayTestDecides(outcome, runs, { terminal });
  terminal.answer({
    trace: file,
    lab: lab.name,
    subject: subject.name,
    codeHash: { recorded: trace.header.codeHash, now: subject.codeHash },
    same: outcome.kind === 'same',
    property,
    fingerprint: { recorded: trace.end?.fingerprint, now: now?.end?.fingerprint },
    ...(outcome.kind === 'same'
      ? {
          events: outcome.events,
          violation: outcome.violation,
          changedOrigin: outcome.changedOrigin,
        }
      : { firstDifference: { event: outcome.event, why: outcome.why } }),
  });
  return outcome.kind === 'same' ? ExitCode.ok : ExitCode.failures;
}

interface Runs {
  readonly recorded: Trace;
  readonly now: Trace | undefined;
  readonly subject: Subject;
  /** The word that names the lab in a command. */
  readonly labWord: string;
  /** The same for the trace. */
  readonly traceWord: string;
}

function say(outcome: Replay, runs: Runs, { terminal }: Pick<Context, 'terminal'>): void {
  const { bold, yellow, dim } = terminal.colours;
  const { recorded, now, subject } = runs;
  if (recorded.header.codeHash !== undefined && recorded.header.codeHash !== subject.codeHash) {
    terminal.say(
      dim(
        subject.name === 'solution' && recorded.header.subject !== 'solution'
          ? 'This was recorded on other code than the reference.'
          : "The code has changed since this was recorded: yours, or the lab's given.ts.",
      ),
    );
  }
  if (outcome.kind === 'different' && outcome.text === '' && recorded.header.seed === AS_SEARCHED) {
    // The search played no run, so no event can differ.
    return terminal.say(yellow(bold(outcome.why)));
  }
  if (recorded.header.seed === AS_SEARCHED) {
    terminal.say(dim('A search chose the order of the events: these times are made up.'));
  }
  // A stalled run goes on long after its cause.
  const failedAt = recorded.violations[0]?.n ?? recorded.events.length;
  const lastTold = outcome.kind === 'same' ? failedAt : outcome.event - 1;
  const width = Math.max(10, timeOf(recorded.events[lastTold - 1]?.t ?? 0).length);
  for (const event of recorded.events.slice(Math.max(0, lastTold - MOST_TOLD), lastTold)) {
    const place = `#${event.n} `.padEnd(6) + timeOf(event.t).padStart(width);
    // Today's code may have other fields in the same run, and a student may have added output to find the mistake.
    const today = now?.eventAt(event.n);
    const told = today && now ? sentence(today, now) : sentence(event, recorded);
    terminal.say(`${dim(place)}  ${told}`);
    if (today !== undefined) sayPrinted(today, terminal);
  }
  const later = recorded.events.length - lastTold;
  if (outcome.kind === 'same' && later > 0) {
    terminal.say(
      dim(`… and on to #${recorded.events.length}: npx netsplit step ${runs.traceWord}`),
    );
  }
  terminal.say();
  if (outcome.kind === 'same') return saySame(outcome, runs, { terminal });
  terminal.say(yellow(bold(`It goes another way at event #${outcome.event}.`)));
  terminal.say(outcome.why);
  const then = recorded.eventAt(outcome.event);
  const today = now?.eventAt(outcome.event);
  const [was, is] = [then && sentence(then, recorded), today && now && sentence(today, now)];
  // A sentence leaves out details, such as timers.
  if (was !== undefined) terminal.say(`  ${was === is ? 'in both ' : 'recorded'}  ${was}`);
  if (is !== undefined && is !== was) terminal.say(`  now       ${is}`);
  const [made, present] = [recorded, now ?? recorded].map(({ header }) => header.revision ?? 1);
  if (made !== present) {
    terminal.say(
      `Revision ${made} of the simulator made this trace, and this is revision ${present}. Corrections of the simulator and of the labs' given code have changed a few runs.`,
    );
  }
  if (recorded.header.codeHash === subject.codeHash) {
    terminal.say(
      'The code seems to be the same as then. So the lab or Netsplit has changed, or the code depends on something outside the simulation, such as the time or random numbers of this machine.',
    );
  }
}

function saySame(
  { events, violation, changedOrigin }: Extract<Replay, { kind: 'same' }>,
  { recorded, now, subject }: Runs,
  { terminal }: Pick<Context, 'terminal'>,
): void {
  const { bold, green, dim } = terminal.colours;
  const fingerprint = now?.end?.fingerprint ?? recorded.end?.fingerprint ?? '';
  const proof = changedOrigin === undefined ? `, fingerprint ${fingerprint}` : '';
  terminal.say(green(bold(`The same as recorded: ${events} events${proof}.`)));
  if (violation !== undefined) terminal.say(failedAgain(violation, subject));
  if (changedOrigin === undefined) return;
  const [failure] = recorded.violations;
  if (violation === undefined && failure !== undefined)
    terminal.say(`The recorded failure: ${failure.message}`);
  const origin = testOf(recorded) === undefined ? 'scenario' : 'test';
  terminal.say(
    `The requests and faults came from the recording, because the ${origin} plays another run now:`,
  );
  terminal.say(dim(`  ${changedOrigin}`));
}

const timeOf = (us: number): string => `${(us / 1000).toFixed(1)} ms`;

/** Says what a run means for its test, after a change of the code or of the test. */
function sayTestDecides(
  outcome: Replay,
  runs: Runs,
  { terminal }: Pick<Context, 'terminal'>,
): void {
  const { recorded, subject, labWord } = runs;
  const { subject: code } = recorded.header;
  const test = testOf(recorded);
  if (test === undefined || code !== 'src' || subject.name !== 'src') return;
  if (
    outcome.kind === 'same' &&
    (outcome.violation !== undefined || recorded.violations.length === 0)
  )
    return;
  let meaning = 'This run no longer fails.';
  if (outcome.kind === 'different') meaning = 'Another run is neither right nor wrong.';
  else if (outcome.changedOrigin !== undefined) meaning = 'This replay checked no rule.';
  terminal.say(`${meaning} The test decides: npx netsplit test ${labWord} ${test}`);
}

/** Says whether the steps of a counterexample still break its property. */
function sayProperty(
  { property, verdict, why, impossible }: Recheck,
  { recorded, subject, labWord }: Runs,
  { terminal }: Pick<Context, 'terminal'>,
): void {
  if (verdict === 'violated') {
    terminal.say(`These steps still violate "${property}"${why === undefined ? '.' : `: ${why}`}`);
    return;
  }
  if (impossible !== undefined) terminal.say(`A recorded step can no longer happen: ${impossible}`);
  terminal.say(
    verdict === 'mended'
      ? `These steps no longer violate "${property}". Other runs may.`
      : `One run does not show whether "${property}" is still violated.`,
  );
  const code = subject.name === 'solution' ? '--solution' : subject.options;
  const words = [labWord, '--test', testOf(recorded), code].filter((word) => word !== undefined);
  terminal.say(`Search again: npx netsplit explore ${words.join(' ')}`);
}

function testOf({ header }: Trace): string | undefined {
  const { test } = Object(header.origin) as { readonly test?: unknown };
  return typeof test === 'string' ? test : undefined;
}

/** Only the last events before the failure are printed. */
const MOST_TOLD = 12;

function readText(file: string, cwd: string): string {
  try {
    return readFileSync(resolve(cwd, file), 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new InputError(
      `There is no file ${file}.`,
      'A failing test writes its trace and prints the path. Or name the test: npx netsplit replay <lab> <test>',
    );
  }
}

function unusable(file: string, problem: TraceProblem | undefined, hint: string): InputError {
  const { line = 1, message = 'this is no trace' } = problem ?? {};
  return new InputError(`${file}, line ${line}: ${message}.`, hint);
}

function labOf(trace: Trace, file: string, desk: Context['desk']): Lab {
  const name = trace.header.lab;
  if (name === undefined) {
    throw new InputError(`${file} does not say which lab it was recorded in.`);
  }
  const known = desk.labNamed(name);
  if (known !== undefined) return known;
  // A lab's tests run outside of the jail, and the folder may be a stranger's. So the user has to name it.
  const path = resolve(desk.cwd, file);
  const holding = labHolding(dirname(path));
  if (holding?.name !== name) return desk.lab(name);
  throw new UsageError(
    `The lab ${name} is not in this course.`,
    `If you trust its folder: npx netsplit replay ${desk.pathWord(path)} --lab ${desk.wordFor(holding)}`,
  );
}

/** Finds the mutant of a trace that a bug hunt recorded. The trace names the hunt instead of the mutant. */
async function huntedIn(
  trace: Trace,
  lab: Lab,
  tests: readonly LabTest[],
): Promise<{ readonly mutant: string } | undefined> {
  const { huntSubject, listHunts } = await import('@netsplit/harness');
  const subject = trace.header.subject ?? '';
  if (!subject.startsWith(huntSubject(''))) return undefined;
  const hunts = await listHunts(lab.dir, tests);
  const found = hunts.find(({ name }) => huntSubject(name) === subject);
  return found && { mutant: found.mutant.name };
}

/** The code that was recorded; the student's if the trace does not say. Undefined for a program, which an option has to name. */
function sourceOf(
  trace: Trace,
): 'src' | 'solution' | 'starter' | { readonly mutant: string } | undefined {
  const subject = trace.header.subject ?? 'src';
  if (subject.startsWith(PROGRAM)) return undefined;
  if (subject.startsWith('mutant:')) return { mutant: subject.slice('mutant:'.length) };
  return subject === 'solution' || subject === 'starter' ? subject : 'src';
}
