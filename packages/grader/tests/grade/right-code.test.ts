// The grader has limits and checks that `netsplit test` has not. They must not fail right code.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LabTest, labTest } from '@netsplit/harness';
import { describe, expect, test } from 'vitest';
import { type GradeOptions, gradeSubmission } from '../../src/index.ts';
import { jailScripts } from '../../src/jail/scripts.ts';
import { StudentsDesk } from '../intake/handing-in.ts';
import { canJail } from '../jail/can-jail.ts';
import { labDirOf, testsOf } from '../jail/two-hosts.ts';

async function graded(lab: string, tests: readonly LabTest[], options: Partial<GradeOptions>) {
  const labDir = labDirOf(lab);
  const submission = join(labDir, 'another-solution');
  const all = { submission, lab, labDir, tests, seeds: [1], ...options };
  return (await gradeSubmission(all)).verdicts;
}

const example = (id: string, clusters: number): LabTest =>
  labTest({
    id,
    title: 'two nodes start',
    reading: { work: 'saltzer-1984', section: '1' },
    run: async (subject) => {
      for (let at = 0; at < clusters; at++) {
        await subject.cluster({ nodes: { c1: 'client', s1: 'server' } }).runFor(1);
      }
    },
  });

/** The jail's programs on a machine that can start only so many processes. */
async function startingOnly(processes: number) {
  const scripts = await jailScripts();
  let started = 0;
  return {
    ...scripts,
    get child() {
      return ++started > processes ? 'process.exit(1)' : scripts.child;
    },
  };
}

describe.skipIf(!canJail)('right code in the jail', () => {
  test('may send a large shard again and again', async () => {
    const tests = (await testsOf('sharded-store')).filter(({ id }) => id === 'D16');
    const verdicts = await graded('sharded-store', tests, { samples: 0 });
    expect(verdicts).toMatchObject([{ message: 'Passed.' }]);
  });

  test.for([
    [
      'in JavaScript',
      {
        'index.ts': "export * from './a.mts';",
        'a.mts': "export * from './b.js';",
        'b.js': "export * from './nodes.ts';",
      },
    ],
    [
      'in the letter case that macOS and Windows ignore',
      { 'Index.ts': "export * from './parts/a.ts';", 'Parts/A.ts': "export * from '../Nodes.ts';" },
    ],
  ] as const)('may have files %s', async ([, files], { onTestFinished }) => {
    const desk = new StudentsDesk();
    onTestFinished(() => desk.clear());
    const nodes = readFileSync(join(labDirOf('first-contact'), 'solution/index.ts'));
    const submission = desk.write({ ...files, 'nodes.ts': nodes });
    const verdicts = await graded('first-contact', [example('A1', 1)], { submission, samples: 0 });
    expect(verdicts).toMatchObject([{ message: 'Passed.' }]);
  });

  test('needs at most twenty processes for a test with forty nodes', async () => {
    const programs = await startingOnly(20);
    const verdicts = await graded('first-contact', [example('A1', 20)], { programs });
    expect(verdicts).toMatchObject([{ message: 'Passed.' }]);
  });

  test('is not accused of sharing memory if the machine cannot start a process', async () => {
    const programs = await startingOnly(4);
    const verdicts = await graded('first-contact', [example('A1', 1)], { programs });
    expect(verdicts).toMatchObject([{ status: 'error', why: 'machine' }]);
  });

  test('is not run apart in a test without nodes', async () => {
    const programs = await startingOnly(2);
    const verdicts = await graded('first-contact', [example('A1', 0)], { programs });
    expect(verdicts).toMatchObject([{ message: 'Passed.' }]);
  });
});
