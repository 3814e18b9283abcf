import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore, type Model, type Property, type SearchOptions } from '../src/index.ts';
import { oracle } from './oracle.ts';
import { peterson } from './systems/peterson.ts';

/** A model given by the edges of its graph. States are numbers, and the first one is initial. */
function graph(
  edges: readonly (readonly number[])[],
  properties: readonly Property<{ readonly at: number }>[] = [],
): Model<{ readonly at: number }, number> {
  return {
    name: 'a graph',
    initialStates: () => [{ at: 0 }],
    actions: ({ at }) => edges[at] ?? [],
    next: (_, to) => ({ at: to }),
    properties,
  };
}

const eventually = (...goals: readonly number[]): Property<{ readonly at: number }>[] => [
  { kind: 'eventually', name: 'gets there', holds: ({ at }) => goals.includes(at) || `at ${at}` },
];

function verdict(edges: readonly (readonly number[])[], ...goals: readonly number[]) {
  const [property] = explore(graph(edges, eventually(...goals))).properties;
  const run = property?.run;
  return {
    verdict: property?.verdict,
    ...(run === undefined
      ? {}
      : {
          run: run.steps.map(({ state }) => state.at),
          ...(run.loopsTo === undefined ? {} : { loopsTo: run.loopsTo }),
        }),
  };
}

describe('an eventually property', () => {
  test('fails at a dead end, with a shortest run', () => {
    expect(verdict([[1, 2], [3], [4], [4], []], 9)).toEqual({
      verdict: 'violated',
      run: [0, 2, 4],
    });
  });

  test('holds if every run reaches a goal', () => {
    expect(verdict([[1, 2], [3], [3], [0, 3]], 1, 2)).toEqual({ verdict: 'holds' });
  });

  test('fails in a loop, and names its start', () => {
    expect(verdict([[1], [2, 4], [3], [1], []], 4)).toEqual({
      verdict: 'violated',
      run: [0, 1, 2, 3],
      loopsTo: 1,
    });
  });

  test('fails if a run avoids the goal, even if it joins one that does not', () => {
    // 0 → 1 (goal) → 3, and 0 → 2 → 3: whether the goal came before 3 depends on the path.
    expect(verdict([[1, 2], [3], [3], []], 1)).toEqual({ verdict: 'violated', run: [0, 2, 3] });
  });

  test('ignores transitions that change nothing', () => {
    expect(verdict([[0, 1], [1]], 1)).toEqual({ verdict: 'holds' });
    expect(verdict([[0, 1], [1]], 9)).toEqual({ verdict: 'violated', run: [0, 1] });
  });

  test('holds if the initial state satisfies it', () => {
    expect(verdict([[1], [0]], 0)).toEqual({ verdict: 'holds' });
  });

  test('fails with a complete loop', () => {
    const run = explore(peterson(), { keepGoing: true }).properties[1]?.run;
    const { next } = peterson();
    expect(run?.loopsTo).toBeDefined();
    const steps = run?.steps ?? [];
    for (const [at, { state, action }] of steps.entries()) {
      expect(state.at[0]).not.toBe('critical');
      if (at > 0) expect(next(steps[at - 1]?.state ?? state, action ?? 0)).toEqual(state);
    }
    const last = steps.at(-1)?.state;
    const again = steps[run?.loopsTo ?? 0]?.state;
    expect([0, 1].some((who) => last && fcEqual(next(last, who === 0 ? 0 : 1), again))).toBe(true);
  });

  test('is unknown beyond a bound, but violations within it count', () => {
    const long = Array.from({ length: 50 }, (_, at) => [at + 1]);
    const options: SearchOptions = { states: 20 };
    const [beyond] = explore(graph(long, eventually(99)), options).properties;
    expect(beyond).toMatchObject({ verdict: 'unknown' });
    const [within] = explore(
      graph([[1, 2], [], ...long.slice(2)], eventually(99)),
      options,
    ).properties;
    expect(within).toMatchObject({ verdict: 'violated' });
  });
});

describe('the kept transitions of a long chain', () => {
  const LENGTH = 40_000;
  const chain = Array.from({ length: LENGTH }, (_, at) => [at, at + 1]);

  function searched(properties: ReturnType<typeof eventually>, options: SearchOptions = {}) {
    const model = graph(chain, properties);
    let calls = 0;
    const next: typeof model.next = (state, to) => {
      calls += 1;
      return model.next(state, to);
    };
    const result = explore({ ...model, next }, options);
    return { calls, bytes: result.bytes, verdict: result.properties[0]?.verdict };
  }

  test('decide an eventually property without running the model again', () => {
    const { calls, verdict } = searched(eventually(LENGTH));
    expect(verdict).toBe('holds');
    expect(calls).toBe(searched([]).calls);
  });

  test('are given up before the bound on memory ends the search', () => {
    const without = searched([]);
    const { calls, verdict } = searched(eventually(LENGTH), { memoryBytes: without.bytes + 1000 });
    expect(verdict).toBe('holds');
    expect(calls).toBeGreaterThan(without.calls);
  });
});

const fcEqual = (one: unknown, other: unknown): boolean =>
  fc.stringify(one) === fc.stringify(other);

describe('the search of random graphs', () => {
  const node = fc.nat(9);
  const edges = fc.array(fc.uniqueArray(node, { maxLength: 3 }), { minLength: 1, maxLength: 10 });
  const goals = fc.uniqueArray(node, { maxLength: 4 });

  test.each(['breadth', 'depth', 'dives'] as const)(
    'the strategy %s agrees with a simple implementation',
    (strategy) => {
      fc.assert(
        fc.property(edges, goals, goals, (edges, goals, bad) => {
          const model = graph(edges, [
            ...eventually(...goals),
            { kind: 'always', name: 'none bad', holds: ({ at }) => !bad.includes(at) },
            { kind: 'sometimes', name: 'reaches bad', holds: ({ at }) => bad.includes(at) },
          ]);
          const plainly = oracle(model);
          const found = explore(model, { strategy, keepGoing: true });
          expect(found.properties.map(({ verdict }) => verdict)).toEqual(
            plainly.verdicts.map((holds) => (holds ? 'holds' : 'violated')),
          );
          expect([found.distinct, found.generated]).toEqual([plainly.distinct, plainly.generated]);
          if (strategy === 'breadth') expect(found.depth).toBe(plainly.depth);
        }),
        { seed: 1, numRuns: 2000 },
      );
    },
  );

  test('depth first with a bound on depth finds the same states as breadth first', () => {
    fc.assert(
      fc.property(edges, fc.integer({ min: 1, max: 8 }), (edges, depth) => {
        const [breadth, deep] = (['breadth', 'depth'] as const).map((strategy) => {
          const { distinct, complete, bound } = explore(graph(edges), { depth, strategy });
          return { distinct, complete, bound };
        });
        expect(deep).toEqual(breadth);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });
});

test('random walks that find an escape give one reason for their end', () => {
  const { bound, properties } = explore(
    {
      name: 'one step',
      initialStates: () => [0],
      actions: () => ['step'],
      next: (state: number) => (state === 0 ? 1 : undefined),
      properties: [
        { kind: 'always', name: 'small', holds: (state: number) => state < 2 },
        { kind: 'eventually', name: 'two', holds: (state: number) => state === 2 },
      ],
    },
    { strategy: 'random', seed: 1 },
  );
  expect(bound).toBe('walks');
  expect(properties.map(({ verdict }) => verdict)).toEqual(['unknown', 'violated']);
  expect(properties[0]?.why).toBe('random walks visit only some of the states');
});
