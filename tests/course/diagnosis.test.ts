import { findLabs } from '@netsplit/course';
import {
  diagnose,
  failuresOf,
  listHunts,
  listMutants,
  loadSubject,
  readFailureTable,
  readMutant,
  runTests,
  staleMutants,
  symptomOf,
  type LabTest,
} from '@netsplit/harness';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { isTried } from './some-labs.ts';

const ROOT = join(import.meta.dirname, '../..');
const { labs } = findLabs({ dir: ROOT, whole: true });
/** CI has then looked at the records already. */
const ARE_LABS_VERIFIED = process.env['NETSPLIT_LABS_VERIFIED'] !== undefined;
/** Labs in which a failing property is shrunk as well. That takes up to half a minute, and the code is the same for all labs. */
const SHRUNK = new Set(['first-contact', 'lamport-clocks', 'primary-backup']);

async function testsOf(labDir: string): Promise<readonly LabTest[]> {
  const file = pathToFileURL(join(labDir, 'tests/index.ts')).href;
  const { tests } = (await import(file)) as { tests: readonly LabTest[] };
  return tests;
}

describe.each(labs.map(({ name, dir }) => [name, dir] as const))('%s', (name, dir) => {
  test.skipIf(ARE_LABS_VERIFIED)('has a fresh record of its mutants’ failures', async () => {
    expect(await staleMutants(dir), `run: npx netsplit verify ${name} --record`).toEqual([]);
  });

  test('names none of its mutants wrongly, and enough of them', async () => {
    const [table, tests] = await Promise.all([readFailureTable(dir), testsOf(dir)]);
    const mutants = Object.entries(table.mutants);
    let named = 0;
    for (const [mutant, { fails }] of mutants) {
      const symptoms = tests.map(({ id, part }) => ({ test: id, part, manner: fails[id] }));
      const { suspects = [] } = diagnose(symptoms, table) ?? {};
      if (suspects.length === 0) continue;
      expect(suspects.map((one) => one.mutant)).toContain(mutant);
      named += 1;
    }
    // A name needs five tests that fail without stalling. A subtle mutant that only one test catches can never get one.
    const nameable = mutants.filter(
      ([, { fails }]) =>
        Object.values(fails).filter((manner) => !manner.startsWith('stalled')).length >= 5,
    );
    expect(named).toBeGreaterThan(0);
    expect(named).toBeGreaterThanOrEqual(nameable.length / 2);
  });

  test.runIf(isTried(name))(
    'takes a mutant for what it is when its tests are run as a student runs them',
    async () => {
      const [table, tests] = await Promise.all([readFailureTable(dir), testsOf(dir)]);
      const [mutant = ''] = await listMutants(dir);
      const { caughtBy } = await readMutant(dir, mutant);
      const { fails = {} } = table.mutants[mutant] ?? {};
      const shrunk =
        SHRUNK.has(name) && tests.find(({ id, kind }) => kind === 'property' && id in fails);
      const own = tests.filter((one) => caughtBy.includes(one.id) || one === shrunk);
      const subject = await loadSubject({ labDir: dir, source: { mutant } });
      const results = await runTests({ tests: own, subject, twice: false });
      // Shrunk failures have the same manners as those of the table, which are not.
      for (const { test: id, manner } of results.map(symptomOf)) expect(manner).toBe(fails[id]);
    },
  );

  test.runIf(isTried(name))(
    'says nothing of its untouched starter, nor of its reference',
    async () => {
      const [table, tests] = await Promise.all([readFailureTable(dir), testsOf(dir)]);
      const subject = await loadSubject({ labDir: dir, source: 'starter' });
      // The first part runs; the others are taken from the record.
      const first = tests.filter(({ part }) => part === tests[0]?.part);
      const fails = { ...table.starter?.fails, ...(await failuresOf(subject, first)) };
      const symptoms = tests.map(({ id, part }) => ({ test: id, part, manner: fails[id] }));
      expect(diagnose(symptoms, table)).toBeUndefined();
      for (const part of new Set(tests.map((one) => one.part))) {
        const own = symptoms.filter((symptom) => symptom.part === part);
        expect(diagnose(own, table), part).toBeUndefined();
      }
      const passes = tests.map(({ id, part }) => ({ test: id, part }));
      expect(diagnose(passes, table)).toBeUndefined();
    },
  );

  test('has a bug hunt for nearly every mutant that breaks a property of clusters', async () => {
    const [tests, { mutants }] = await Promise.all([testsOf(dir), readFailureTable(dir)]);
    const hunts = await listHunts(dir, tests);
    const properties = tests.filter(({ property }) => property !== undefined);
    const broken = Object.values(mutants).filter(({ fails }) =>
      properties.some(({ id }) => fails[id] !== undefined),
    );
    // One that shows on a bad network only, or by never coming to rest, is no quarry.
    expect(hunts.length).toBeGreaterThanOrEqual(broken.length * 0.75);
    expect(new Set(hunts.map((hunt) => hunt.name)).size).toBe(hunts.length);
  });
});
