import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { runTests, type Subject } from '@netsplit/harness';
import { contract } from '../../../labs/first-contact/contract.ts';
import { scenarios } from '../../../labs/first-contact/scenarios/index.ts';
import { tests } from '../../../labs/first-contact/tests/index.ts';
import { checkConformance, openProgram, type ProgramSubject } from '../src/index.ts';
import { LANGUAGE_NAMES } from '../src/language.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const examples = tests.filter(({ kind }) => kind === 'example').slice(0, 4);
const fingerprintsOf = (subject: Subject): Promise<string[]> =>
  Promise.all(
    examples.map(async (one) => (await one.run(subject, { seed: 1, runs: 1 })).fingerprint),
  );

for (const language of LANGUAGE_NAMES) {
  describe.skipIf(!isInstalled(language))(`lab first-contact, solved in ${language}`, () => {
    let cwd: string;
    let subject: ProgramSubject;
    beforeAll(async () => {
      cwd = await starterOf(language, 'first-contact', 'first_contact');
      subject = openProgram({ command: '.', cwd, contract });
    });
    afterAll(() => subject.close());

    test.each(tests.map((one) => [one.id, one] as const))('passes %s', async (_, one) => {
      const [result] = await runTests({
        tests: [one],
        subject,
        runs: 10,
        twice: one.kind === 'property',
      });
      expect(result?.failure?.text).toBeUndefined();
    });

    test('runs the same in batches', async () => {
      const together = openProgram({ command: '.', cwd, contract, isTogether: true });
      onTestFinished(() => together.close());
      expect(await fingerprintsOf(together)).toEqual(await fingerprintsOf(subject));
    });

    test('conforms', async () => {
      const checks = await checkConformance({ command: '.', cwd, contract, scenarios });
      expect(checks.filter(({ status }) => status !== 'passed')).toEqual([]);
    });
  });
}
