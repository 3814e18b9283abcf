import { describe, expect, test } from 'vitest';
import { labTest, runTests, subjectOf, type LabTest } from '../src/index.ts';
import { atMostOnce } from './at-most-once.ts';
import { counter, type Counter } from './counter.ts';

const passing = (id: string): LabTest =>
  labTest<Counter>({
    id,
    part: 'A',
    title: 'a client is answered',
    reading: { work: 'waldo-1994', section: '§4' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
      const add = cluster.request('c1', { kind: 'add' });
      await cluster.runUntil(() => add.answered, { withinMs: 100, what: 'an answer' });
    },
  });

const subject = subjectOf(counter);

describe('a run of tests', () => {
  test('reports each result when it is there, and returns all of them', async () => {
    const told: string[] = [];
    const results = await runTests({
      tests: [passing('A1'), passing('A2'), atMostOnce()],
      subject,
      runs: 10,
      onStart: ({ id }) => told.push(`${id} starts`),
      onProgress: ({ id }, { runs, of }) => runs === of && told.push(`${id} ran ${runs}`),
      onResult: ({ id, status }) => told.push(`${id} ${status}`),
    });
    expect(told).toEqual([
      'A1 starts',
      'A1 passed',
      'A2 starts',
      'A2 passed',
      'B2 starts',
      'B2 ran 10',
      'B2 passed',
    ]);
    expect(results[0]).toMatchObject({ id: 'A1', kind: 'example', runs: 1, operations: 1 });
    expect(results[2]).toMatchObject({
      id: 'B2',
      kind: 'property',
      runs: 10,
      storms: 10,
      clusters: 20,
    });
  });

  test('reads the part of a test from its id, unless the test names one', () => {
    const spec = { title: 'a test', reading: { work: 'waldo-1994', section: '§4' } };
    const partOf = (test: { id: string; part?: string }): string =>
      labTest({ ...spec, ...test, run: () => Promise.resolve() }).part;
    expect([{ id: 'B13' }, { id: 'E2.4' }, { id: 'A1', part: 'C' }].map(partOf)).toEqual([
      'B',
      'E2',
      'C',
    ]);
  });

  test('gives an example the seed of the run', async () => {
    const [one] = await runTests({ tests: [passing('A1')], subject, seed: 1 });
    const [again] = await runTests({ tests: [passing('A1')], subject, seed: 1 });
    const [other] = await runTests({ tests: [passing('A1')], subject, seed: 2 });
    expect(again?.fingerprint).toBe(one?.fingerprint);
    expect(other?.fingerprint).not.toBe(one?.fingerprint);
  });

  test('stops after the current test when it is aborted', async () => {
    const stop = new AbortController();
    const results = await runTests({
      tests: [passing('A1'), passing('A2')],
      subject,
      signal: stop.signal,
      onResult: () => stop.abort(),
    });
    expect(results.map(({ id }) => id)).toEqual(['A1']);
  });

  test('goes on after an error in a test itself', async () => {
    const broken: LabTest = { ...passing('A1'), run: () => Promise.reject(new Error('oops')) };
    const results = await runTests({ tests: [broken, passing('A2')], subject });
    expect(results.map(({ status }) => status)).toEqual(['failed', 'passed']);
    expect(results[0]?.failure?.advice).toContain('the mistake is in the test');
  });
});
