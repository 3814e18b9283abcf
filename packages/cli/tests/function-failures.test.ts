import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const TESTS = `import { functionProperty, labTest } from '@netsplit/harness';
import fc from 'fast-check';
const about = { title: 'doubles', reading: { work: 'waldo-1994', section: '4.3' } };
export const tests = [
  labTest({ ...about, id: 'A1', run: async (subject) => BODY }),
  functionProperty({
    ...about, id: 'B1', violates: 'doubling', needs: [],
    cases: fc.noBias(fc.nat(999)),
    told: (n) => ['n: ' + n],
    check: (functions, n) => functions.expect(functions.call('doubled', [n])[0] === 2 * n, 'wrong'),
  }),
];`;

/** A lab whose test A1 has this body, and whose function `doubled` is wrong for one number. */
function labWith(body: string, { wrongAt = 3, before = '' } = {}): LoneLab {
  const lab = new LoneLab();
  lab.write('contract.ts', lab.read('contract.ts').replace('roles:', "functions: ['doubled'], $&"));
  const run = `{ const functions = subject.functions(); ${body} }`;
  lab.write('tests/index.ts', TESTS.replace('BODY', run));
  const code = `export function doubled([n = 0]: number[]): number[] {
    ${before}
    if (n === ${wrongAt}) return [0];
    return [2 * n];
  }`;
  lab.write('src/index.ts', lab.read('solution/index.ts') + code);
  return lab;
}

const FIVE_CALLS = "const all = [1, 2, 3, 4, 5].map((n) => functions.call('doubled', [n]));";

test('a failure shows the last lines that a function printed', async () => {
  const before = "for (const turn of [1, 2, 3]) console.log('got', { n, turn });";
  const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong');`, { before });
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toMatch(/… and 3 lines before.*\n +call 2 +doubled +got \{ n: 2, turn: 1 \}/);
  expect(stdout).toMatch(/call 5 +doubled +got \{ n: 5, turn: 3 \}/);
  expect((await typed(lab, 'test', 'A1', '--lines', '1')).stdout).toContain(
    'printed  got { n: 1, turn: 1 }',
  );
});

test('a failure shows the call that the test names, and its command prints the statements', async () => {
  const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong', all[2], 'Look at 3.');`);
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toMatch(/Call 3 of 5\n +doubled\(\[ 3 \]\)\n +returned \[ 0 \]/);
  expect(stdout).toMatch(/What to do +Look at 3\./);
  expect(stdout).toMatch(/Your lines +npx netsplit test .* A1 --seed 1 --lines 3\n/);
  expect((await typed(lab, 'test', 'A1', '--lines', '3')).stdout).toMatch(
    /A1, call 3 of 5\n +doubled\(\[ 3 \]\)\n +returned \[ 0 \]\n +src\/index\.ts:\d+ +if \(n === 3\) +\/\/ 3 === 3 → true\n.* return \[0\];/,
  );
});

test('a failure shows both calls whose results disagree', async () => {
  const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong', [all[3], all[1]]);`);
  expect((await typed(lab, 'test', 'A1')).stdout).toMatch(
    /Call 2 of 5[^]*Call 4 of 5[^]*--lines 2,4/,
  );
});

test('a failure shows the arguments of a call that throws', async () => {
  const lab = labWith(FIVE_CALLS, { before: "if (n === 4) throw new Error('no');" });
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toMatch(/Call 4 of 4\n +doubled\(\[ 4 \]\)\n\n/);
  expect(stdout).not.toContain('the test called');
});

test('the statements of an endless loop end with the loop', async () => {
  const before = 'for (let at = 0; at < 50; at++) {} let low = 0; while (low < 1) low = low * 2;';
  const { stdout } = await typed(labWith(FIVE_CALLS, { before }), 'test', 'A1', '--lines');
  expect(stdout).toMatch(/low = low \* 2;.*\n(.*\n)? +… and so on/);
});

test('a failure shows none of many calls if the test names none', async () => {
  const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong');`);
  const { stdout } = await typed(lab, 'test', 'A1', '--lines', '9');
  expect(stdout).not.toContain('returned');
  expect(stdout).toContain('This run has the calls 1 to 5.');
});

test('a failure shows a result as it was before the test changed it', async () => {
  const lab = labWith("functions.call('doubled', [1]).pop(); functions.expect(false, 'wrong');");
  expect((await typed(lab, 'test', 'A1')).stdout).toContain('returned [ 2 ]');
});

test('the command of a property finds a case again that only more runs have found', async () => {
  const lab = labWith('', { wrongAt: 777 });
  expect((await typed(lab, 'test', 'B1')).exitCode).toBe(0);
  const { stdout } = await typed(lab, 'test', 'B1', '--runs', '10000');
  const [, options = ''] = /Your lines +npx netsplit test .* B1 (.*)/.exec(stdout) ?? [];
  const again = await typed(lab, 'test', 'B1', ...options.split(' '));
  expect(again.stdout).toContain('// 777 === 777 → true');
});

test('--lines says so if no test has failed', async () => {
  const { stdout, exitCode } = await typed(labWith(FIVE_CALLS), 'test', 'A1', '--lines');
  expect(stdout).toContain('none has failed');
  expect(exitCode).toBe(0);
});

test.each(['step', 'replay'])(
  '%s of a failure of functions names the command for its statements',
  async (command) => {
    const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong', all[2]);`);
    await typed(lab, 'test', 'A1');
    expect((await typed(lab, command, 'A1')).trouble).toMatchObject({
      message: 'A1 fails in a call of your functions. No cluster has failed, so there is no trace.',
      hint: expect.stringMatching(/npx netsplit test .* A1 .*--lines 3$/),
    });
  },
);

test('--lines says so if it cannot get past the deep recursion of an earlier call', async () => {
  const before = 'const f = (k: number): number => k && 1 + f(k - 1); f(7000);';
  const lab = labWith(`${FIVE_CALLS} functions.expect(false, 'wrong', all[2]);`, { before });
  const { stdout } = await typed(lab, 'test', 'A1', '--lines');
  expect(stdout).toContain('--lines cannot follow your code any further');
  expect(stdout).not.toContain('No statement');
});
