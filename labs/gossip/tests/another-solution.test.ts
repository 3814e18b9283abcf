import { labTest, loadSubject, runTests, type Cluster } from '@netsplit/harness';
import { registerSeeds } from '@netsplit/harness/vitest';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { tests } from './index.ts';
import { expectAgreement } from './part-b/agreement.ts';
import { allAgree, remove, replicas, write, type Replicas } from './replicas.ts';

// The tests must accept every correct solution, with any seed. This file adds another solution and another seed.
const labDir = join(import.meta.dirname, '..');

describe('a solution of another structure', () => {
  registerSeeds({
    tests,
    seeds: [2],
    subject: () => loadSubject({ labDir, source: 'another-solution' }),
  });
});

type AntiEntropy = Replicas extends Cluster<infer P> ? P : never;

// Random cases rarely have this run, which every correct solution may have.
it('B10 allows an old item that arrives just as all copies agree', async () => {
  const test = labTest<AntiEntropy>({
    id: 'B10',
    title: 'an old copy comes back on a network with one delay',
    reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
    guide: 'The reference must pass.',
    run: async (subject) => {
      for (let seed = 1; seed <= 60; seed++) {
        const cluster = replicas(subject, 4, { seed });
        cluster.partition(['s1', 's2', 's3'], ['s4']);
        cluster.request('s4', write('tea', 'old'));
        cluster.request('s1', remove('tea'), { atMs: 500 });
        await cluster.runFor(25_500);
        cluster.heal();
        await cluster.runUntil(() => allAgree(cluster), { withinMs: 100_000, what: 'all agree' });
        await expectAgreement(cluster);
      }
    },
  });
  const subject = await loadSubject({
    labDir,
    source: 'solution',
  });
  const [result] = await runTests({ tests: [test], subject, twice: false });
  expect(result?.failure?.violation.sentence).toBeUndefined();
  expect(result?.status).toBe('passed');
});
