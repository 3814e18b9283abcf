import { expect, test } from 'vitest';
import {
  hostNode,
  Node,
  readTrace,
  sentence,
  Simulation,
  TraceText,
  TraceWriter,
} from '../src/index.ts';

function sentenceAfter(change: (queue: { id: number }[]) => unknown): string {
  class Waiter extends Node<never> {
    queue = Array.from({ length: 50 }, (_, id) => ({ id }));

    override onStart(): void {
      this.setTimer('go', 1);
    }

    override onTimer(): void {
      change(this.queue);
    }
  }
  const text = new TraceText();
  const nodes = [
    { id: 'n1', create: (context: Parameters<typeof hostNode>[1]) => hostNode(Waiter, context) },
  ];
  const simulation = new Simulation({ seed: 1, nodes, record: new TraceWriter(text) });
  simulation.runFor(2);
  simulation.close();
  const { trace } = readTrace(text.toString());
  return trace?.events.map((event) => sentence(event, trace)).at(-1) ?? '';
}

test('items that only move up or down in a list are no changes', () => {
  expect(sentenceAfter((queue) => queue.shift())).toMatch(/fired: queue 50 → 49 items$/);
  expect(sentenceAfter((queue) => queue.splice(9, 0, { id: -1 }))).toMatch(
    /fired: queue 50 → 51 items$/,
  );
});

test('items that change while their list shrinks are changes', () => {
  expect(sentenceAfter((queue) => queue.splice(0, 2, { id: 99 }))).toContain('queue[0].id 0 → 99');
});
