import { join } from 'node:path';
import { labTest } from '@netsplit/harness';
import { expect, onTestFinished, test } from 'vitest';
import { gradeSubmission } from '../../src/index.ts';
import { canJail } from '../jail/can-jail.ts';
import { labOf } from '../jail/two-hosts.ts';

const start = labTest({
  id: 'A1',
  title: 'a node starts',
  reading: { work: 'saltzer-1984', section: '1' },
  run: (subject) => subject.cluster({ nodes: { p1: 'prober' } }).runFor(1),
});

/** The verdict on a node that saves this value, with a limit of 1 MiB. */
async function verdictOn(value: string) {
  const { labDir, clear } = labOf(`
import { Node } from '@netsplit/simulator/node';
export const called = (): number => 0;
export class Prober extends Node<never> {
  override onStart(): void { this.disk.write('key', ${value}); }
}`);
  onTestFinished(clear);
  const { verdicts } = await gradeSubmission({
    submission: join(labDir, 'src'),
    lab: 'probes',
    labDir,
    tests: [start],
    seeds: [1, 2],
    samples: 0,
    limits: { clusterMiB: 1 },
  });
  return verdicts[0];
}

test.skipIf(!canJail)('a text of 300 kB is no flood', async () => {
  expect(await verdictOn("'x'.repeat(300_000)")).toMatchObject({ status: 'passed' });
});

test.skipIf(!canJail)('300 kB of empty objects are a flood, and get no second seed', async () => {
  expect(await verdictOn('Array.from({ length: 100_000 }, () => ({}))')).toMatchObject({
    why: 'flood',
    seeds: [{ status: 'failed' }, { status: 'not-run' }],
  });
});
