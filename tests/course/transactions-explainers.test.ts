// The record of a mutant does not keep its advice. These reports have to name the cause.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/transactions');
const checks = new Map();

test.each<[id: string, mutant: string, advice: RegExp]>([
  ['B5', 'backup-decides-at-once', /may crash right after its decision/],
  ['B5', 'commits-on-the-backups-announcement', /announcement of a state is no decision/],
  ['C4', 'one-blocker-only', /transactions shared x .* follow all holders/],
  ['C4', 'short-read-locks', /takes a shared lock, and r\d keeps it to its end/],
  ['D6', 'reads-past-a-lock', /^A read waits for a lock with an earlier start/],
  ['D6', 'a-timeout-is-an-abort', /no timeout aborts a commit that you have sent/],
  ['E6', 'later-steps-not-synced', /Sync to the journal which step is open/],
  ['F2', 'timestamp-from-the-clock', /A clock may be behind/],
  ['F5', 'writes-below-a-read', /Each read raises the greatest timestamp/],
  ['G4', 'only-the-first-server-repeats', /^Begin with G29/],
  ['G6', 'moves-on-too-early', /only when all shards of the present one have arrived/],
  ['G23', 'installs-a-handover-twice', /needs the late 'handover' in #\d+/],
])('the report of %s names the mistake of %s', { timeout: 120_000 }, async (id, mutant, advice) => {
  const tests = (await testsOf('transactions')).filter((one) => one.id === id);
  const subject = await loadSubject({ labDir, source: { mutant }, checks });
  // D6 needs more than 20 cases to show a read that passes a lock.
  const runs = id === 'D6' ? 100 : 20;
  const [result] = await runTests({ tests, subject, runs, twice: false });
  expect(result?.failure?.advice).toMatch(advice);
});
