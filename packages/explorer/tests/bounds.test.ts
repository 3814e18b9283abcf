import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { twoPhaseCommit } from '../models/two-phase-commit.ts';
import { explore, ModelSpace, Search, type SearchOptions } from '../src/index.ts';

const committing = (options: SearchOptions) => explore(twoPhaseCommit(4), options);
const verdicts = (options: SearchOptions) =>
  committing(options).properties.map(({ verdict }) => verdict);

/** A model without an end, whose states fill the heap of a small process. */
const ENDLESS = `
  import { explore } from '@netsplit/explorer';
  const { distinct, bound, properties } = explore({
    name: 'grows',
    initialStates: () => [{ n: 0, log: '' }],
    actions: () => [0, 1, 2, 3, 4, 5, 6, 7],
    next: ({ n, log }, action) => ({ n: n + 1, log: log + 'a long text '.repeat(100) + action }),
    properties: [{ kind: 'sometimes', name: 'goes far', holds: ({ n }) => n === 3 }],
  });
  console.log(JSON.stringify([distinct > 1000, bound, properties[0].verdict]));
`;

test('a search without bounds ends before the heap does, and keeps what it found', () => {
  const options = ['--max-old-space-size=80', '--input-type=module', '-e'];
  const cwd = import.meta.dirname;
  const said = execFileSync(process.execPath, [...options, ENDLESS], { cwd, encoding: 'utf8' });
  expect(JSON.parse(said)).toEqual([true, 'memory', 'holds']);
});

describe('a bound', () => {
  test('on states ends the search at exactly this number, unless there are no more', () => {
    const ended = committing({ states: 1000 });
    expect(ended).toMatchObject({ distinct: 1000, complete: false, bound: 'states' });
    expect(ended.properties[0]).toMatchObject({
      verdict: 'unknown',
      why: 'there are more states than the bound on states',
    });
    expect(committing({ states: 1568 })).toMatchObject({ distinct: 1568, complete: true });
    expect(verdicts({ states: 1500 })).toEqual(['unknown', 'unknown', 'unknown']);
  });

  test.each(['breadth', 'depth'] as const)(
    'on depth, %s first, counts only if there are more states',
    (strategy) => {
      const ended = committing({ depth: 13, strategy });
      expect(ended).toMatchObject({ complete: false, bound: 'depth', depth: 13 });
      expect(ended.distinct).toBeLessThan(1568);
      const whole = committing({ depth: 14, strategy });
      expect(whole).toMatchObject({ distinct: 1568, complete: true, depth: 14 });
      expect(whole.bound).toBeUndefined();
      if (strategy === 'breadth') expect(whole.generated).toBe(8258);
    },
  );

  test('on memory ends the search', () => {
    expect(explore(twoPhaseCommit(7), { memoryBytes: 8_000_000 })).toMatchObject({
      complete: false,
      bound: 'memory',
    });
  });

  test('on time ends the search', () => {
    expect(explore(twoPhaseCommit(8), { timeMs: 1 })).toMatchObject({
      complete: false,
      bound: 'time',
    });
  });

  test('keeps earlier verdicts', () => {
    expect(verdicts({ states: 1567 })).toEqual(['unknown', 'holds', 'unknown']);
  });

  test('of kind stopped leaves a result', () => {
    const search = new Search(new ModelSpace(twoPhaseCommit(8)));
    expect(search.advance(1)).toBe(true);
    search.stop();
    expect(search.advance(1)).toBe(false);
    const result = search.result();
    expect(result).toMatchObject({ complete: false, bound: 'stopped' });
    expect(result.distinct).toBeGreaterThan(0);
  });
});

describe('random walks', () => {
  test('depend only on their seed', () => {
    const walk = (seed: number) => {
      const { distinct, generated } = committing({ strategy: 'random', seed, walks: 20 });
      return [distinct, generated];
    };
    expect(walk(1)).toEqual(walk(1));
    expect(walk(2)).not.toEqual(walk(1));
  });

  test('can find a state, but never prove its absence', () => {
    const { properties, bound, complete } = committing({ strategy: 'random', walks: 2000 });
    expect(bound).toBe('walks');
    expect(complete).toBe(false);
    expect(properties.map(({ verdict }) => verdict)).toEqual(['unknown', 'holds', 'unknown']);
    expect(properties[1]?.run?.steps.at(-1)?.state).toMatchObject({
      managers: ['committed', 'committed', 'committed', 'committed'],
    });
  });
});
