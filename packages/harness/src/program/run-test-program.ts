import { availableParallelism } from 'node:os';
import { parse } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isMainThread, workerData } from 'node:worker_threads';
import { expectOptions } from '@netsplit/simulator/parts';
import type { Subject } from '../subject/subject.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { withOwnIds } from '../testing/own-ids.ts';
import { DEFAULT_SEED, runTests } from '../testing/run-tests.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { howComplete } from './how-complete.ts';
import { ownCommand, ownFile } from './own-command.ts';
import {
  HELP,
  type ProgramOptions,
  ProgramOptionError,
  programOptions,
} from './program-options.ts';
import { replayCase } from './replay-case.ts';
import { searchSeeds, type SeedThread, trySeeds } from './seed-search.ts';

/** Tests in a program of your own, and the code under test. */
export interface TestProgram {
  readonly tests: readonly LabTest[];
  readonly subject: Subject;
  /** The folder for traces of failures. */
  readonly traceDir?: string;
}

/** The number of calls of {@link runTestProgram} in this thread. */
let calls = 0;

/**
 * Runs tests as a program that prints the results and sets the exit code. The program takes options: `--repeat 1000`
 * searches a thousand seeds on all processors, `--replay` runs the case of a failure again, and `--help` names the others.
 *
 * Call it last, at the top level of the file that Node.js is given.
 */
export async function runTestProgram(program: TestProgram): Promise<void> {
  expectOptions('runTestProgram()', program, { tests: true, subject: true, traceDir: true });
  const call = calls++;
  const given = named(program, call);
  const { netsplit } = Object(workerData) as { readonly netsplit?: SeedThread };
  if (!isMainThread && netsplit !== undefined) {
    if (call !== netsplit.search.call) return;
    await trySeeds(netsplit, given.tests, given.subject);
    // Lets Node.js report the rejection of a forgotten await.
    await setImmediate();
    // The rest of the program is for the main thread.
    process.exit();
  }
  try {
    const options = programOptions(process.argv.slice(2));
    if (options === 'help') process.stdout.write(HELP);
    else if (!(await runSelected(given, options, call))) fail(1);
  } catch (error) {
    if (!(error instanceof ProgramOptionError)) throw error;
    process.stderr.write(`${error.message}\n\n${HELP}`);
    fail(3);
  }
}

/** A test runner ignores the exit code of its workers. */
function fail(exitCode: number): void {
  if ('__vitest_worker__' in globalThis || Symbol.for('$$jest-matchers-object') in globalThis)
    throw new Error('runTestProgram() failed: see its output. In a test runner, use runTests()');
  process.exitCode = exitCode;
}

/** Gives each test an id, and the subject the name of the program, because traces are named after both. */
function named({ tests, subject, ...more }: TestProgram, call: number): TestProgram {
  const name = `${parse(ownFile()).name || subject.name}${call === 0 ? '' : `-call${call + 1}`}`;
  return { ...more, tests: withOwnIds(tests), subject: { ...subject, name } };
}

/** Runs the tests that the options select. @returns whether all passed */
async function runSelected(
  given: TestProgram,
  options: ProgramOptions,
  call: number,
): Promise<boolean> {
  const { subject, traceDir = '.netsplit/failures' } = given;
  if (options.replay !== undefined)
    return replayCase(given.tests, subject, { file: options.replay, traceDir });
  const { seed = DEFAULT_SEED, repeat = 1, runs = DEFAULT_RUNS, faults, maxEvents } = options;
  const tests = given.tests.filter(({ id }) => options.test === undefined || id === options.test);
  if (given.tests.length === 0) throw new ProgramOptionError('runTestProgram() got no tests');
  if (tests.length === 0) {
    const ids = given.tests.map(({ id }) => id).join(', ');
    throw new ProgramOptionError(`there is no test "${options.test}": there are ${ids}`);
  }
  const how = { runs, faultSet: faults, maxEvents };
  let hasPassed = true;
  for (const test of tests) {
    const began = performance.now();
    const search = { program: ownFile(), call, test: given.tests.indexOf(test), firstSeed: seed };
    const failing =
      repeat === 1
        ? seed
        : await searchSeeds(
            { ...search, seeds: repeat, ...how },
            options.jobs ?? availableParallelism(),
          );
    // If no seed fails, the first one runs here too: only this run is checked twice.
    const [result] = await runTests({
      ...how,
      tests: [test],
      subject,
      seed: failing ?? seed,
      traceDir,
      program: ownCommand(),
      twice: true,
    });
    if (result?.failure === undefined) await setImmediate();
    const seconds = ((performance.now() - began) / 1000).toFixed(1);
    if (result?.failure === undefined && repeat > 1 && failing !== undefined) {
      hasPassed = false;
      process.stdout.write(
        `failed: ${test.title} (seed ${failing} failed once, then passed: look for state outside the simulation)\n`,
      );
    } else if (result?.failure === undefined) {
      const usual = repeat === 1 ? `${result?.runs} runs` : `${repeat} seeds of ${runs} runs`;
      const drawn = result?.storms === undefined ? usual : `${usual} and ${result.storms} storms`;
      const tried = result?.explored ? howComplete(result.explored) : drawn;
      process.stdout.write(`passed: ${test.title} (${tried}, ${seconds} s)\n`);
    } else {
      hasPassed = false;
      process.stdout.write(`${result.failure.text}\n`);
    }
  }
  return hasPassed;
}
