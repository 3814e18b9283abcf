import { Node } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { labTest, runTests, subjectOf } from '../src/index.ts';

class Idle extends Node<never> {}

test.each([
  [500, true],
  [10, false],
])('a heal at 50 ms ends a link fault of %i ms: %s', async (forMs, isTold) => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle', n2: 'idle' } });
      cluster.inject({ kind: 'link', atMs: 0, from: 'n1', to: 'n2', delayMs: 9, forMs });
      cluster.inject({ kind: 'heal', atMs: 50 });
      const asked = cluster.request('n1', 'hello', { atMs: 60 });
      await cluster.runUntil(() => asked.answered, { withinMs: 100, what: 'n1 answers' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.text).toContain('the link from n1 to n2');
  expect(result?.failure?.text.includes('the network heals')).toBe(isTold);
});

test('a script shows the values in the steps of a request', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle' } });
      const asked = cluster.request('n1', { kind: 'do', steps: [{ kind: 'read', key: 'x' }] });
      await cluster.runUntil(() => asked.answered, { withinMs: 100, what: 'n1 answers' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.script).toEqual(['at 0 ms n1 is asked do(steps [read(key x)])']);
});

test('a fault that comes again and again takes one line', async () => {
  const failing = labTest({
    id: 'A1',
    title: 'a request is answered',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'idle', n2: 'idle' } });
      for (const atMs of [10, 20, 30, 40, 50]) {
        cluster.inject({ kind: 'link', atMs, from: 'n1', to: 'n2', delayMs: 9, forMs: 5 });
      }
      await cluster.runUntil(() => false, { withinMs: 100, what: 'n1 is done' });
    },
  });
  const [result] = await runTests({ tests: [failing], subject: subjectOf({ idle: Idle }) });
  expect(result?.failure?.script).toEqual([
    expect.stringMatching(/^from 10 to 50 ms .*, 5 times$/),
  ]);
});
