import { expect, test } from 'vitest';
import { oddityOf } from '../src/hunt/oddity.ts';

const adding = (...amounts: number[]) => ({
  seed: 1,
  nodes: { c1: 'client' },
  network: {},
  faults: [],
  durationMs: 100,
  operations: amounts.map((amount) => ({ atMs: 0, node: 'c1', request: { kind: 'add', amount } })),
});

test.for([
  [-2, [1, 5], 'requests[0].request.amount is -2, and theirs are never negative'],
  [1.5, [1, 5], 'requests[0].request.amount is 1.5, and theirs are whole numbers'],
  [900, [1, 5], undefined],
  [-2.5, [-1, 0.5], undefined],
] as const)('the amount %d in a plan, beside cases with %j', ([amount, drawn, oddity]) => {
  expect(oddityOf(adding(amount), [adding(...drawn)])).toBe(oddity);
});
