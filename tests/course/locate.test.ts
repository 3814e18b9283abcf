import { locate, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

/** @param ids the failing test, and the others that the search may use */
async function foundIn(lab: string, edits: readonly Edit[], ids: string) {
  const subject = await editedReference(lab, edits);
  const tests = (await testsOf(lab)).filter(({ id }) => ids.split(' ').includes(id));
  const first = tests.filter(({ id }) => id === ids.split(' ')[0]);
  const [{ failure } = {}] = await runTests({ tests: first, subject, twice: false });
  if (failure === undefined) throw new Error('the edited code passes');
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { files } = subject.code;
  return (await locate({ labDir, source: 'solution', files, tests, failure, seed: 1 })).found;
}

test('--locate finds a bound in a function', async () => {
  const edit: Edit = ['ring.ts', '?? 0) < place', '?? 0) <= place'];
  expect(await foundIn('consistent-hashing', [edit], 'A1 A2')).toMatchObject({
    place: expect.stringContaining('solution/ring.ts:'),
    change: expect.stringMatching(/< place` instead of `.* <= place`/),
  });
});

test('--locate begins with the smallest case of a property', async () => {
  const edit: Edit = ['index.ts', 'ask.number >= session.next', '$& && ask.number < 4'];
  const found = await foundIn('first-contact', [edit], 'B8 B1');
  expect(found?.excerpt).toMatch(/>.*ask\.number < 4/);
});
