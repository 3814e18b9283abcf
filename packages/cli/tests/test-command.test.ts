import { utimesSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** The lone lab with B1 made a property, which counts the runs it was given. */
function labWithProperty(): LoneLab {
  const lab = new LoneLab();
  lab.write(
    'tests/index.ts',
    `import { clusterProperty, labTest, partitions, requests, scene } from '@netsplit/harness';
import fc from 'fast-check';

const reading = { work: 'waldo-1994', section: '4.3' };

export const tests = [
  labTest({
    id: 'A1', part: 'A', title: 'a word comes back', reading,
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
      const asked = cluster.request('c1', 'hello');
      await cluster.runUntil(() => asked.answered, { withinMs: 500, what: 'the word comes back' });
    },
  }),
  clusterProperty({
    id: 'B1', part: 'B', title: 'every word comes back in the end', reading,
    violates: 'a word comes back',
    scene: scene({
      nodes: { client: 1, server: 1 },
      workload: requests({ to: 'client', request: fc.constant('hello') }),
      faults: [partitions()],
      operations: [1, 1],
    }),
    liveness: {
      goal: (cluster) => cluster.operations.every(({ answered }) => answered),
      withinMs: 2000, what: 'every word comes back',
    },
    needs: [],
  }),
];
`,
  );
  return lab;
}

describe('netsplit test', () => {
  test('makes src from the starter once, and never writes over it', async () => {
    const lab = new LoneLab();
    expect((await typed(lab, 'test', 'A')).stdout).toContain(
      'Made src from the starter: this is yours to write in.',
    );
    lab.solve();
    const { exitCode, stdout } = await typed(lab, 'test', 'A');
    expect(stdout).not.toContain('Made src');
    expect(lab.read('src/index.ts')).toBe(lab.read('solution/index.ts'));
    expect(exitCode).toBe(0);
  });

  test.each([
    [['B'], ['B1']],
    [['b'], ['B1']],
    [['echo', 'A'], ['A1']],
    [['B1'], ['B1']],
    [['echo', '--test', 'A1'], ['A1']],
    [['.'], ['A1', 'B1']],
    [['A1,B1'], ['A1', 'B1']],
    [
      ['.', 'A,', 'B1'],
      ['A1', 'B1'],
    ],
    [[], ['A1', 'B1']],
  ])('%j runs %j and no other', async (words, ids) => {
    const { tests } = await asked(new LoneLab(), 'test', '--solution', ...words);
    expect((tests as { id: string }[]).map(({ id }) => id)).toEqual(ids);
  });

  test('shows the first failure in full and the others in a line, unless all are asked for', async () => {
    const lab = new LoneLab();
    const first = (await typed(lab, 'test')).stdout;
    expect(first).toContain('A1 failed: a word comes back');
    expect(first).toMatch(/✗ B1 {2}a word that was lost comes back/);
    expect(first).not.toContain('B1 failed');
    expect(first).toContain('0 of 2 tests pass.');
    expect((await typed(lab, 'test', '--all')).stdout).toContain('B1 failed: a word that was lost');
  });

  test('shows the first of several failures that are as short', async () => {
    const lab = new LoneLab();
    // B1 fails one event earlier.
    lab.write(
      'tests/index.ts',
      lab
        .read('tests/index.ts')
        .replace(
          /id: 'A1'([^]*?)const asked/,
          "id: 'A1'$1cluster.request('s1', 'x');\n      const asked",
        ),
    );
    expect((await typed(lab, 'test')).stdout).toContain('A1 failed');
  });

  test('shows a failure at once, with its reason, while an earlier property still runs', async () => {
    const lab = labWithProperty();
    const tests = lab.read('tests/index.ts');
    // The property is A1 now, and the example B1.
    const swapped = tests
      .replace("id: 'A1', part: 'A'", "id: 'X1', part: 'X'")
      .replace("id: 'B1', part: 'B'", "id: 'A1', part: 'A'")
      .replace("id: 'X1', part: 'X'", "id: 'B1', part: 'B'");
    lab.write('tests/index.ts', swapped);
    const { stdout } = await typed(lab, 'test', '.', '--runs', '5');
    const [early = '', reason = ''] = stdout.slice(stdout.indexOf('B1 has')).split('\n');
    expect(early).toMatch(/B1 has failed before earlier tests have ended: a word comes back/);
    expect(reason).toContain('this did not happen within 500 ms: the word comes back');
    expect(stdout).toMatch(/✗ A1 .*\n\nB .*\n {2}✗ B1 /);
    expect(stdout.match(/✗ B1 /g)).toHaveLength(1);
  });

  /** The lone lab with a long A1, and a short A2 that fails for the same reason. */
  function labWithLongExample(edit = (a2: string): string => a2): LoneLab {
    const lab = new LoneLab();
    const manifest = JSON.parse(lab.read('lab.json')) as { tests: object[] };
    manifest.tests.push({ ...manifest.tests[0], id: 'A2' });
    lab.write('lab.json', JSON.stringify(manifest));
    const tests = lab.read('tests/index.ts');
    const [, a1 = ''] = /(labTest\(\{\n {4}id: 'A1'[^]*?\n {2}\}\),\n)/.exec(tests) ?? [];
    const slow = a1.replace(
      'const asked',
      "for (let atMs = 0; atMs < 99; atMs++) cluster.inject({ kind: 'heal', atMs });\n      await cluster.runFor(99);\n      const asked",
    );
    lab.write('tests/index.ts', tests.replace(a1, slow + edit(a1.replace("'A1'", "'A2'"))));
    return lab;
  }

  test('shows a later failure that has the same advice and a much shorter story', async () => {
    const { stdout } = await typed(labWithLongExample(), 'test');
    expect(stdout).toContain('A2 failed: a word comes back');
    expect(stdout).not.toContain('A1 failed');
    expect(stdout).not.toContain('netsplit hint echo A1');
  });

  test('does not give the advice of a special case while the ordinary case fails', async () => {
    const lab = labWithLongExample((a2) =>
      a2.replace(/guide: .*/, "guide: 'A word may be empty.',"),
    );
    const { stdout } = await typed(lab, 'test');
    expect(stdout).toContain('A1 failed: a word comes back');
    expect(stdout).not.toContain('A word may be empty');
  });

  test('draws as many cases as --runs says, and others with another --seed', async () => {
    const lab = labWithProperty();
    const args = ['test', 'B', '--solution'];
    expect((await typed(lab, ...args, '--runs', '7')).stdout).toMatch(/✓ B1 .* 7 runs, /);
    expect(await asked(lab, ...args, '--runs', '3', '--seed', '11')).toMatchObject({
      seed: 11,
      passed: 1,
      tests: [{ id: 'B1', kind: 'property', runs: 3 }],
    });

    lab.write('src/index.ts', lab.read('solution/index.ts').replace('(word, 30)', '(word, 3e6)'));
    const failure = async (seed: string): Promise<{ text: string }> => {
      const { tests } = await asked(lab, 'test', 'B', '--runs', '20', '--seed', seed);
      return (tests as { failure: { text: string } }[])[0]?.failure ?? { text: 'no failure' };
    };
    const [one, same, other] = [await failure('1'), await failure('1'), await failure('2')];
    expect(one.text).toContain('B1 failed: every word comes back in the end');
    expect(same.text).toBe(one.text);
    expect(other.text).not.toBe(one.text);
  });

  test('draws the faults of a property by another set, and says of what with --verbose', async () => {
    const lab = labWithProperty();
    const args = ['test', 'B', '--solution', '--runs', '5'];
    expect((await typed(lab, ...args)).stdout).not.toContain('faults:');
    const { stdout } = await typed(lab, ...args, '--faults', 'harsh', '--verbose');
    expect(stdout).toContain('seed 1, faults harsh');
    expect(stdout).toMatch(/faults: harsh; of \d+ cases, so many had each: partition \d+/);
    expect(await asked(lab, ...args, '--faults', 'lite')).toMatchObject({
      faults: 'lite',
      tests: [{ drawn: { set: 'lite', kinds: { partition: expect.any(Number) } } }],
    });
    const wrong = await typed(lab, ...args, '--faults', 'cruel');
    expect(wrong.exitCode).toBe(2);
  });

  test('keeps the columns of the events that led there where a line is broken', async () => {
    const lab = new LoneLab();
    const long = Array.from({ length: 30 }, (_, word) => `word${word}`).join(' ');
    lab.write('tests/index.ts', lab.read('tests/index.ts').replaceAll("'hello'", `'${long}'`));
    lab.write('src/index.ts', lab.read('solution/index.ts').replace('this.asked = id;', ''));
    const { stdout } = await typed(lab, 'test', 'A');
    const [, led = ''] = /What led there\n([^]*?)\n\n/.exec(stdout) ?? [];
    const lines = led.split('\n');
    expect(lines.length).toBeGreaterThan(3);
    for (const line of lines) expect(line).toMatch(/^ {4}#\d+ {2,}[\d.]+ ms {2}\S|^ {12,}\S/);
  });

  test('keeps a long line of code above its caret', async () => {
    const lab = new LoneLab();
    const thrown = `throw new Error('${'not written '.repeat(12)}');`;
    lab.write('src/index.ts', lab.read('solution/index.ts').replace('this.asked = id;', thrown));
    const lines = (await typed(lab, 'test', 'A')).stdout.split('\n');
    const caret = lines.findIndex((line) => /\| +\^$/.test(line));
    expect(lines[caret - 1]?.slice((lines[caret]?.length ?? 0) - 1)).toMatch(/^new Error/);
  });

  test('ends a run that has more events than --max-events, says so, and replays it', async () => {
    const lab = new LoneLab();
    // Asks again at once, and again.
    lab.write('src/index.ts', lab.read('solution/index.ts').replace('(word, 30)', '(word, 0)'));
    const args = ['test', '.', 'B1', '--max-events', '300'];
    const { stdout, exitCode } = await typed(lab, ...args);
    expect(stdout).toContain('the cluster handled 300 events in 0 ms of virtual time');
    expect(stdout).toContain('c1 sets the timer hello at once when its timer hello fires');
    expect(exitCode).toBe(1);
    const { tests } = await asked(lab, ...args);
    const [{ failure }] = tests as [{ failure: { traceFile: string } }];
    expect(await asked(lab, 'replay', failure.traceFile)).toMatchObject({ same: true });
    const enough = ['test', '.', '--solution', '--max-events', '100'];
    expect(await asked(lab, ...enough)).toMatchObject({ passed: 2 });
  });

  test('tells type errors with their places, at most five, and says the tests pass', async () => {
    const lab = new LoneLab();
    const wrong = Array.from({ length: 7 }, (_, at) => `export const n${at}: number = 'x';`);
    lab.write('src/index.ts', `${lab.read('solution/index.ts')}${wrong.join('\n')}\n`);
    const { exitCode, stdout } = await typed(lab, 'test');
    expect(stdout).toContain('2 of 2 tests pass. Types do not fit yet: see above.');
    expect(stdout).toContain('Type errors: 7');
    expect(stdout.match(/src\/index\.ts:\d+:\d+/g)).toHaveLength(5);
    expect(stdout).toContain('… and 2 more');
    expect(exitCode).toBe(1);
  });

  test('lists the type errors of the file that was saved last first', async () => {
    const lab = new LoneLab();
    lab.write('src/earlier.ts', "export const n: number = 'x';\n");
    utimesSync(`${lab.dir}/src/earlier.ts`, 1, 1);
    lab.write('src/index.ts', `${lab.read('solution/index.ts')}export const m: number = 'x';\n`);
    expect((await typed(lab, 'test')).stdout).toMatch(/index\.ts:\d+[^]*earlier\.ts:1/);
  });

  test('does not check the types of the reference', async () => {
    expect(await asked(new LoneLab(), 'test', '--solution')).toMatchObject({
      types: { checked: false, problems: [] },
    });
  });

  test.each([
    ['a syntax error', 'export class {', /src\/index\.ts:1:\d+/],
    ['a missing export', 'export const nothing = 1;', /Client/],
  ])('refuses %s with exit code 3', async (_, source, says) => {
    const lab = new LoneLab();
    lab.write('src/index.ts', source);
    const { exitCode, trouble } = await typed(lab, 'test');
    expect(trouble).toMatchObject({ kind: 'code' });
    expect(trouble?.message).toMatch(says);
    expect(exitCode).toBe(3);
  });

  test('wants lab.json and tests/index.ts to name the same tests', async () => {
    const lab = new LoneLab();
    lab.write('tests/index.ts', lab.read('tests/index.ts').replaceAll("'B1'", "'B2'"));
    const { exitCode, trouble } = await typed(lab, 'test', '--solution');
    expect(trouble?.message).toBe('echo: lab.json does not list the test B2.');
    expect(exitCode).toBe(3);
  });
});

describe('a lab is called solved', () => {
  test('not after fewer or easier cases, which erase no failure either', async () => {
    const lab = labWithProperty();
    lab.solve();
    const { stdout } = await typed(lab, 'test', '--runs', '1');
    expect(stdout).not.toContain('is solved');
    expect((await typed(lab, 'submit', '.')).stdout).toContain('B1 passed only with fewer');
    await typed(lab, 'test', 'B1', '--max-events', '1');
    await typed(lab, 'test', 'B1', '--faults', 'lite');
    expect(await asked(lab, 'submit', '.')).toMatchObject({ passing: ['A1'] });
    await typed(lab, 'test', 'B1');
    expect((await typed(lab, 'test', '--runs', '1')).stdout).toContain('is solved');
  });

  test.each([
    [['--faults', 'harsh'], []],
    [['--runs', '101'], []],
    [[], ['--faults', 'harsh']],
  ])('not after a failure with %j and a success with %j', async (failing, passing) => {
    const lab = labWithProperty();
    lab.solve();
    await typed(lab, 'test', 'B1', '--max-events', '1', ...failing);
    const { stdout } = await typed(lab, 'test', ...passing);
    expect(stdout).not.toContain('is solved');
    expect(stdout).toContain(`${['B1 --seed 1', ...failing].join(' ')}\n`);
    expect((await typed(lab, 'test', ...failing)).stdout).toContain('is solved');
  });

  test('not after one case has passed with the options that failed', async () => {
    const lab = labWithProperty();
    lab.solve();
    await typed(lab, 'test', 'B1', '--faults', 'lite', '--max-events', '1');
    await typed(lab, 'test', 'B1', '--faults', 'lite', '--runs', '1');
    expect.soft((await typed(lab, 'test')).stdout).toContain('B1 --seed 1 --faults lite');
    expect((await typed(lab, 'test', 'B1', '--faults', 'lite')).stdout).toContain('is solved');
  });

  test('not while another seed or a saved session fails', async () => {
    const lab = new LoneLab();
    lab.solve();
    lab.write('sessions/damaged.json', '{}');
    expect.soft((await typed(lab, 'test')).stdout).not.toContain('is solved');
    lab.remove('sessions');
    const progress = JSON.parse(lab.read('.netsplit/progress.json'));
    progress.labs.echo.tests.A1.seeds[3] = { status: 'failed', runs: 1 };
    lab.write('.netsplit/progress.json', JSON.stringify(progress));
    expect.soft((await typed(lab, 'test')).stdout).not.toContain('is solved');
    expect((await typed(lab, 'submit', '.')).stdout).toContain('A1 fails on seed 3');
    expect(await asked(lab, 'hint', 'echo')).toMatchObject({ test: 'A1' });
  });

  test('also after a lowered limit on events has stopped code that passes', async () => {
    const lab = new LoneLab();
    lab.solve();
    await typed(lab, 'test');
    for (const seed of ['1', '3'])
      expect((await typed(lab, 'test', 'A1', '--seed', seed, '--max-events', '1')).exitCode).toBe(
        1,
      );
    expect((await typed(lab)).stdout).toContain('Every test of every lab passes');
    expect((await typed(lab, 'submit', '.')).stdout).not.toContain('fails');
  });

  test('not after its code has changed', async () => {
    const lab = new LoneLab();
    lab.solve();
    await typed(lab, 'test');
    lab.solve();
    expect((await typed(lab)).stdout).toContain('Every test of every lab passes');
    lab.write('src/index.ts', lab.read('starter/index.ts'));
    for (const words of [[], ['course'], ['course', '.']]) {
      const { stdout } = await typed(lab, ...words);
      expect(stdout).not.toContain('Every test of every lab passes');
      expect(stdout).toContain('Your code of Echo has changed');
    }
  });

  test('also after an update has removed a test', async () => {
    const lab = new LoneLab();
    await typed(lab, 'test', 'A1');
    const file = '.netsplit/progress.json';
    lab.write(file, lab.read(file).replace('"A1"', '"A9"'));
    lab.solve();
    expect((await typed(lab, 'test')).stdout).toContain('is solved');
  });
});

test('a saved session is not held to the rule of a part that the student has not reached', async () => {
  const lab = labWithProperty();
  lab.solve();
  const never = "invariants: [{ rule: 'of B', watch: (report) => () => report('not yet') }],";
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace('needs: [],', `$& ${never}`));
  const session = {
    netsplitSession: 1,
    seed: '1',
    nodes: [{ id: 's1', role: 'server' }],
    faults: [],
    choices: [{ do: 'run', forMs: 0 }],
    events: 1,
    fingerprint: '0123456789abcdef',
  };
  lab.write('sessions/start.json', JSON.stringify(session));
  await typed(lab, 'test', 'A');
  expect((await typed(lab, 'test', '--session')).stdout).toContain('✓ start');
  await typed(lab, 'test', 'B');
  expect((await typed(lab, 'test', '--session')).stdout).toContain('The rule: of B');
});
