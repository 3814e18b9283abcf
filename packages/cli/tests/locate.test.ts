import { expect, onTestFinished, test, vi } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** A lab whose server has this body of `onMessage`, at line 24. The word is always 'hello'. */
function labWith(body: string, members = '', folder = 'solution'): LoneLab {
  const lab = new LoneLab();
  const edited = lab
    .read('solution/index.ts')
    .replace('this.send(from, word);', body)
    // No other handler has `_from`, so the client cannot answer without the server.
    .replace('this.asked, word', 'this.asked, _from')
    .replace('extends Node<string> {', `$& ${members}`);
  lab.write(`${folder}/index.ts`, edited);
  return lab;
}

const LOCATE = ['test', '--solution', '--locate'];
/** Only the right value lets the word come back: the receiver's name is made of it. */
const sendIf = (one: string): string => `this.send(\`c\${${one}}\`, word);`;

test.each([
  [sendIf('this.n ?? 9 - 6'), 'n = 7;', 'with `(this.n ?? 9) - 6` instead of `this.n ?? 9 - 6`'],
  [
    sendIf('Number(this.index)'),
    'index = Number();',
    'with `this.index + 1` instead of `this.index`',
  ],
  [
    'this.note(from); this.send(this.lastFrom, word);',
    "lastFrom = 'c9';",
    'with `from` instead of `this.lastFrom`',
  ],
  [
    'this.send(this.n ? from : word, word);',
    'n = 0;',
    'with `from` instead of `this.n ? from : word`',
  ],
  [
    "if (from === 's1' || word !== undefined) return; this.send(from, word);",
    '',
    "with `from === 's1'` instead of `from === 's1' || word !== undefined`",
  ],
  [sendIf('Number(word.length > 5)'), '', 'with `word.length >= 5` instead of `word.length > 5`'],
  [`this.n = 1000; ${sendIf('this.n')}`, 'n = 1;', 'without `this.n = 1000`'],
  [
    `${sendIf('this.n')} this.n = from.slice(-1);`,
    "n = '';",
    'if this statement and the next one change places',
  ],
  [
    'this.note(word);',
    'other(from: string, word: string) { this.send(from, word); }',
    'with `this.send(from, word)` after this statement',
  ],
])('--locate finds the mistake in %s', async (body, members, change) => {
  const { located } = await asked(labWith(body, members), ...LOCATE);
  expect(located).toMatchObject({
    test: 'A1',
    found: { place: expect.stringMatching(/^solution\/index\.ts:24:/), change },
  });
});

test('a failure offers --locate, which shows the line and changes neither file nor verdict', async () => {
  const lab = labWith('if (word.length < 5) this.send(from, word);', '', 'src');
  const before = lab.read('src/index.ts');
  const failing = ['test', '.', 'A1', '--seed', '7'];
  expect((await typed(lab, ...failing)).stdout).toMatch(/Find the line: .* A1 --seed 7 --locate/);
  const { stdout, exitCode } = await typed(lab, ...failing, '--locate');
  expect(stdout).toMatch(/Look at src\/index\.ts:24:\d+\n[^]*24 .*word\.length < 5/);
  expect(stdout).not.toContain('Find the line');
  expect([exitCode, lab.read('src/index.ts')]).toEqual([1, before]);
});

test('--locate names no edit that breaks an earlier example', async () => {
  // A1 asks before 50 ms, and B1 after.
  const lab = labWith(sendIf('Number(this.now() < 50)'));
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace('withinMs: 500', 'withinMs: 40'));
  expect(await asked(lab, ...LOCATE)).toMatchObject({
    located: { test: 'B1', found: { change: expect.stringContaining('`this.now() !== 50`') } },
  });
});

test('--locate outlasts edits that never end, and says if it finds nothing', async () => {
  const { stdout } = await typed(labWith('let n = 9; while (n) n--;'), ...LOCATE);
  expect(stdout).toMatch(/No line was found with \d+ edits/);
});

test('an exam turns --locate off', async () => {
  vi.stubEnv('NETSPLIT_DIAGNOSIS', 'off');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await typed(labWith(''), ...LOCATE)).trouble?.message).toContain('turned off');
});

test('--locate names no edit that leaves another test of the part failing', async () => {
  // Both tests reach the first mistake, and only B1 is late enough for the second.
  const lab = labWith('if (word.length < 5) this.send(this.now() < 50 ? from : word, word);');
  expect(await asked(lab, ...LOCATE)).toHaveProperty('located.found');
  const joined = new LoneLab();
  joined.write('solution/index.ts', lab.read('solution/index.ts'));
  joined.write('tests/index.ts', lab.read('tests/index.ts').replace("part: 'B'", "part: 'A'"));
  const manifest = JSON.parse(lab.read('lab.json'));
  manifest.parts.pop();
  manifest.tests[1].part = 'A';
  joined.write('lab.json', JSON.stringify(manifest));
  const { located } = await asked(joined, ...LOCATE);
  expect(located).toEqual({ test: 'A1', edits: expect.any(Number), tried: expect.any(Number) });
});
