// A test often waits until a moment. Slower code may have passed that moment already.
import { expect, test } from 'vitest';
import { subjectOf } from '../src/index.ts';
import { counter } from './counter.ts';

test('a wait for a moment that has passed takes no time, and reaches no limit', async () => {
  const cluster = subjectOf(counter).cluster({ nodes: { c1: 'client', s1: 'server' } });
  await cluster.runFor(100);
  await cluster.runFor(80 - cluster.nowMs);
  expect(cluster.nowMs).toBe(100);
  await expect(cluster.runUntil(() => false, { withinMs: -20, what: 'an answer' })).rejects.toThrow(
    'this did not happen within 0 ms: an answer',
  );
});
