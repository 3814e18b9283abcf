import { expect, onTestFinished, test, vi } from 'vitest';
import { Terminal } from '../src/terminal/terminal.ts';
import { streams } from './in-process.ts';

test('a pipe gets the progress of long work once a minute', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const kept = streams();
  const terminal = new Terminal(kept);
  for (let step = 0; step < 6; step++) {
    terminal.progress(`step ${step}`);
    vi.advanceTimersByTime(30_000);
  }
  expect(kept.stderr.text).toBe('step 2\nstep 4\n');
});
