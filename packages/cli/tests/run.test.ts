import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runProgram } from '../src/program.ts';
import { Terminal } from '../src/terminal/terminal.ts';
import { Desk } from '../src/workspace/desk.ts';
import { streams, typed } from './in-process.ts';

const course = { dir: join(import.meta.dirname, '../../..') };
const PATIENCE = { timeout: 100_000 };

it('serves a put and a get around kill -9, and leaves a trace that other commands read', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-run-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const trace = join(folder, 'run.trace');
  const kept = streams();
  const terminal = new Terminal(kept);
  const args = ['run', 'raft', '--solution', '--clients', '1', '--for', '300s', '--trace', trace];
  const ended = runProgram(args, { terminal, desk: new Desk(course.dir, terminal), env: {} });
  const printed = (pattern: RegExp) => vi.waitUntil(() => pattern.exec(kept.stdout.text), PATIENCE);
  const [url] = await printed(/http:\/\/127\.0\.0\.1:\d+/);
  const http = (path: string, init?: RequestInit): Promise<string> =>
    vi.waitUntil(async () => {
      const response = await fetch(`${url}${path}`, init);
      return response.ok && response.text();
    }, PATIENCE);

  await http('/keys/sky', { method: 'PUT', body: 'blue' });
  const [, leader = ''] = await printed(/(s\d) leads term/);
  const { pids } = JSON.parse(await http('/status')) as { pids: Record<string, number> };
  process.kill(pids[leader] ?? NaN, 'SIGKILL');
  await printed(/s\d is down/);
  await http('/commands', { method: 'POST', body: `restart ${leader}` });
  expect(await http('/keys/sky')).toBe('blue\n');
  await printed(/term \d+, leader s\d; committed/);
  const second = await typed(
    course,
    ...args.slice(0, -1),
    `${trace}2`,
    '--port',
    new URL(url).port,
  );
  expect(second).toMatchObject({
    exitCode: 3,
    trouble: { message: expect.stringContaining('is taken') },
  });
  await http('/commands', { method: 'POST', body: 'stop' });

  expect(await ended).toBe(0);
  expect(kept.stdout.text).toContain('✓ the history is linearizable');
  expect(readdirSync(folder)).toEqual(['run.trace']);
  expect(await typed(course, 'check', trace, '--model', 'kv')).toMatchObject({ exitCode: 0 });
}, 300_000);

it('does not call a run without requests linearizable', async () => {
  const args = 'run raft --solution --nodes 1 --for 1ms --no-trace --json'.split(' ');
  const { exitCode, stdout } = await typed(course, ...args);
  expect(exitCode).toBe(2);
  expect(JSON.parse(stdout)).toMatchObject({ lab: 'raft', reason: 'the time is up' });
});

it('does not pass a node that stops answering in the last second', async () => {
  const kept = streams();
  const terminal = new Terminal(kept);
  const args = 'run raft --solution --nodes 1 --for 900ms --no-trace'.split(' ');
  const ended = runProgram(args, { terminal, desk: new Desk(course.dir, terminal), env: {} });
  const [, pid] = await vi.waitUntil(() => /Running: s1\D+(\d+)/.exec(kept.stdout.text), PATIENCE);
  process.kill(Number(pid), 'SIGSTOP');
  expect(await ended).toBe(2);
  expect(kept.stdout.text).toContain('s1 is down: it was silent for');
});

it('warns of faults that are planned after the end of the run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-run-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const plan = join(folder, 'plan.json');
  writeFileSync(plan, JSON.stringify([{ kind: 'crash', atMs: 5000, node: 's1' }]));
  const args = ['raft', '--solution', '--nodes', '1', '--for', '1s', '--no-trace'];
  const { stderr } = await typed(course, 'run', ...args, '--faults', plan);
  expect(stderr).toContain('The run ends before 1 of the 1 planned faults');
});

it.each([
  ['first-contact', 'runs in the simulator only'],
  ['raft --nodes 101', 'the limit is 100'],
  ['swim --clients 1', 'stores no keys'],
  ['swim --trace labs', 'not a regular file'],
])('refuses run %s', async (words, message) => {
  const { trouble } = await typed(course, 'run', ...words.split(' '), '--solution');
  expect(trouble?.message).toContain(message);
});
