// Several mistakes fail the same test. The advice has to fit the one that the run shows.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/crdts');

test.each([
  ['D23', 'a-slot-is-renewed', /no phone retires\. Mend the handoff first/],
  ['D23', 'three-slots-for-a-source', /no phone retires\. Mend the handoff first/],
  [
    'D23',
    'a-phone-trusts-the-value-of-its-gateway',
    /answered retire\. p1 answered before its token had arrived/,
  ],
])('%s leads to the cause of the mutant %s', { timeout: 60_000 }, async (id, mutant, said) => {
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('crdts')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject, twice: false }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
