import { findRepair, loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const checks = new Map();

/** @param compared the ids of further examples that a repair must not break */
async function foundFor(lab: string, mutant: string, id: string, ...compared: string[]) {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const subject = await loadSubject({ labDir, source: { mutant }, checks });
  const all = await testsOf(lab);
  const tests = [id, ...compared].flatMap((wanted) => all.filter((one) => one.id === wanted));
  const [result] = await runTests({ tests: tests.slice(0, 1), subject });
  if (result?.failure === undefined) throw new Error(`${mutant} passes ${id}`);
  return findRepair({ code: subject.code, tests, failure: result.failure, seed: 1 });
}

const repairOf = async (...search: Parameters<typeof foundFor>) =>
  (await foundFor(...search))?.change;

test.each([
  [
    'first-contact',
    'any-answer-ends-all-retries',
    'A7',
    /^Client never cancels a timer like '\d+'/,
  ],
  ['first-contact', 'new-requests-put-the-retry-off', 'A2', /does not set its timer 'retry' anew/],
  ['transactions', 'asks-only-once', 'A4', /^Participant sets .* again whenever it fires/],
  ['transactions', 'restored-work-has-no-timeout', 'A18', /^Participant sets .* after a restart/],
  ['transactions', 'forgets-its-decision', 'A4', /^Coordinator syncs its disk/],
  ['transactions', 'forgets-its-decision', 'A7', /^Coordinator syncs its disk/],
  [
    'transactions',
    'turns-back-in-memory',
    'E8',
    /^SagaCoordinator has the same this.running after/,
  ],
])('an experiment finds the cause of %s %s in %s', async (lab, mutant, id, change) => {
  expect(await repairOf(lab, mutant, id)).toMatch(change);
});

test('the advice on a field that a restart loses does not demand a write', async () => {
  const found = await foundFor('raft', 'a-restart-ends-its-patience', 'F2.13');
  expect(found?.change).toContain('refusesVotesUntilMs');
  expect(found?.advice).toContain('Other fields need no write');
});

test('a repair that passes with one seed by chance is not named', async () => {
  expect(await repairOf('transactions', 'hands-over-a-served-shard', 'G23')).toBeUndefined();
});

test('no timer is blamed for a broken invariant', async () => {
  expect((await repairOf('paxos', 'outsiders-save-no-votes', 'D34')) ?? '').not.toContain('timer');
});

test('a repair that breaks another example is not named', async () => {
  const mistake = ['transactions', 'start-forgets-the-change', 'A16'] as const;
  expect(await repairOf(...mistake)).toContain('this.shares');
  expect(await repairOf(...mistake, 'A4', 'A5', 'A9')).toBeUndefined();
});

test('a repair that breaks one of the first examples is not named, whatever their part', async () => {
  const labDir = join(import.meta.dirname, '../../labs/transactions');
  const subject = await loadSubject({
    labDir,
    source: { mutant: 'start-forgets-the-change' },
    checks,
  });
  const all = await testsOf('transactions');
  const failing = all.filter(({ id }) => id === 'A16');
  const first = all
    .filter(({ id }) => ['A4', 'A5', 'A9'].includes(id))
    .map((one) => Object.assign({}, one, { part: 'Z' }));
  const [{ failure } = {}] = await runTests({ tests: failing, subject });
  if (failure === undefined) throw new Error('A16 passes');
  expect(
    await findRepair({ code: subject.code, tests: [...first, ...failing], failure, seed: 1 }),
  ).toBeUndefined();
});

test('a repair names the examples that still fail only if they are of its part', async () => {
  const labDir = join(import.meta.dirname, '../../labs/transactions');
  const subject = await loadSubject({ labDir, source: { mutant: 'asks-only-once' }, checks });
  const failing = (await testsOf('transactions')).filter(({ id }) => id === 'A4');
  const [{ failure } = {}] = await runTests({ tests: failing, subject });
  if (failure === undefined) throw new Error('A4 passes');
  const run = () => Promise.reject(new Error('not written yet'));
  const unwritten = ['A', 'Z'].map((part) =>
    Object.assign({}, failing[0], { id: `${part}99`, part, run }),
  );
  const tests = [...unwritten, ...failing];
  const found = await findRepair({ code: subject.code, tests, failure, seed: 1 });
  expect(found?.stillFailing).toEqual(['A99']);
});

test('a repair must pass five times as many cases as the property needed to fail', async () => {
  const labDir = join(import.meta.dirname, '../../labs/first-contact');
  const source = { mutant: 'any-answer-ends-all-retries' };
  const subject = await loadSubject({ labDir, source, checks });
  const all = (await testsOf('first-contact')).filter(({ id }) => id === 'A6');
  const [{ failure } = {}] = await runTests({ tests: all, subject });
  const [property] = all;
  if (failure?.counterexample === undefined || property === undefined) throw new Error('A6 passes');
  const { counterexample } = failure;
  // The repair does not help with the cases of seed 3.
  const run: typeof property.run = (code, options) =>
    property.run(options.seed === 3 ? subject : code, options);
  const repairAfter = (cases: number) =>
    findRepair({
      code: subject.code,
      tests: [{ ...property, run }],
      failure: { ...failure, counterexample: { ...counterexample, run: cases } },
      seed: 1,
      runs: 20,
    });
  expect(await repairAfter(8)).toBeDefined();
  expect(await repairAfter(9)).toBeUndefined();
});
