import { readFileSync } from 'node:fs';
import { readTrace } from '@netsplit/simulator';
import { NO_LAB } from '../contract/contract.ts';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { Origin } from '../report/recording/record.ts';
import { reportFailure } from '../report/report-failure.ts';
import type { Subject } from '../subject/subject.ts';
import { howFar } from '../testing/how-far.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { RunReport } from '../testing/test-run.ts';
import { howComplete } from './how-complete.ts';
import { ownCommand } from './own-command.ts';
import { ProgramOptionError } from './program-options.ts';

type TestOrigin = Extract<Origin, { readonly kind: 'test' }>;

/** The trace to replay, and the folder for the trace of another run that a search finds. */
interface Files {
  readonly file: string;
  readonly traceDir: string;
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Runs the case of a trace on today's code, for `--replay`. @returns whether it passed */
export async function replayCase(
  tests: readonly LabTest[],
  subject: Subject,
  { file, traceDir }: Files,
): Promise<boolean> {
  const { trace, problems } = readTrace(textOf(file));
  const origin = trace?.header.origin as Origin | undefined;
  if (origin?.kind !== 'test') {
    throw new ProgramOptionError(`${file} has no run of a test: ${problems[0]?.message ?? ''}`);
  }
  const isUnknown =
    origin.title !== undefined && tests.every(({ title }) => title !== origin.title);
  const { lab = subject.lab } = trace?.header ?? {};
  if (![subject.lab, NO_LAB].includes(lab) && tests.every(({ id }) => id !== origin.test)) {
    throw new ProgramOptionError(
      `${file} is a run of the lab ${lab}: give it to npx netsplit replay`,
    );
  }
  const recordedBy = trace?.header.subject ?? subject.name;
  if (isUnknown && programOf(recordedBy) !== programOf(subject.name)) {
    throw new ProgramOptionError(
      `${file} is a run of "${origin.title}" in the program ${programOf(recordedBy)}. This program has no test with that title`,
    );
  }
  if (isUnknown && recordedBy !== subject.name) {
    say(`skipped: "${origin.title}" is a test of another runTestProgram()`);
    return true;
  }
  const test = testOf(origin, trace?.violations[0]?.rule, tests);
  if (isUnknown)
    say(`No test has the title "${origin.title}" now, so the replay uses "${test.title}"`);
  const { nodes } = (origin.case ?? {}) as Partial<SceneCase>;
  if (test.property !== undefined && nodes !== undefined) expectRoles(subject, nodes, file);
  if (test.kind === 'exhaustive')
    return replayExploration(test, subject, origin, { file, traceDir });
  if ((await reportOf(withCase(test, origin), subject, origin)) === undefined) return false;
  say(
    `passed: the case of ${file} ${isUnknown ? 'does not fail' : 'no longer fails'} "${test.title}"`,
  );
  return true;
}

/** A case names its roles. With a role that the program lacks, the test would throw, and get the blame. */
function expectRoles(subject: Subject, nodes: SceneCase['nodes'], file: string): void {
  try {
    subject.cluster({ nodes });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new ProgramOptionError(`${file} does not fit this program: ${error.message}`, {
      cause: error,
    });
  }
}

/** Takes the recorded steps. Changed code may make the same mistake with other steps, so the search follows. */
async function replayExploration(
  test: LabTest,
  subject: Subject,
  origin: TestOrigin,
  { file, traceDir }: Files,
): Promise<boolean> {
  let taken: RunReport['recordedSteps'];
  if (origin.case === undefined) {
    say(`The run of ${file} alone cannot decide "${test.title}", so its search runs again`);
  } else {
    taken = (await reportOf(withCase(test, origin), subject, origin))?.recordedSteps;
    if (taken === undefined) return false;
    const { count, impossible } = taken;
    const verdict =
      impossible === undefined
        ? `The ${count === 1 ? 'step' : `${count} steps`} of ${file} no longer ${count === 1 ? 'fails' : 'fail'}`
        : `A step of ${file} can no longer happen: ${impossible}`;
    say(`${verdict}. The search runs again`);
  }
  const explored = (await reportOf(test, subject, origin, traceDir))?.explored;
  if (explored === undefined) return false;
  // With changed code, an unfinished search tries other runs, and may miss the recorded one.
  const tried =
    taken === undefined && !explored.complete
      ? `no proof, not even for the run of ${file}: ${howFar(explored)}`
      : howComplete(explored);
  say(`passed: ${test.title} (${tried})`);
  return true;
}

/** A failure is run again to be recorded: with this case, too. */
function withCase(test: LabTest, origin: TestOrigin): LabTest {
  return {
    ...test,
    run: (on, options) => test.run(on, { ...options, case: origin.case, shrink: false }),
  };
}

/** Runs a test. If it fails, prints the failure and returns undefined. */
async function reportOf(
  test: LabTest,
  subject: Subject,
  { seed, maxEvents }: TestOrigin,
  traceDir?: string,
): Promise<RunReport | undefined> {
  try {
    return await test.run(subject, { seed, runs: 1, maxEvents });
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    say(
      (await reportFailure(test, subject, error, { seed, traceDir, program: ownCommand() })).text,
    );
    return undefined;
  }
}

/** A number in an id depends on the order of the tests, which may have changed. So the title and the broken rule count more. */
function testOf(
  origin: TestOrigin,
  broken: string | undefined,
  tests: readonly LabTest[],
): LabTest {
  const titled = tests.filter(({ title }) => title === origin.title);
  const numbered = tests.find(({ id }) => id === origin.test);
  const withRule = (titled.length > 0 ? titled : tests).filter(
    (test) => broken !== undefined && rulesOf(test).includes(broken),
  );
  const found =
    withRule.find((test) => test === numbered) ??
    withRule.find(({ id }) => stemOf(id) === stemOf(origin.test)) ??
    titled.find((test) => test === numbered) ??
    titled[0] ??
    numbered;
  if (found === undefined) throw new ProgramOptionError(`there is no test "${origin.test}" here`);
  return found;
}

/** The subject of a program's later calls has the number of the call in its name. */
const programOf = (subject: string): string => subject.replace(/-call\d+$/, '');

const stemOf = (id: string): string => id.replace(/-\d+$/, '');

/** The rules that a trace of this test can name as broken. */
function rulesOf({ title, property, exploration }: LabTest): readonly (string | undefined)[] {
  return [title, property?.violates, exploration?.violates, ...(property?.rules ?? [])];
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new ProgramOptionError((error as Error).message, { cause: error });
  }
}
