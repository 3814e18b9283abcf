// Tests of one's own run as a program, whose options search seeds and run a failure again.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { runTestProgram, subjectOf } from '../src/index.ts';

const traces = mkdtempSync(join(tmpdir(), 'netsplit-program-'));
afterAll(() => rmSync(traces, { recursive: true }));

const program = (...options: string[]) => run('rare.ts', ...options);

function run(name: string, ...options: string[]) {
  const file = join(import.meta.dirname, 'program', name);
  const { stdout, stderr, status } = spawnSync(process.execPath, [file, ...options], {
    encoding: 'utf8',
    env: { ...process.env, CI: '', TRACES: traces },
  });
  return { stdout, stderr, status };
}

test('a program finds the first seed that fails, and runs its case again', () => {
  const found = program('--repeat', '60', '--runs', '5', '--jobs', '2');
  expect(found.stdout).toMatch(/it was 500[^]*with seed 6\b/);
  expect(found.status).toBe(1);
  // Threads evaluate the program, too, and neither print nor go on after the tests.
  expect(found.stdout.match(/evaluated|after the tests/g)).toEqual([
    'evaluated',
    'after the tests',
  ]);

  const [, trace = ''] = / --replay (\S+)/.exec(found.stdout) ?? [];
  const again = program('--replay', trace);
  expect(again.stdout).toMatch(/it was 500/);
  expect(again.status).toBe(1);
});

test('a program passes when no seed fails, and names its options for a wrong one', () => {
  const passed = program('--repeat', '2', '--runs', '1');
  expect(passed.stdout).toContain('passed: no answer is in the middle (2 seeds of 1 runs, ');
  expect(passed.status).toBe(0);
  const wrong = program('--seed', 'x');
  expect(wrong.stderr).toMatch(/^--seed takes a whole number from 0 on, not "x"\n\nOptions:/);
  expect(wrong.status).toBe(3);
});

test('tests without ids get different ones, and their traces the name of the program', () => {
  const failed = run('two.ts', '--runs', '1');
  expect(failed.stdout).toMatch(/^passed: the answer is yes [^]*it was yes, not no/);
  expect(readdirSync(traces)).toContain('two-property-2.trace.ndjson');

  const [, trace = ''] = / --replay (\S+)/.exec(failed.stdout) ?? [];
  expect(run('two.ts', '--replay', trace).stdout).toContain('it was yes, not no');
  vi.stubEnv('TURNED', '1');
  const afterReordering = run('two.ts', '--replay', trace);
  vi.unstubAllEnvs();
  expect(afterReordering.stdout).toContain('it was yes, not no');
  expect(run('two.ts', '--test', 'property-2').stdout).not.toContain('passed');
  const [recorded] = readFileSync(trace, 'utf8').match(/{"violation":.*/) ?? [];
  expect(recorded).not.toContain('reading');
});

test('a program refuses the trace of another program, also if a test has its id', () => {
  const [, trace = ''] = / --replay (\S+)/.exec(run('two.ts', '--runs', '1').stdout) ?? [];
  const foreign = join(traces, 'foreign.trace.ndjson');
  writeFileSync(foreign, readFileSync(trace, 'utf8').replaceAll('"property-2"', '"property"'));
  const { stdout, stderr, status } = program('--replay', foreign);
  expect(stdout).not.toContain('passed');
  expect(stderr).toMatch(/is a run of "the answer is no" in the program two\. This program has no/);
  expect(status).toBe(3);
  writeFileSync(foreign, readFileSync(trace, 'utf8').replace('"no-lab"', '"raft"'));
  expect(program('--replay', foreign).stderr).toContain('is a run of the lab raft: give it to');
});

test('a program refuses its own trace after a role has got another name', () => {
  const [, trace = ''] = / --replay (\S+)/.exec(run('two.ts', '--runs', '1').stdout) ?? [];
  const older = join(traces, 'older-role.trace.ndjson');
  writeFileSync(older, readFileSync(trace, 'utf8').replaceAll('"echo"', '"parrot"'));
  const { stderr, status } = run('two.ts', '--replay', older);
  expect(stderr).toContain("does not fit this program: there is no role 'parrot'");
  expect(status).toBe(3);
});

test('a program replays its own trace after its lab has got another name', () => {
  const [, trace = ''] = / --replay (\S+)/.exec(run('two.ts', '--runs', '1').stdout) ?? [];
  const older = join(traces, 'older-lab.trace.ndjson');
  writeFileSync(older, readFileSync(trace, 'utf8').replace('"no-lab"', '"billing"'));
  expect(run('two.ts', '--replay', older).stdout).toContain('it was yes, not no');
});

test('a replay names the test that it takes for one with another title', () => {
  const [, trace = ''] = / --replay (\S+)/.exec(run('two.ts', '--runs', '1').stdout) ?? [];
  const older = join(traces, 'older.trace.ndjson');
  writeFileSync(older, readFileSync(trace, 'utf8').replaceAll('the answer is no', 'old words'));
  expect(run('two.ts', '--replay', older).stdout).toMatch(
    /^No test has the title "old words" now, so the replay uses "the answer is no"\n/,
  );
});

test('of two tests with one title, a replay runs the one whose rule broke', () => {
  vi.stubEnv('ONE_TITLE', '1');
  const [, trace = ''] = / --replay (\S+)/.exec(run('two.ts', '--runs', '1').stdout) ?? [];
  vi.stubEnv('TURNED', '1');
  const { stdout } = run('two.ts', '--replay', trace);
  vi.unstubAllEnvs();
  expect(stdout).toContain('it was yes, not no');
});

test('without recorded steps, an unfinished search does not call the recorded run mended', () => {
  vi.stubEnv('MOST', '3');
  const [, trace = ''] = / --replay (\S+)/.exec(run('endless.ts').stdout) ?? [];
  writeFileSync(trace, readFileSync(trace, 'utf8').replace('"case":', '"other":'));
  vi.stubEnv('MOST', '1000');
  const { stdout } = run('endless.ts', '--replay', trace);
  vi.unstubAllEnvs();
  expect(stdout).toMatch(/its search runs again\npassed: .*no proof, not even for the run of/);
});

describe('the replay of an exploration', () => {
  let trace = '';
  beforeAll(() => {
    [, trace = ''] = / --replay (\S+)/.exec(run('late-copy.ts').stdout) ?? [];
  });

  function replayed(code: string, states: number) {
    vi.stubEnv('CODE', code);
    vi.stubEnv('STATES', String(states));
    const ended = run('late-copy.ts', '--replay', trace);
    vi.unstubAllEnvs();
    return ended;
  }

  // A search of one state finds nothing.
  test('takes the recorded steps, also if a message has got another field', () => {
    const { stdout, status } = replayed('longer', 1);
    expect(stdout).toContain('a message counts once');
    expect(stdout).not.toContain('runs again');
    expect(status).toBe(1);
  });

  test('says that mended code passes the steps, and searches again', () => {
    const { stdout, status } = replayed('mended', 100);
    expect(stdout).toMatch(/^The 2 steps of .* no longer fail.*\npassed: .*\(all runs, /);
    expect(status).toBe(0);
  });

  test('names a step that the code can no longer take, and finds the mistake by a search', () => {
    const { stdout, status } = replayed('renamed', 100);
    expect(stdout).toMatch(/^A step of .* can no longer happen: r1 gets add from s1/);
    expect(stdout).toMatch(/a message counts once[^]*netsplit view /);
    expect(status).toBe(1);
  });
});

test('a program fails if a seed fails only once', () => {
  const { stdout, status } = run('once.ts', '--repeat', '2', '--runs', '1', '--jobs', '2');
  expect(stdout).toContain('failed once, then passed');
  expect(status).toBe(1);
});

test('each of two calls in a program searches the seeds of its own tests', () => {
  const options = ['--runs', '1', '--jobs', '1'];
  expect(run('twice.mjs', ...options).status).toBe(0);
  const { stdout, status } = run('twice.mjs', ...options, '--repeat', '100');
  expect(stdout).toMatch(/^passed: below 10 [^]*it was 9/);
  expect(status).toBe(1);
});

test('each of two calls keeps its own trace, and only that call replays it', () => {
  const [first = '', second] = run('two-calls.mjs').stdout.match(/(?<= --replay )\S+/g) ?? [];
  expect(first).not.toBe(second);
  const { stdout } = run('two-calls.mjs', '--replay', first);
  expect(stdout).toMatch(/the first is wrong[^]*skipped: "first"/);
  expect(stdout).not.toContain('second');
});

test('a failing program fails the test of a test runner that calls it', async () => {
  vi.spyOn(process.stderr, 'write').mockReturnValueOnce(true);
  const running = runTestProgram({ tests: [], subject: subjectOf({}) });
  await expect(running).rejects.toThrow('In a test runner, use runTests()');
});

test('a program prints each warning once, also if only a thread meets it', () => {
  const { stderr } = run('warns.mjs', '--repeat', '6', '--jobs', '2');
  expect(stderr.match(/always|seldom/g)?.toSorted()).toEqual(['always', 'seldom']);
});
