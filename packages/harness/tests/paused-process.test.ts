// A process that stands still (SIGSTOP, a closed lid, a starved processor) has no endless loop.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { labTest, replay, runHunt, runTests, subjectOf, type TestResult } from '../src/index.ts';
import { guard } from '../src/subject/index.ts';
import { Client, type Counter, Server } from './counter.ts';

const LIMIT_MS = 400;

/** Takes no processor time, and ends only when the guard stops it. */
function standStill(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}

test('right code passes if the process is paused for longer than a handler may take', async () => {
  const result = await resultOf((run) => run === 1 && standStill());
  expect(result?.failure?.text).toBeUndefined();
  expect(result).toMatchObject({ status: 'passed', runs: 1, clusters: 1 });
});

test('right code passes if a pause takes all the real time of a cluster', async () => {
  const now = performance.now.bind(performance);
  let pausedMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + pausedMs);
  onTestFinished(() => clock.mockRestore());
  const result = await resultOf(() => (pausedMs = 3_600_000));
  expect(result?.failure?.text).toBeUndefined();
});

test('a pause while a failure is recorded does not change the report', async () => {
  const result = await resultOf((run) => run === 2 && standStill(), { passes: false });
  expect(result?.failure?.violation.sentence).toBe('the answer is wrong');
  expect(result?.failure?.lost).toBeUndefined();
});

test('a handler that is stopped in every run fails, however little processor time it got', async () => {
  const result = await resultOf(standStill, { limitMs: 60 });
  expect(result?.status).toBe('failed');
  expect(result?.failure?.violation.sentence).toMatch(/never returned|did not return/);
});

test('a pause does not catch the mutant of a hunt', async () => {
  const { scene, subject } = labOf((run) => run === 2 && standStill());
  const hunt = { test: scene, name: 'amber-beetle' } as Parameters<typeof runHunt>[0];
  const plan = {} as Parameters<typeof runHunt>[1];
  const { outcome } = await runHunt(hunt, plan, { reference: subject, mutant: subject });
  expect(outcome).toBe('survived');
});

test('a pause does not change a replay', async () => {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-paused-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  const { scene, subject } = labOf((run) => run === 3 && standStill(), { passes: false });
  // The test runs once, and once more to record its failure.
  const [result] = await runTests({ tests: [scene], subject, twice: false, traceDir });
  const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
  expect(await replay(trace, subject, { tests: [scene] })).toMatchObject({ kind: 'same' });
});

async function resultOf(...given: Parameters<typeof labOf>): Promise<TestResult | undefined> {
  const { scene, subject } = labOf(...given);
  const [result] = await runTests({ tests: [scene], subject, twice: false });
  return result;
}

/** @param inHandler called in the server's handler, with the number of the test's run */
function labOf(inHandler: (run: number) => unknown, { passes = true, limitMs = LIMIT_MS } = {}) {
  let runs = 0;
  class PausedServer extends Server {
    override onMessage(...message: Parameters<Server['onMessage']>): void {
      inHandler(runs);
      super.onMessage(...message);
    }
  }
  const scene = labTest<Counter>({
    id: 'A1',
    title: 'requests are answered',
    reading: { work: 'waldo-1994', section: '§4' },
    run: async (subject) => {
      runs += 1;
      const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
      for (let count = 0; count < 30; count++) cluster.request('c1', { kind: 'add' });
      await cluster.runFor(100);
      cluster.expect(passes, 'the answer is wrong');
    },
  });
  const subject = subjectOf(
    { client: Client, server: PausedServer },
    { guard: (run) => guard(run, limitMs) },
  );
  return { scene, subject };
}
