import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const ECHO = 'this.send(from, word)';

/** Records the lone lab's scenario, in which the server runs this code at #4. */
async function recorded(server: string): Promise<{ lab: LoneLab; trace: string }> {
  const lab = new LoneLab();
  lab.write('src/index.ts', lab.read('solution/index.ts').replace(`${ECHO};`, server));
  const trace = `${lab.dir}/run.trace`;
  await typed(lab, 'simulate', '.', '--trace', trace);
  return { lab, trace };
}

/** The statements of #4, each with its depth and values. */
async function linesOf(server: string): Promise<string[]> {
  const { lab, trace } = await recorded(server);
  const { same, events } = (await asked(lab, 'replay', trace, '--lines', '4')) as {
    same: boolean;
    events: { lines: { depth: number; text: string; values?: string }[] }[];
  };
  expect(same).toBe(true);
  return (events[0]?.lines ?? []).map(
    ({ depth, text, values }) => `${'>'.repeat(depth)}${text}${values ? ` // ${values}` : ''}`,
  );
}

test('a failure names a command that shows why a handler returned early', async () => {
  const lab = new LoneLab();
  const early = `if (word.length < 3 || from !== 'c2') return;\n${ECHO}`;
  lab.write('src/index.ts', lab.read('solution/index.ts').replace(ECHO, early));
  const [, file = '', events = ''] =
    /Your lines +npx netsplit replay "(.*?)".* --lines (.*)/.exec(
      (await typed(lab, 'test', 'A1')).stdout,
    ) ?? [];
  const { stdout, exitCode } = await typed(lab, 'replay', resolve(file), '--lines', events);
  expect(stdout).toMatch(/s1 got hello from c1\n +src\/index\.ts:\d+ +if \(word\.length < 3/);
  expect(stdout).toMatch(/\/\/ 5 < 3 \|\| 'c1' !== 'c2' → true\n.* return;\n\n/);
  expect(stdout).toMatch(/\nIt failed again: .*the word comes back/);
  expect(exitCode).toBe(0);
});

test('the command of a wrong answer shows the server that computed it', async () => {
  const lab = new LoneLab();
  lab.write(
    'src/index.ts',
    lab.read('solution/index.ts').replace(ECHO, "this.send(from, word + '!')"),
  );
  const waited = "what: 'the word comes back' });";
  const checked = `${waited} cluster.expect(asked.response === 'hello', 'another word came back');`;
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace(waited, checked));
  const { stdout } = await typed(lab, 'test', 'A1');
  const [, server] = /#(\d+) .*s1 got hello/.exec(stdout) ?? [];
  expect(/Your lines .* --lines (.*)/.exec(stdout)?.[1]?.split(',')).toContain(server);
});

test('each call keeps its own values, and operands that did not run are left out', async () => {
  expect(
    await linesOf(`const sum = (n: number): number => (n === 0 ? 0 : n + sum(n - 1));
      if (!(sum(1) > 0 && word !== '') || from === 'c1' || word === 'x') ${ECHO};`),
  ).toEqual([
    "if (!(sum(1) > 0 && word !== '') || from === 'c1' || word === 'x') // !(1 > 0 && 'hello' !== '') || 'c1' === 'c1' → true",
    '>sum = (n: number): number => (n === 0 ? 0 : n + sum(n - 1)) // condition 1 === 0 → 1',
    '>>sum = (n: number): number => (n === 0 ? 0 : n + sum(n - 1)) // condition 0 === 0 → 0',
    `${ECHO}; // 'c1', 'hello'`,
  ]);
});

test('unusual syntax runs as it does without --lines', async () => {
  const lines = await linesOf(`let count = 0, other
      function* all() { yield 1; yield 2 }
      const wrap = (value: unknown) => ({ value })
      class Base { constructor() {} }
      class Box extends Base { held = new Map([[1, 2]]); constructor() { super() } }
      outer: for (const one of all()) for (let at = 0; at < 2; at++) { if (at === 1) continue outer; else count += one }
      ;({ value: other } = wrap(new Box()))
      try { throw{ count } } catch { count++ }
      const not = function (value: boolean) { return!value }
      switch (count) { case 4: if (not(false) as boolean) ${ECHO} }`);
  expect(lines).toContain('count += one // 3');
  expect(lines).toContain(
    '({ value: other } = wrap(new Box())) // wrap called with { held: Map { 1 => 2 } } → { value: { held: Map {…} } }',
  );
  expect(lines).toContain('>return!value // !false → true');
  expect(lines.at(-1)).toBe(`${ECHO} // 'c1', 'hello'`);
});

test('loops show their variables, callbacks their conditions, and calls their arguments', async () => {
  expect(
    await linesOf(`const sizes = new Map([['a', 1]]);
      for (const [key, size] of sizes.entries()) word = key.repeat(size + 1);
      const most = Math.max(...[3].filter((n) => n < (sizes.get('a') ?? 0)), sizes.get('b')!);
      Object.is(this.disk, most);`),
  ).toEqual([
    "const sizes = new Map([['a', 1]]); // Map { 'a' => 1 }",
    'for (const [key, size] of sizes.entries()) // an iterator',
    "for (const [key, size] of sizes.entries()) // key = 'a', size = 1",
    "word = key.repeat(size + 1); // called with 2 → 'aa'",
    expect.stringMatching(/^const most .* called with \.\.\.\[\], undefined → NaN$/),
    ">(n) => n < (sizes.get('a') ?? 0) // 3 < 1 → false",
    expect.stringMatching(/\/\/ .*this\.disk, NaN/),
  ]);
});

test('a do loop shows its condition', async () => {
  expect(await linesOf('let n = 0; do { n += 1; } while (n < 1);')).toContain(
    'n < 1 // 1 < 1 → false',
  );
});

test('a handler that throws ends with its error', async () => {
  const { lab, trace } = await recorded('word = word.slice(9)[0]!.trim();');
  const { stdout } = await typed(lab, 'replay', trace, '--lines');
  expect(stdout).toMatch(/word = word\.slice.*\n {2}Then it failed: .*reading 'trim'/);
});

test('a long loop is shown by its beginning and its end', async () => {
  const { lab, trace } = await recorded(`for (let at = 0; at < 500; at++) {}\n${ECHO};`);
  const { stdout } = await typed(lab, 'replay', trace, '--lines', '1,4');
  expect(stdout).toContain('No statement of your files ran in this event: the handler is empty');
  expect(stdout).toMatch(/… 303 more statements[^]*500 < 500 → false/);
});

test('a branch that runs once in the middle of a long loop is shown with its condition', async () => {
  const loop = 'for (let at = 0; at < 500; at++) {\nif (at === 250)\nword += "";\n}';
  const { lab, trace } = await recorded(`${loop}\n${ECHO};`);
  const { stdout } = await typed(lab, 'replay', trace, '--lines', '4');
  expect(stdout).toMatch(
    /more statements.*\n.*250 === 250 → true\n.*word \+= "".*\n.*more statements/,
  );
});

test('changed code is followed up to the first event that differs', async () => {
  const { lab, trace } = await recorded(`${ECHO};`);
  lab.write('src/index.ts', lab.read('src/index.ts').replace(ECHO, "this.send(from, word + '!')"));
  const { stdout, exitCode } = await typed(lab, 'replay', trace, '--lines', '4-5');
  expect(stdout).toContain("// 'c1', 'hello!'");
  expect(stdout).not.toContain('#5');
  expect(stdout).toContain('goes another way from event #4 on. Run the test again');
  expect(exitCode).toBe(1);
});

test.each([
  ['9', 'There is no event #9: this run has #1 to #5.'],
  ['5-4', 'Give the numbers of events'],
  ['last', 'Give the numbers of events'],
])('--lines %s is refused', async (events, message) => {
  const { lab, trace } = await recorded(`${ECHO};`);
  expect((await typed(lab, 'replay', trace, '--lines', events)).trouble?.message).toContain(
    message,
  );
});

test('the statements of a handler that crashes end with the effects that happened', async () => {
  const { lab, trace } = await recorded(
    `console.log(1); this.disk.write('a', 1); ${ECHO}; this.disk.sync();`,
  );
  lab.write('faults.json', '[{ "kind": "crash", "atMs": 0, "node": "s1", "afterEffects": 2 }]');
  await typed(lab, 'simulate', '.', '--faults', `${lab.dir}/faults.json`, '--trace', trace);
  const { stdout } = await typed(lab, 'replay', trace, '--lines', '5');
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /sync\(\).*only these effects happened: write, send\./,
  );
});

test('a failure that names a crash offers the lines of the restart', async () => {
  const lab = new LoneLab();
  const scene = `await cluster.runFor(1);
    cluster.crash('s1');
    cluster.restart('s1');
    cluster.request('c1', 'hello', { atMs: 5 });
    await cluster.runFor(100);
    cluster.expect(false, 's1 crashed (#3), and forgot a word', cluster.delivered(() => true)[0]);`;
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace('const asked', `${scene} $&`));
  lab.write('src/index.ts', lab.read('solution/index.ts'));
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toMatch(/#3 .*s1 crashed[^]*#(\d+) .*s1 restarted[^]*--lines \1,/);
});

test('dates, errors, texts and comments are shown as they are', async () => {
  const code = `const box = { at: new Date(3), 'a, b': 1 };
    const error = new RangeError('too far');
    if (word !== 'a  //é' && // not that one
      from) /* then */ { [from]?.push(word); }
    switch (word) {}
    word.length > 9 && this.send(from, word);
    const named = (() => 1) as () => number;
    this.send(from, named.name);`;
  expect(await linesOf(code.replaceAll('\n', '\r\n'))).toEqual([
    expect.stringContaining("// { at: Date(3), 'a, b': 1 }"),
    expect.stringContaining("// an error: 'too far'"),
    "if (word !== 'a  //é' && from) // 'hello' !== 'a  //é' && 'c1' → 'c1'",
    "[from]?.push(word); // 'hello'",
    "switch (word) {} // 'hello'",
    'word.length > 9 && this.send(from, word); // condition 5 > 9',
    "this.send(from, named.name); // 'c1', 'named'",
  ]);
});

test('a one-line function in a field or in a table has its line', async () => {
  const lines = await linesOf(`class Helper { twice = (n: number) => n * 2 }
    const table = { hello: () => new Helper().twice(4) };
    table.hello();`);
  expect(lines.slice(-2)).toEqual([
    '>hello: () => new Helper().twice(4) // 8',
    '>>twice = (n: number) => n * 2 // 4 * 2 → 8',
  ]);
});

test('a file that cannot be followed is named, and its handler is not called empty', async () => {
  const { lab, trace } = await recorded(`type Twice = 1; type Twice = 2; ${ECHO};`);
  const { stdout } = await typed(lab, 'replay', trace, '--lines', '4');
  expect(stdout).toContain('Not followed, because of rare syntax: src/index.ts');
  expect(stdout).not.toContain('No statement');
});

test('two functions of one name in a handler run as they do without --lines', async () => {
  const lines = await linesOf('function f() { return 1 } function f() { return 2 } f();');
  expect(lines).toEqual(['f();', '>return 2']);
});

test('a call shows all its arguments, and an expression that throws shows no result', async () => {
  expect(await linesOf("let n = Math.max(9, word.length); n = 1 + JSON.parse('{');")).toEqual([
    expect.stringContaining('// called with 9, 5 → 9'),
    expect.stringContaining('// 1 + … → no result'),
  ]);
});

test('a recursion that is too deep only for --lines is not blamed on the code', async () => {
  const { lab, trace } = await recorded(
    `const f = (n: number): number => n && 1 + f(n - 1); f(7000); ${ECHO};`,
  );
  const { stdout, exitCode } = await typed(lab, 'replay', trace, '--lines', '4-5');
  expect(stdout).toContain('--lines cannot follow your code any further');
  expect(stdout).not.toMatch(/Then it failed|another way|No statement/);
  expect(exitCode).toBe(0);
});
