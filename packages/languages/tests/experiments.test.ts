import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { findRepair, runTests } from '@netsplit/harness';
import { contract } from '../../../labs/first-contact/contract.ts';
import { tests as all } from '../../../labs/first-contact/tests/index.ts';
import { openProgram } from '../src/index.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

/** The result of the experiments on A7, for the solution with some replaced texts. */
async function repairOf(...edits: [was: string, now: string][]) {
  const cwd = await starterOf('python', 'first-contact', 'first_contact');
  const file = join(cwd, 'node.py');
  for (const [was, now] of edits) writeFileSync(file, readFileSync(file, 'utf8').replace(was, now));
  const subject = openProgram({ command: '.', cwd, contract });
  onTestFinished(() => subject.close());
  const tests = all.filter(({ id }) => id === 'A7');
  const [result] = await runTests({ tests, subject });
  if (result?.failure === undefined) throw new Error('the program passes');
  // Experiments on a program end after some wall time, which a busy machine may use up.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  return (await findRepair({ code: subject.hosting, tests, failure: result.failure, seed: 1 }))
    ?.change;
}

const CANCELS_ALL: [string, string] = [
  'self.cancel_timer(str(reply["number"]))',
  'for number in self.waiting: self.cancel_timer(str(number))',
];

describe.skipIf(!isInstalled('python'))('an experiment on a program', () => {
  test('finds a timer that is cancelled too early', async () => {
    expect(await repairOf(CANCELS_ALL)).toMatch(/^Client never cancels a timer like/);
  });

  test('is left out if the program does not repeat its runs, because it may pass by chance', async () => {
    const withUuid: [string, string] = [
      '"request": request}',
      '"request": request, "at": __import__("uuid").uuid4().hex}',
    ];
    expect(await repairOf(CANCELS_ALL, withUuid)).toBeUndefined();
  });
});
