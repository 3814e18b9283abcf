// `netsplit test --coverage`: the parts of a student's code that the passed tests say nothing about.

import { labAt } from '@netsplit/course';
import type {
  CoverageGaps,
  CoveredCode,
  LoweredLimit,
  Observations,
  SourceText,
  TestResult,
} from '@netsplit/harness';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { CoverageData } from '../../threads/cover-test.ts';
import { loadTests } from '../../workspace/lab-code.ts';

interface Coverage extends CoverageGaps {
  /** Tests that ran differently with the probes, for example into a time limit. */
  readonly differingTests: readonly string[];
  readonly lowered: readonly LoweredLimit[];
}

/** Runs the tests of `results` again, and prints the gaps. Undefined if they cannot be measured. */
export async function sayCoverage(
  results: readonly TestResult[],
  tested: Omit<CoverageData, 'tests'>,
  jobs: number,
  terminal: Terminal,
): Promise<Coverage | undefined> {
  const { yellow } = terminal.colours;
  terminal.say();
  if (results.length === 0) {
    terminal.say(yellow('--coverage measures tests, not saved sessions.'));
    return undefined;
  }
  if (results.some(({ status }) => status === 'failed')) {
    terminal.say(yellow('--coverage needs tests that all pass. Name those, or --skip the others.'));
    return undefined;
  }
  const coverage = await measure(results, tested, jobs, terminal);
  if (coverage === undefined)
    terminal.say(yellow('Your code has changed since the tests ran, so --coverage has no result.'));
  else sayGaps(coverage, terminal);
  return coverage;
}

async function measure(
  results: readonly TestResult[],
  tested: Omit<CoverageData, 'tests'>,
  threads: number,
  terminal: Terminal,
): Promise<Coverage | undefined> {
  const { loadCovered } = await import('@netsplit/harness');
  const { prepareWith } = await import('../../threads/cover-test.ts');
  const { shareOut } = await import('../../threads/share-out.ts');
  const data: CoverageData = { ...tested, tests: results.map(({ id }) => id) };
  const code = await loadCovered(data);
  if (code.subject.codeHash !== data.codeHash) return undefined;
  const task = { module: new URL('../../threads/cover-test.ts', import.meta.url), data };
  const runPiece = await prepareWith(code, data);
  const seen: Observations[] = [];
  const fingerprints: string[] = [];
  let done = 0;
  for await (const [piece, run] of shareOut({ pieces: results.length, threads, task, runPiece })) {
    seen[piece] = run.seen;
    fingerprints[piece] = run.fingerprint;
    terminal.status(`  Coverage: ${++done} of ${results.length} tests`);
  }
  terminal.status('  Coverage: the tests with lower limits');
  const lowered = await withLowerLimits(code, seen, data);
  terminal.clearStatus();
  const differing = results.filter(({ fingerprint }, at) => fingerprint !== fingerprints[at]);
  return { ...code.gapsAfter(seen), differingTests: differing.map(({ id }) => id), lowered };
}

/** @param seen in the order of `data.tests` */
async function withLowerLimits(
  code: CoveredCode,
  seen: readonly Observations[],
  data: CoverageData,
): Promise<readonly LoweredLimit[]> {
  const tests = await loadTests(labAt(data.labDir));
  const byTest = new Map(tests.map((test) => [test, seen[data.tests.indexOf(test.id)] ?? []]));
  const lowered: LoweredLimit[] = [];
  for await (const limit of code.lowerLimits(byTest, data.how)) lowered.push(limit);
  return lowered;
}

function sayGaps(
  { limits, oneSided, neverRun, unreadFiles, differingTests, lowered }: Coverage,
  terminal: Terminal,
): void {
  const { bold, cyan, dim, yellow } = terminal.colours;
  const placeOf = ({ file, line }: SourceText): string => `${file}:${line}`;
  const width = Math.max(
    0,
    ...[...limits, ...oneSided, ...neverRun].map((gap) => placeOf(gap).length),
  );
  const lineOf = (gap: SourceText): string => `  ${dim(placeOf(gap).padEnd(width))}  ${gap.text}`;
  if (limits.length > 0) terminal.say(bold('Limits that these tests never reached'));
  for (const gap of limits) {
    const comment = `// ${gap.value} was at most ${gap.highest}, and the limit is ${gap.limit}`;
    terminal.say(`${lineOf(gap)}  ${cyan(comment)}`);
  }
  if (limits.length > lowered.flatMap(({ uses }) => uses).length)
    terminal.say(
      '  To try the code behind a limit, lower the limit for a while, and run the tests again.',
    );
  if (oneSided.length > 0) terminal.say(bold('Comparisons that always had the same result'));
  for (const gap of oneSided) terminal.say(`${lineOf(gap)}  ${cyan(`// always ${gap.result}`)}`);
  if (neverRun.length > 0)
    terminal.say(bold('Code that these tests never ran (of an if or a loop: its body)'));
  for (const gap of neverRun) {
    const rest = gap.lastLine === undefined ? '' : `  // nothing from here to line ${gap.lastLine}`;
    terminal.say(`${lineOf(gap)}${cyan(rest)}`);
  }
  if (width > 0)
    terminal.say(
      'The tests say nothing about these places. Could a longer or larger run get there, and is the code right then?',
    );
  else if (unreadFiles.length === 0)
    terminal.say(
      'These tests ran every statement in those of your files that are imported. No unreached limit was found.',
    );
  sayLowered(lowered, terminal);
  if (unreadFiles.length > 0)
    terminal.say(yellow(`Not measured, because of rare syntax: ${unreadFiles.join(', ')}`));
  if (differingTests.length > 0)
    terminal.say(
      yellow(
        `The result may be inexact: ${differingTests.join(', ')} ran differently while it was measured.`,
      ),
    );
}

function sayLowered(lowered: readonly LoweredLimit[], terminal: Terminal): void {
  if (lowered.length === 0) return;
  const { bold, yellow } = terminal.colours;
  const indented = (text: string): string => wrap(text, terminal.columns, '  ');
  terminal.say();
  terminal.say(bold('Experiments: lower limits, which some tests get past'));
  for (const { lines, was, to, passedTests, failure } of lowered) {
    const edit = `With ${to} in place of ${was} (${lines.join(', ')})`;
    const passed = `${passedTests.join(', ')} still ${passedTests.length === 1 ? 'passes' : 'pass'}`;
    terminal.say(
      failure === undefined
        ? indented(`${edit}, ${passed}.`)
        : yellow(indented(`${edit}, ${failure.test} fails with “${failure.sentence}”`)),
    );
  }
  if (lowered.some(({ failure }) => failure !== undefined))
    terminal.say(
      wrap(
        'Either a larger run fails in this way at your own limit, or the lower number does not fit your other numbers. To see which, make the edit, run that test, and undo the edit.',
        terminal.columns,
      ),
    );
}
