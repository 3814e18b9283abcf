import { join } from 'node:path';
import { clusterExploration, type LabTest } from '@netsplit/harness';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type GradeOptions, gradeSubmission } from '../../src/index.ts';
import { canJail } from '../jail/can-jail.ts';
import { labOf } from '../jail/two-hosts.ts';

/** A copy of this node takes 2 MB of memory, and its state 40 kB of text. */
const prober = (onStart: string): string => `
import { Node } from '@netsplit/simulator/node';
export const called = (): number => 0;
export class Prober extends Node<number, null, null> {
  rows: number[][] = Array.from({ length: 10_000 }, () => [0]);
  firings = 0;
  override onStart(): void { ${onStart} }
  override onMessage(): void {}
  override onTimer(): void { if (++this.firings < 8) this.setTimer('tick', 1); }
}`;

const search = (id: string, { meetsGoal = true } = {}): LabTest =>
  clusterExploration({
    id,
    title: 'a search',
    reading: { work: 'saltzer-1984', section: '1' },
    guide: '',
    violates: 'nothing',
    explore: {
      nodes: { p1: 'prober' },
      properties: [
        { kind: 'always', name: 'anything', holds: () => true },
        { kind: 'sometimes', name: 'a goal', holds: () => meetsGoal },
      ],
    },
    inTime: async () => {},
  });

async function graded(onStart: string, tests: LabTest[], options: Partial<GradeOptions>) {
  const { labDir, clear } = labOf(prober(onStart));
  onTestFinished(clear);
  const submission = join(labDir, 'src');
  const all = { submission, lab: 'probes', labDir, tests, seeds: [1], ...options };
  return (await gradeSubmission(all)).verdicts;
}

test('a search that passes runs once, and counts for all seeds', async () => {
  const one = search('A1');
  const run = vi.fn<LabTest['run']>(one.run);
  const [verdict] = await graded('', [{ ...one, run }], { host: 'direct', seeds: [4, 7] });
  expect(verdict?.seeds).toMatchObject([
    { seed: 4, status: 'passed' },
    { seed: 7, status: 'passed' },
  ]);
  expect(run).toHaveBeenCalledTimes(1);
});

test('a search that passes only by its scene in virtual time runs with each seed', async () => {
  const one = search('A1', { meetsGoal: false });
  const run = vi.fn<LabTest['run']>(one.run);
  await graded('', [{ ...one, run }], { host: 'direct', seeds: [4, 7] });
  expect(run.mock.calls.map(([, { seed }]) => seed)).toEqual([4, 7]);
});

test.skipIf(!canJail)('the nodes of earlier searches take no memory from a test', async () => {
  const tests = ['A1', 'A2', 'A3', 'A4', 'A5', 'A6'].map((id) => search(id));
  const verdicts = await graded("this.setTimer('tick', 1);", tests, { limits: { heapMiB: 64 } });
  expect(verdicts.map(({ message }) => message)).toEqual(tests.map(() => 'Passed.'));
});

test.skipIf(!canJail)('steps that lead to a known state are no flood', async () => {
  const sends = 'for (let at = 0; at < 40; at++) this.send(this.id, at);';
  const verdicts = await graded(sends, [search('A1')], { limits: { clusterMiB: 1 } });
  expect(verdicts).toMatchObject([{ message: 'Passed.' }]);
});
