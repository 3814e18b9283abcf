import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const COVER = ['test', '--solution', '--coverage'];

/** The solution, whose server runs `code` before it answers. In `code`, `n` is 500. */
function labWith(code: string, top = '', members = ''): LoneLab {
  const lab = new LoneLab();
  const edited = lab
    .read('solution/index.ts')
    .replace(
      'this.send(from, word);',
      (answer) => `const n = word.length * 100; ${code}\n${answer}`,
    )
    .replace('extends Node<string> {', (head) => `${head} ${members}`);
  lab.write('solution/index.ts', `${edited}\n${top}`);
  return lab;
}

async function loweredIn(lab: LoneLab): Promise<unknown> {
  const { coverage } = await asked(lab, ...COVER);
  return (coverage as { lowered: unknown }).lowered;
}

const FAILS = { failure: { test: 'A1' } };

test('--coverage lowers a limit, and shows the failure without a change of the verdict', async () => {
  const lab = labWith('if (n > 9_000) return;');
  const { stdout, exitCode } = await typed(lab, ...COVER);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /With 60 in place of 9_000 \(solution\/index.ts:24\), A1 fails with “.* the word comes back/,
  );
  expect(stdout).not.toContain('lower the limit for a while');
  expect(exitCode).toBe(0);
  expect(lab.has('.netsplit/failures')).toBe(false);
});

test('--coverage says that the tests pass beyond a harmless limit', async () => {
  const { stdout } = await typed(labWith('void (n > 9000);'), ...COVER);
  expect(stdout).toContain('A1, B1 still pass.');
  expect(stdout).not.toContain('undo the edit');
});

test('only the chosen tests that get past the lower limit run again', async () => {
  const lab = labWith('void ((this.now() < 50 ? n : 1) > 9000);');
  expect(await loweredIn(lab)).toMatchObject([{ passedTests: ['A1'] }]);
  const { coverage } = await asked(labWith('void (n > 9000);'), ...COVER, '-t', 'B1');
  expect(coverage).toMatchObject({ lowered: [{ passedTests: ['B1'] }] });
});

test('a test that only reaches the lower limit runs again if that changes the comparison', async () => {
  const lab = labWith('void ((this.now() < 50 ? n : 60) < 9000);');
  expect(await loweredIn(lab)).toMatchObject([{ to: 60, passedTests: ['A1', 'B1'] }]);
});

test('a cap is not lowered below all values, because no larger run has such a result', async () => {
  const lab = labWith('for (const pause of [n, 250]) if (Math.min(pause, 9000) < 250) return;');
  expect(await loweredIn(lab)).toMatchObject([{ to: 250, passedTests: ['A1', 'B1'] }]);
});

test('a limit that follows from another one is lowered only through that one', async () => {
  const top = 'const WINDOW = 4096; const SLOTS = 2 * WINDOW;';
  const lab = labWith('if (n <= WINDOW && n % SLOTS !== n) return;', top);
  expect(await loweredIn(lab)).toMatchObject([{ was: '4096', passedTests: ['A1', 'B1'] }]);
});

test.each([
  ['a constant', 'if (n > MOST) return;', 'const MOST = 9 * 1000;', ''],
  ['a field', 'if (n > this.most) return;', '', 'readonly most = 9 * 1000;'],
  [
    'an object',
    'if (n > LIMITS.words) return;',
    'const LIMITS = Object.freeze({ words: 9 * 1000 });',
    '',
  ],
  ['a product', 'if (n > (9 * 1000)) return;', '', ''],
  ['a deadline', 'if (n + this.now() > this.now() + 9 * 1000) return;', '', ''],
])('the number of %s is lowered', async (_, code, top, members) => {
  expect(await loweredIn(labWith(code, top, members))).toMatchObject([
    { was: '9 * 1000', ...FAILS },
  ]);
});

test('a constant is lowered in the file that defines it', async () => {
  const lab = labWith('if (n > MOST) return;', "import { MOST } from './most.ts';");
  lab.write('solution/most.ts', 'export const MOST = 9000;');
  expect(await loweredIn(lab)).toMatchObject([{ lines: ['solution/most.ts:1'], ...FAILS }]);
});

test.each([
  'const ring = []; ring[n % 1024] = 1;\nif (ring[n % 1024] !== 1) return;',
  'const ring = []; ring[n & 1023] = 1;\nif (ring[n & 1023] !== 1) return;',
  'if (n > 9000) { if (n - 9000 < 0) return; }',
])('all places of one number are lowered together: %s', async (code) => {
  expect(await loweredIn(labWith(code))).toMatchObject([{ passedTests: ['A1', 'B1'] }]);
});

test('a mask stays a mask, and an unrelated copy of a number stays as it is', async () => {
  const lab = labWith('void (n & 1023);\nconst other = 1023; if (other - n < 0) return;');
  expect(await loweredIn(lab)).toMatchObject([{ to: 31, passedTests: ['A1', 'B1'] }]);
});

test.each([
  ['is computed', 'const most = n * 2; if (n > most) return;'],
  ['is the range of an integer', 'if (n % 2 ** 32 !== n) return;'],
  [
    'has a name with two meanings',
    '{ const most = 9000; } const most = n * 2; if (n > most) return;',
  ],
  ['is a parameter', '{ const most = 9000; } if (((most) => n > most)(n * 2)) return;'],
])('a limit that %s is left to the student', async (_, code) => {
  const { stdout } = await typed(labWith(code), ...COVER);
  expect(stdout).toContain('lower the limit for a while');
  expect(stdout).not.toContain('Experiments');
});

test.each([
  ['for (let i = 0; i < n; i++) if (--this.left <= 0) return;', 'left = 9000;'],
  ['for (let i = 0; i < n; i++) if (this.left-- <= 0) return;', 'left = 9000;'],
  ['this.left = 9000; this.left -= n; if (this.left < 0) return;', 'left = 0;'],
  ['this.left = 9000; this.left -= n; if (this.left < 0) return;', 'left = 9000;'],
  ['this.left = this.left - n; if (0 >= this.left) return;', 'left = 9000;'],
  ['this.left -= n; if (this.left < 1) return;', 'left = 9000;'],
  ['for (let i = 0; i < n; i++) if (!this.left) return; else this.left--;', 'left = 9000;'],
  ['for (let i = 0; i < n; i++) if (this.left) this.left--; else return;', 'left = 9000;'],
  ['const job = { left: TRIES }; job.left -= n; if (job.left <= 0) return;', ''],
])('the start of a countdown is lowered: %s', async (code, members) => {
  const lab = labWith(code, 'const TRIES = 9000;', members);
  expect(await asked(lab, ...COVER)).toMatchObject({
    coverage: {
      limits: [{ highest: 500, limit: 9000 }],
      oneSided: [],
      lowered: [{ was: '9000', to: 60, ...FAILS }],
    },
  });
});

test('a countdown leaves other copies of its number alone', async () => {
  const code = 'this.left -= n; void (this.left > 0); if (this.other - n < 0) return;';
  const lab = labWith(code, '', 'left = 9000; other = 9000;');
  expect(await loweredIn(lab)).toMatchObject([{ passedTests: ['A1', 'B1'] }]);
});

test.each([
  ['gets to 0', 'let left = 500; while (--left > 0);'],
  [
    'gets to 0 with its last step',
    'let left = 500; for (let i = n; i; i -= 1) left--; void (left > 0);',
  ],
  ['is never compared with 0', 'let left = 9000; left--;'],
  ['has two starts', 'let left = 9000; left = 500; left -= n; void (left > 0);'],
])('a countdown that %s is no unreached limit', async (_, code) => {
  expect(await asked(labWith(code), ...COVER)).toMatchObject({ coverage: { limits: [] } });
});

/** Its test A1 asks again after a minute. */
function labWithAWait(code: string, members: string): LoneLab {
  const lab = labWith(code, 'const HOUR_MS = 3_600_000;', members);
  const again = `await cluster.runFor(60_000);
    const again = cluster.request('c1', 'hello');
    await cluster.runUntil(() => again.answered, { withinMs: 500, what: 'it comes back again' });`;
  const tests = lab.read('tests/index.ts').replace("comes back' });", `$& ${again}`);
  lab.write('tests/index.ts', tests);
  return lab;
}

const GIVES_UP = 'isGone = false; override onTimer() { this.isGone = true; }';

test.each([
  ["if (this.isGone) return; this.setTimer('forget', 3_600_000);", GIVES_UP],
  ["if (this.isGone) return; this.setTimer('forget', HOUR_MS);", GIVES_UP],
  ["if (this.isGone) return; this.setTimer('forget', this.ttl);", `ttl = 3_600_000; ${GIVES_UP}`],
  ['this.until ||= this.now() + HOUR_MS; if (this.until - this.now() < 0) return;', 'until = 0;'],
  [
    'const now = this.now(); this.until ||= HOUR_MS + now; if (this.until - now < 0) return;',
    'until = 0;',
  ],
])('a duration that outlasts all runs is lowered: %s', async (code, members) => {
  expect(await asked(labWithAWait(code, members), ...COVER)).toMatchObject({
    coverage: {
      limits: [{ limit: 3_600_000 }],
      lowered: [{ was: '3_600_000', to: 7000, ...FAILS }],
      differingTests: [],
    },
  });
});

test('a duration that a run outlasts, or one of a second, is no unreached limit', async () => {
  const outlasted = labWithAWait("this.setTimer('a', 50_000);", 'override onTimer() {}');
  expect(await asked(outlasted, ...COVER)).toMatchObject({ coverage: { limits: [] } });
  const short = labWith("this.setTimer('a', 1000);", '', 'override onTimer() {}');
  expect(await asked(short, ...COVER)).toMatchObject({ coverage: { limits: [] } });
});

test('a duration is not lowered below a second', async () => {
  const lab = labWithAWait("this.setTimer('a', HOUR_MS);", 'override onTimer() {}');
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace('60_000', '2000'));
  expect(await loweredIn(lab)).toMatchObject([{ to: 1000, passedTests: ['A1'] }]);
});

test('equal numbers that are written differently get an experiment each', async () => {
  const lab = labWith('void (n > 9 * 1000);\nif (n > 9000) return;');
  expect(await loweredIn(lab)).toMatchObject([
    { was: '9 * 1000', passedTests: ['A1', 'B1'] },
    { was: '9000', ...FAILS },
  ]);
});
