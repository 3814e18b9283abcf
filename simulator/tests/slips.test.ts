// A slip must not give a run without its faults, or a goal that is reached at once.
import { expect, test } from 'vitest';
import { hostNode, Node, Simulation } from '../src/index.ts';

class Idle extends Node<never> {}

const simulation = (more: object = {}) =>
  new Simulation({
    seed: 1,
    nodes: [{ id: 'n1', create: (context) => hostNode(Idle, context) }],
    ...more,
  });

test.each([
  { fault: [] },
  { netwrok: {} },
  { lossProbability: 1 },
  { network: { lossProbabilty: 1 } },
])('refuses %j', (options) => {
  expect(() => simulation(options)).toThrow('has no option');
});

test('options may carry fields of their caller', () => {
  expect(() => simulation({ title: 'a run' })).not.toThrow();
});

test('refuses an async goal', () => {
  const goal = (async () => false) as never;
  expect(() => simulation().run({ goal })).toThrow('returned a promise');
  expect(() => simulation().runUntil(goal, 1)).toThrow('returned a promise');
});
