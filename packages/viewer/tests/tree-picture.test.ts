import {
  digestOf,
  hostNode,
  Node,
  readTrace,
  Simulation,
  TraceText,
  TraceWriter,
} from '@netsplit/simulator';
import { expect, test } from 'vitest';
import { TreeFacts } from '../src/model/picture/tree.ts';

/** Outputs each request as an item. The parent of `abc` is `ab`. */
class Climber extends Node<object, string, never, { at: object }> {
  override onRequest(_request: string, id: string): void {
    this.output('at', { id, parent: id.slice(0, -1) });
  }
}

function treeOf(
  moves: readonly (readonly [node: string, id: string])[],
  Class = Climber,
  more = {},
): TreeFacts {
  const text = new TraceText();
  const simulation = new Simulation({
    seed: 1,
    nodes: ['n1', 'n2'].map((id) => ({ id, create: (context) => hostNode(Class, context) })),
    record: new TraceWriter(text),
  });
  for (const [node, id] of moves) simulation.request(node, id);
  simulation.runFor(1);
  simulation.close();
  const { trace } = readTrace(text.toString());
  if (trace === undefined) throw new Error('the trace cannot be read');
  const fields = { id: '$id', parent: '$parent', label: '$id', ...more };
  return new TreeFacts({ draw: 'tree', title: 'Tree', output: 'at', ...fields }, { trace });
}

test('a fork gets its own row, and a branch is abandoned when its last node leaves', () => {
  const tree = treeOf([
    ['n1', 'a'],
    ['n1', 'ab'],
    ['n2', 'ac'],
    ['n1', 'ac'],
  ]);
  expect(tree.at(1)).toBeUndefined();
  expect(tree.at(5)?.items).toMatchObject([
    { id: 'a', column: 0, row: 0, nodes: [], isAbandoned: false },
    { id: 'ab', column: 1, row: 0, nodes: [], isAbandoned: true },
    { id: 'ac', column: 1, row: 1, parentRow: 0, nodes: ['n1', 'n2'], isNew: true },
  ]);
  expect(tree.at(4)?.items[1]).toMatchObject({ nodes: ['n1'], isAbandoned: false });
});

test('a long chain shows its end', () => {
  const tree = treeOf(Array.from({ length: 20 }, (_, at) => ['n1', 'a'.repeat(at + 1)]));
  expect(tree.at(99)?.items.map(({ id }) => id.length)).toEqual([14, 15, 16, 17, 18, 19, 20]);
});

test('an ancestor at which no node has stood is drawn from its message', () => {
  const block = (name: string): object => ({
    name,
    parent: name === '' ? '' : digestOf(block(name.slice(0, -1))),
  });
  class Miner extends Node<object, string, never, { at: object }> {
    override onRequest(_request: string, name: string): void {
      if (this.id === 'n2') this.send('n1', { kind: 'block', block: block(name) });
      else this.output('at', { id: digestOf(block(name)), block: block(name) });
    }
    override onMessage(): void {}
  }
  const ancestors = { message: 'block', digestOf: '$block' };
  const tree = treeOf(
    [
      ['n1', 'a'],
      ['n2', 'ab'],
      ['n2', 'abc'],
      ['n2', 'ax'],
      ['n1', 'abcd'],
    ],
    Miner,
    { parent: '$block.parent', label: '$block.name', ancestors },
  );
  expect(tree.at(99)?.items).toMatchObject(
    ['a', 'ab', 'abc', 'abcd'].map((label, column) => ({
      label,
      column,
      row: 0,
      isAbandoned: false,
    })),
  );
});
