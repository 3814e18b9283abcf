// Any test and any saved session can run alone, be left out, or run with many seeds.
import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

interface Results {
  readonly tests: readonly {
    readonly id: string;
    readonly status: string;
    readonly seeds?: number;
    readonly failedSeed?: number;
  }[];
  readonly sessions: readonly { readonly title: string; readonly status: string }[];
}

const results = async (lab: LoneLab, ...args: readonly string[]): Promise<Results> =>
  (await asked(lab, 'test', ...args)) as unknown as Results;

function labWithSessions(): LoneLab {
  const lab = new LoneLab();
  lab.solve();
  for (const title of ['first', 'second']) {
    const session = {
      netsplitSession: 1,
      title,
      lab: 'echo',
      codeHash: 'of another day',
      seed: '1',
      nodes: [
        { id: 'c1', role: 'client' },
        { id: 's1', role: 'server' },
      ],
      faults: [],
      choices: [{ do: 'run', forMs: 0 }],
      events: 2,
      fingerprint: '0123456789abcdef',
    };
    lab.write(`sessions/${title}.json`, JSON.stringify(session));
  }
  return lab;
}

test.each(['. b A1', 'b A1'])('netsplit test %s runs several parts and tests', async (words) => {
  const { tests } = await results(new LoneLab(), ...words.split(' '));
  expect(tests.map(({ id }) => id)).toEqual(['A1', 'B1']);
});

describe('netsplit test --skip', () => {
  test('leaves out tests, parts and sessions', async () => {
    const lab = labWithSessions();
    const { tests, sessions } = await results(lab, '--skip', 'b,first');
    expect(tests.map(({ id }) => id)).toEqual(['A1']);
    expect(sessions.map(({ title }) => title)).toEqual(['second']);
  });

  test('names the nearest test where there is none of that name', async () => {
    const { trouble } = await typed(new LoneLab(), 'test', '--skip', 'A2');
    expect(trouble?.message).toContain('Did you mean A1?');
    expect((await typed(new LoneLab(), 'test', '--skip', 'A,B')).exitCode).toBe(2);
  });
});

describe('netsplit test --session', () => {
  test('runs saved sessions alone: all, or the one that is named', async () => {
    const lab = labWithSessions();
    const all = await results(lab, '--session');
    expect([all.tests.length, all.sessions.length]).toEqual([0, 2]);
    const one = await results(lab, '--session', 'second');
    expect(one.sessions).toMatchObject([{ title: 'second', status: 'passed' }]);
  });
});

describe('netsplit test --repeat', () => {
  test('runs a scripted test with so many seeds', async () => {
    const lab = labWithSessions();
    const { tests } = await results(lab, 'A1', '--repeat', '30');
    expect(tests).toMatchObject([{ id: 'A1', status: 'passed', seeds: 30, runs: 30 }]);
  });

  test('refuses seeds that --seed could not repeat', async () => {
    const options = ['--seed', '4294967295', '--repeat', '2'];
    const { trouble, exitCode } = await typed(new LoneLab(), 'test', 'A1', ...options);
    expect(trouble?.message).toContain('the highest seed is 4294967295');
    expect(exitCode).toBe(2);
  });

  test('stops at the first seed that fails, and names it', async () => {
    const lab = labWithSessions();
    const code = lab.read('src/index.ts');
    // Fails where the word takes longer than usual.
    lab.write('src/index.ts', code.replace('this.send(from, word);', 'if (this.now() < 9) $&'));
    const { tests } = await results(lab, 'A1', '--repeat', '100');
    const [{ status, seeds = 0, failedSeed } = { status: '' }] = tests;
    expect(status).toBe('failed');
    expect(failedSeed).toBe(seeds);
    expect(seeds).toBeGreaterThan(1);
    const { stdout } = await typed(lab, 'test', 'A1', '--repeat', '100');
    expect(stdout).toContain(`failed with seed ${failedSeed}`);
    const again = await typed(lab, 'test', 'A1', '--seed', String(failedSeed), '--repeat', '2');
    expect(again.stdout).not.toContain('1 seeds');
    expect((await typed(lab, 'test', 'A1', '--seed', String(failedSeed))).exitCode).toBe(1);
  });
});

test.each([
  [
    ['-t', 'A1', '-t', 'B1'],
    ['A1', 'B1'],
  ],
  [
    ['.', 'B', '--test', 'A1'],
    ['A1', 'B1'],
  ],
  [['.', 'A', '--test', 'A1'], ['A1']],
])('the choices %j add up', async (words, ids) => {
  const { tests } = await results(new LoneLab(), ...words, '--solution');
  expect(tests.map(({ id }) => id)).toEqual(ids);
});

test('a repeated --skip adds up', async () => {
  const { trouble } = await typed(new LoneLab(), 'test', '--skip', 'A1', '--skip', 'B1');
  expect(trouble?.message).toBe('--skip leaves no test to run.');
});

test('step --seed runs a scenario with that seed, also after a failure', async () => {
  const lab = new LoneLab();
  await typed(lab, 'test', 'A1');
  expect((await typed(lab, 'step', '.', '--seed', '7')).stdout).toContain('seed 7');
});
