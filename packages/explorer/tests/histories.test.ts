import { hostNode, Node } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { exploreCluster, type ExploredCluster } from '../src/index.ts';

/** Does two operations. Each begins and ends in an event of its own. */
class Caller extends Node<never, never, never, { call: string; done: string }> {
  steps = 0;

  override onStart(): void {
    this.onTimer();
  }

  override onTimer(): void {
    this.output(this.steps % 2 === 0 ? 'call' : 'done', 'read');
    this.steps += 1;
    if (this.steps < 3) this.setTimer('next', 1);
  }
}

function verdictOf(holds: ExploredCluster['properties'][number]['holds']): string | undefined {
  return exploreCluster({
    nodes: ['a', 'b'].map((id) => ({ id, create: (context) => hostNode(Caller, context) })),
    operations: { begin: 'call', end: 'done' },
    timers: 4,
    properties: [{ kind: 'sometimes', name: 'it happens', holds }],
  }).properties[0]?.verdict;
}

test('an operation sees the finished ones of a node with an equal history', () => {
  const verdict = verdictOf(({ histories }) =>
    Object.values(histories).every(
      ([, , second]) => second?.kind === 'begin' && Object.keys(second.seen).length === 1,
    ),
  );
  expect(verdict).toBe(verdictOf(() => true));
});

/** Each timer outputs its own name and a count, and fires twice. */
class Counter extends Node<never, never, never, { count: [string, number]; done: null }> {
  counts = { x: 0, y: 0 };

  override onStart(): void {
    this.setTimer('y', 1);
    this.setTimer('x', 1);
  }

  override onTimer(name: 'x' | 'y'): void {
    this.counts[name] += 1;
    this.output('count', [name, this.counts[name]]);
    if (this.counts[name] < 2) this.setTimer(name, 1);
    else if (name === 'y') this.output('done', null);
  }
}

test('a history keeps the latest output of each key, so their order makes no state', () => {
  const ends = new Set<string>();
  const counters: ExploredCluster = {
    nodes: [{ id: 'a', create: (context) => hostNode(Counter, context) }],
    timers: 4,
    outputs: ['count', 'done'],
    properties: [],
  };
  const keyed = exploreCluster({
    ...counters,
    outputKey: (output, data) => (output === 'count' ? (data as string[])[0] : undefined),
    properties: [
      {
        kind: 'always',
        name: 'the ends are noted',
        holds: ({ nodes, histories }) => {
          if (nodes.a?.timers.length === 0) ends.add(JSON.stringify(histories.a));
          return true;
        },
      },
    ],
  });
  expect(exploreCluster(counters).distinct).toBe(19);
  expect(keyed.distinct).toBe(9);
  expect([...ends].map((end) => JSON.parse(end))).toEqual([
    [
      { kind: 'output', output: 'count', data: ['x', 2] },
      { kind: 'output', output: 'count', data: ['y', 2] },
      { kind: 'output', output: 'done', data: null },
    ],
  ]);
});
