import fc from 'fast-check';
import { expect, test } from 'vitest';
import { explore, type Model } from '../src/index.ts';

/** Six counters without an end. Each step raises one of them. */
const counters = (
  holds: (counts: readonly number[]) => boolean | string,
): Model<number[], number> => ({
  name: 'counters',
  initialStates: () => [[0, 0, 0, 0, 0, 0]],
  actions: () => [0, 1, 2, 3, 4, 5],
  next: (counts, at) => counts.with(at, (counts[at] ?? 0) + 1),
  properties: [{ kind: 'always', name: 'small', holds }],
});

const firstIsSmall = counters(([first = 0, second]) => first < 30 || `the second is ${second}`);

test('dives find a violation that lies too deep for as many states breadth first', () => {
  const verdictOf = (strategy: 'breadth' | 'dives') =>
    explore(firstIsSmall, { strategy, states: 20_000 }).properties[0]?.verdict;
  expect([verdictOf('breadth'), verdictOf('dives')]).toEqual(['unknown', 'violated']);
});

test('a counterexample keeps only the steps that it needs, and the reason is that of its last state', () => {
  fc.assert(
    fc.property(fc.nat(), (seed) => {
      const [small] = explore(firstIsSmall, { strategy: 'dives', seed }).properties;
      expect(small?.why).toBe('the second is 0');
      expect(small?.run?.steps.map(({ state }) => state.join())).toEqual(
        Array.from({ length: 31 }, (_, first) => `${first},0,0,0,0,0`),
      );
    }),
    { seed: 1, numRuns: 5 },
  );
});

test('dives depend only on their seed', () => {
  const endless = counters(() => true);
  const countsOf = (seed: number) => {
    const { generated, depth } = explore(endless, { strategy: 'dives', seed, states: 5000 });
    return [generated, depth];
  };
  expect(countsOf(1)).toEqual(countsOf(1));
  expect(countsOf(2)).not.toEqual(countsOf(1));
});

test('a bound on depth ends each dive', () => {
  const result = explore(firstIsSmall, { strategy: 'dives', depth: 4 });
  expect(result).toMatchObject({ complete: false, bound: 'depth', depth: 4, distinct: 84 });
});
