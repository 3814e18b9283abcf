// Lab lamport-clocks tells mistakes apart that fail the same scene of a queue or of several snapshots.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

test.each([
  ['G5', 'marker-closes-the-oldest-snapshot', /swapped two lists.*need not be the oldest/],
  ['G5', 'four-snapshots-at-once', /for 4 of them.*Look for a limit/],
  ['E5', 'delivered-in-order-of-arrival', /as they came to it.*Sort the queue/],
  ['E9', 'waits-until-all-are-settled', /Decide on the first of your queue alone/],
  ['C11', 'a-request-forgets-what-was-heard', /passed when p2 made the later.*look at onRequest/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/lamport-clocks');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('lamport-clocks')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject, twice: false }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
