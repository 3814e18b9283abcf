// Each test that meets an endless loop takes seconds, and a lab has up to two hundred.
import { expect, onTestFinished, test, vi } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const IDS = ['A1', 'A2', 'A3', 'A4', 'A5'];

const HANG = { kind: 'code', handler: 'onRequest', sentence: 'c1 never returned', isHang: true };
const FLOOD = { kind: 'runaway', limit: 'events', events: 9, sentence: 'it never came to rest' };

/** Five tests that fail like an endless run. Each moves the clock on, and takes no time. */
function labThatHangs(violation: object = HANG, takesMs = 0): LoneLab {
  const now = performance.now.bind(performance);
  const runs = { count: 0 };
  vi.stubGlobal('endlessRuns', runs);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + runs.count * takesMs);
  onTestFinished(() => {
    clock.mockRestore();
    vi.unstubAllGlobals();
  });
  const lab = new LoneLab();
  lab.write(
    'tests/index.ts',
    `import { LabFailure, labTest } from '@netsplit/harness';

const reading = { work: 'waldo-1994', section: '4.3' };
const violation = ${JSON.stringify(violation)};

export const tests = ${JSON.stringify(IDS)}.map((id) => {
  const test = labTest({ id, part: 'A', title: 'a word comes back', reading, run: () => {} });
  const run = () => {
    endlessRuns.count += 1;
    return Promise.reject(new LabFailure({ test, violation }));
  };
  return { ...test, run };
});
`,
  );
  const manifest = JSON.parse(lab.read('lab.json')) as { parts: unknown[] };
  const tests = IDS.map((id) => ({ id, points: 1 }));
  lab.write('lab.json', JSON.stringify({ ...manifest, parts: manifest.parts.slice(0, 1), tests }));
  return lab;
}

test('a run stops after three tests whose code never returned, and says so', async () => {
  const { stdout, exitCode } = await typed(labThatHangs(), 'test', '--jobs', '1');
  expect(stdout.match(/✗ A\d/g)).toEqual(['✗ A1', '✗ A2', '✗ A3']);
  expect(stdout).toContain('Not run: 2 of 5 tests');
  expect(exitCode).toBe(1);
});

test('a run stops after three tests that took seconds to reach a limit', async () => {
  const { stdout } = await typed(labThatHangs(FLOOD, 3000), 'test', '--jobs', '1');
  expect(stdout).toContain('Not run: 2 of 5 tests, because each endless run takes seconds');
});

test('a run goes on after tests that reached a limit at once', async () => {
  expect((await typed(labThatHangs(FLOOD), 'test', '--jobs', '1')).stdout).toContain('✗ A5');
});

test('--all and --json run every test', async () => {
  const lab = labThatHangs();
  expect((await typed(lab, 'test', '--jobs', '1', '--all')).stdout).toContain('✗ A5');
  expect(await asked(lab, 'test', '--jobs', '1')).toMatchObject({ failed: 5 });
});
