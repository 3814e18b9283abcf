import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { makePipes } from '@netsplit/harness/pipes';
import { canJail } from './can-jail.ts';

const PATIENCE = { timeout: 30_000 };

function isRunning(pid: number): boolean {
  try {
    return /\(bwrap\) [^ZX]/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

const signalGroup = (signal: string) => (grader: ChildProcess) =>
  process.kill(-Number(grader.pid), signal);

describe.skipIf(!canJail)('a jail that is still starting ends', () => {
  test.each<[string, (grader: ChildProcess) => unknown]>([
    ['after Ctrl-C', signalGroup('SIGINT')],
    ['when the terminal closes', signalGroup('SIGHUP')],
    ['when a service manager stops the grader', signalGroup('SIGTERM')],
    ['when the grader is killed', (grader) => grader.kill('SIGKILL')],
    ['when the grader asks for it', (grader) => grader.stdin?.write('end')],
  ])('%s', async (_when, end) => {
    const { toChild, fromChild } = makePipes();
    const program = join(import.meta.dirname, 'starting-jail.ts');
    const grader = spawn(process.execPath, [program], {
      detached: true,
      stdio: ['pipe', 'pipe', 'inherit', toChild.read],
    });
    let said = '';
    grader.stdout?.on('data', (text) => (said += text));
    const firstProcess = () => Number(/"child-pid": (\d+)/.exec(said)?.[1]);
    onTestFinished(() => {
      grader.kill('SIGKILL');
      if (isRunning(firstProcess())) process.kill(firstProcess(), 'SIGKILL');
      for (const { read, write } of [toChild, fromChild]) [read, write].forEach(closeSync);
    });
    await expect.poll(() => isRunning(firstProcess()), PATIENCE).toBe(true);

    end(grader);

    await expect.poll(() => isRunning(firstProcess()), PATIENCE).toBe(false);
  });
});
