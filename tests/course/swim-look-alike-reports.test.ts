// Several mistakes fail the same test. The advice has to fit the one that the run shows.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/swim');

test.each([
  ['A7', 'errands-are-counted-apart', /need numbers from one count/],
  ['A7', 'no-bad-news-is-an-ack', /\)\. Only its ack answers a probe/],
  [
    'A7',
    'suspects-the-first-incarnation',
    /with incarnation 1 since.*suspects the latest incarnation/,
  ],
  ['A7', 'tells-everyone-at-once', /pings in #\d+.*gets no ping of its own/],
  ['A7', 'suspects-before-others-tried', /only 300 ms before.*only when its period is over/],
  ['A7', 'the-next-life-is-blamed', /which is another life.*whole name of its target/],
  ['A7', 'later-life-is-its-own-proxy', /compare nodes with nodes/],
  ['A14', 'periods-are-too-short', /^m1 sent its ping number 2 at 300 ms.*First make A1/],
  ['A14', 'ends-turns-by-prefix', /Compare whole names/],
  ['A14', 'random-with-replacement', /a second turn.*Do not draw a target anew/],
  ['A14', 'a-round-is-a-sample', /a second turn.*do not cut the list short/],
  ['A14', 'one-order-for-all', /begin with the same member\. Shuffle again/],
  ['A14', 'a-random-start-is-a-shuffle', /A random start in a fixed list is no shuffle/],
])('%s leads to the cause of the mutant %s', { timeout: 60_000 }, async (id, mutant, said) => {
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('swim')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject, twice: false }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
