import { loadCovered, runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** The solution, whose server runs `code` before it answers. The word is always 'hello'. */
function labWith(code: string, members = ''): LoneLab {
  const lab = new LoneLab();
  const edited = lab
    .read('solution/index.ts')
    .replace('this.send(from, word);', (answer) => `${code}\n${answer}`)
    .replace('extends Node<string> {', (head) => `${head} ${members}`);
  lab.write('solution/index.ts', edited);
  return lab;
}

const COVER = ['test', '--solution', '--coverage'];

async function gapsOf(lab: LoneLab) {
  const { coverage } = await asked(lab, ...COVER);
  expect(coverage).toMatchObject({ differingTests: [], unreadFiles: [] });
  const { limits, neverRun } = coverage as Record<'limits' | 'neverRun', { text: string }[]>;
  return { limits: limits.map(({ text }) => text), neverRun: neverRun.map(({ text }) => text) };
}

test('--coverage shows a limit with the highest value, and leaves the verdict alone', async () => {
  const { stdout, exitCode } = await typed(labWith('if (word.length > 80) return;'), ...COVER);
  expect(stdout).toContain(
    'solution/index.ts:24  word.length > 80  // word.length was at most 5, and the limit is 80',
  );
  expect(exitCode).toBe(0);
});

test('--coverage says how far the code after an early return reaches', async () => {
  const code = 'if (word) return this.send(from, word);\nif (from) {\nthis.now();\n}';
  expect((await typed(labWith(code), ...COVER)).stdout).toMatch(
    /:25 .* nothing from here to line 28/,
  );
});

test('--coverage does not count a hoisted function among the lines that never ran', async () => {
  const code =
    'if (word) return this.send(from, same(word));\nthis.now();\nthis.now();\nfunction same(x) { return x; }';
  expect((await typed(labWith(code), ...COVER)).stdout).toMatch(
    /:25 .* nothing from here to line 26/,
  );
});

test('--coverage tells a reached limit from an unreached one, to the number', async () => {
  const unreached = [
    'n > 5',
    'n <= 5',
    'n >= 6',
    'n < 6',
    '5 < n',
    '6 <= n',
    'n === 6',
    'n % 6',
    'word.substring(0, 9)',
    '[...word].splice(9)',
    '[n][Math.floor(this.now() / 50)] < 9',
    'n & 7',
    'n > most',
    'Math.min(5, n)',
    'word.slice(0, 5)',
    '[...word].slice(-5)',
  ];
  const others = [
    'n > 4',
    'n >= 5',
    'n < 5',
    '5 <= n',
    'n === 5',
    'n % 5',
    '-n % 3',
    'n & 8',
    'n < 9 + this.now()',
    'n - 5 > 1',
    'Math.min(n, 4)',
    'word.slice(0, 4)',
    'word.slice(9)',
    'n < Infinity',
    'word > from',
  ];
  const code = `const n = word.length, most = 9; void [${[...unreached, ...others].join()}];`;
  expect((await gapsOf(labWith(code))).limits).toEqual(unreached);
});

test('--coverage lists only the beginning of code that never ran', async () => {
  const lab = labWith(
    `if (word === '') { if (from) return; }
    if (word) void 0; else return;
    switch (word) { case 'bye': this.rest(); break; default: }
    void (word ? 1 : 2);
    try { void 0; } catch { word = 'caught'; }`,
    'rest() { return 1; }',
  );
  expect((await gapsOf(lab)).neverRun).toEqual([
    'rest() { return 1; }',
    "if (word === '') { if (from) return; }",
    'else return;',
    'this.rest();',
    '… : 2',
    "word = 'caught';",
  ]);
});

test('the probes of --coverage do not change what code does', async () => {
  const lab = labWith(
    `let none: { list?: string } & string | undefined, turns = 0
    none?.list.slice(0, 3)
    none?.list!.slice(0, 3)
    none?.slice(0, 3)
    outer: for (const a of [1, 2]) for (const b of [a]) if (turns++ < b) continue outer
    do turns++; while (turns < 3)
    type Pair = [number, number]
    const pair = (): { of: Pair } => ({ of: [1, 2] })
    function* count() { yield Math.min(...pair().of) }
    if (turns + [...count()][0]! !== 4) return`,
    'constructor() { super() }',
  );
  expect((await gapsOf(lab)).neverRun).toHaveLength(1);
});

test('--coverage counts only the chosen tests', async () => {
  const lab = labWith("if (this.now() > 50) word += '';");
  expect((await typed(lab, ...COVER, '-t', 'A1')).stdout).toContain('never ran');
  expect((await typed(lab, ...COVER)).stdout).toContain('ran every statement');
});

test('--coverage says why it measures neither failing code nor a program', async () => {
  const lab = labWith('return;');
  expect((await typed(lab, ...COVER)).stdout).toContain('--coverage needs tests that all pass');
  const { trouble } = await typed(lab, 'test', '--coverage', '--bin', 'node x.js');
  expect(trouble?.message).toContain('only code in TypeScript');
});

test('--coverage lists a comparison that always had one result, and lists a limit only once', async () => {
  const lab = labWith('void [this.left++ > 0, word.length > 80, this.now() < 50];', 'left = 1;');
  expect(await asked(lab, ...COVER)).toMatchObject({
    coverage: { oneSided: [{ text: 'this.left++ > 0', result: true }] },
  });
});

test('the observations of two threads add up', async () => {
  const lab = labWith("if (this.now() > 50) word += ''; else from += '';");
  const { tests } = await import(`${lab.dir}/tests/index.ts`);
  const code = { labDir: lab.dir, source: 'solution' } as const;
  const [one, other] = [await loadCovered(code), await loadCovered(code)];
  await runTests({ tests: [tests[0]], subject: one.subject });
  await runTests({ tests: [tests[1]], subject: other.subject });
  for (const { seen } of [one, other]) expect(one.gapsAfter([seen]).neverRun).toHaveLength(1);
  expect(one.gapsAfter([one.seen, other.seen]).neverRun).toEqual([]);
});

test('a solved lab suggests --coverage, unless the command has that option', async () => {
  const lab = new LoneLab();
  lab.solve();
  expect((await typed(lab, 'test')).stdout).toContain('--coverage');
  expect((await typed(lab, 'test', '--coverage')).stdout).not.toContain('--coverage');
});

test('--coverage finds a limit in an assignment', async () => {
  const lab = labWith(
    'let n = word.length; n %= 64; n &= 7; this.all[n++] &= 255; n %= 4;',
    'all = { 5: 9 };',
  );
  expect((await gapsOf(lab)).limits).toEqual(['n %= 64', 'n &= 7']);
});

test('--coverage names a file that it cannot measure, and does not call it covered', async () => {
  const { stdout } = await typed(labWith('type Twice = 1; type Twice = 2;'), ...COVER);
  expect(stdout).toContain('Not measured, because of rare syntax: solution/index.ts');
  expect(stdout).not.toContain('ran every statement');
});

test('--coverage names the tests that its probes have changed', async () => {
  const lab = labWith("this.output('size', String(this.onMessage).length);");
  expect((await typed(lab, ...COVER)).stdout).toMatch(/may be inexact: A1.* ran differently/);
});

test('--coverage names each function that never ran, and none that ran at loading', async () => {
  const members = [
    'größe() {}',
    'rest () {}',
    'first<T>(all: T[]) {}',
    'twice = (n: number) => n * 2',
  ];
  const lab = labWith(`class Helper { ${members.join('\r\n')} }`);
  const atLoading =
    'function most() { return 3; }\nexport const MOST: number = most();\nconst idle = () => 1;';
  lab.write('solution/index.ts', lab.read('solution/index.ts') + atLoading);
  expect((await gapsOf(lab)).neverRun).toEqual([...members, 'idle = () => 1']);
});

test('--coverage reads a deadline as a limit on a distance', async () => {
  const unreached = ['n > m + 3', 'm + 4 <= n', 'm < n - 3', 'Math.min(n, m + 3)', 'n > m + MOST'];
  const others = ['n > m + 2', 'n >= m + 3', 'm <= n - 3', 'n + 7 > m + 1', 'word > from + 9'];
  const names = 'const m = 2 + Math.round(this.now()), n = m + 3, MOST = 9;';
  const lab = labWith(`${names} void [${[...unreached, ...others].join()}];`);
  expect((await gapsOf(lab)).limits).toEqual(unreached);
  expect((await typed(lab, ...COVER)).stdout).toContain('n - m was at most 3, and the limit is 9');
});
