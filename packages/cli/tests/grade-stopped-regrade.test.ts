// A regrade was stopped. The command that goes on must name each verdict that it replaces.

import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GradingQueue, openClass } from '@netsplit/grader';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { FIRST } from './graded-class.ts';
import { typed } from './in-process.ts';

const dir = mkdtempSync(join(tmpdir(), 'netsplit-stopped-regrade-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const LAB = '--lab first-contact --tests A1 --unsafe-no-jail --jobs 1 --no-trial'.split(' ');
const REPLACED = /A1: was failed, is passed \(bob\)/;

async function grade(out: string, ...words: string[]): Promise<string> {
  const { stdout, stderr, trouble } = await typed({ dir }, 'grade', ...words, '--out', out);
  return `${stdout}${stderr}${trouble?.message ?? ''}`;
}

/** Bob's right code has a wrong verdict, and waits for its regrade. */
async function stopRegrade(out: string): Promise<void> {
  const store = await openClass({ out: join(dir, out) });
  const queue = await GradingQueue.open(store);
  const round = (await store.rounds()).find((one) => one.round.name === 'first-contact');
  if (round === undefined) throw new Error('the class has no round');
  const bob = (await store.handIns(round)).find(({ student }) => student === 'bob');
  const hash = bob?.submission ?? '';
  await queue.askAgain(round, hash);
  const job = await queue.take(round);
  if (job === undefined) throw new Error('nothing was queued');
  const kept = await store.allVerdicts(round, hash);
  await queue.finish(
    job,
    kept.map(({ verdict }) => ({ ...verdict, status: 'failed' })),
  );
  await queue.askAgain(round, hash);
  await queue.close();
  await store.close();
}

function stoppedIn(out: string): string {
  cpSync(join(dir, 'stopped'), join(dir, out), { recursive: true });
  return out;
}

beforeAll(async () => {
  cpSync(join(FIRST, 'solution'), join(dir, 'class/ada'), { recursive: true });
  cpSync(join(FIRST, 'another-solution'), join(dir, 'class/bob'), { recursive: true });
  await grade('stopped', 'class', ...LAB, '--seeds', '11,', '--stories', '0');
  await stopRegrade('stopped');
});

test('reports say that a regrade waits, and --resume names the verdict that it replaces', async () => {
  const out = stoppedIn('resumed');
  expect(await grade(out, 'report', '--no-similar')).toContain('A regrade is not finished');
  const said = await grade(out, '--resume', ...LAB);
  expect(said).toMatch(REPLACED);
  expect(said).not.toContain('not finished');
});

test('the appeal of another student names that verdict too', async () => {
  const said = await grade(stoppedIn('appeal'), 'regrade', 'ada', '--jobs', '1');
  expect(said).toMatch(REPLACED);
  expect(said).not.toContain('is the same');
});

test('--resume names another round of the folder that is not finished', async () => {
  const out = stoppedIn('two-rounds');
  await grade(out, 'class/ada', ...LAB, '--round', 'other', '--seeds', '11,', '--stories', '0');
  expect(await grade(out, '--resume', ...LAB, '--round', 'other')).toMatch(
    /Round first-contact is not finished.* --resume --lab first-contact .*--round first-contact/,
  );
});

test('a report says that --exam comes too late', async () => {
  expect(await grade(stoppedIn('exam'), 'report', '--no-similar', '--exam')).toContain(
    'Without effect: --exam',
  );
});
