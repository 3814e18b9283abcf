// A verdict is about the system that its user meant, or there is none.
import { hostNode, Node, type NodeClass } from '@netsplit/simulator';
import { expect, test, vi } from 'vitest';
import {
  ClusterSpace,
  type ClusterState,
  explore,
  exploreCluster,
  type ExploredCluster,
  Search,
} from '../src/index.ts';

class Sender extends Node<number, number> {
  override onRequest(): void {
    this.send('b', 1);
    this.send('b', 2);
  }
}

class Receiver extends Node<number> {
  got = 0;

  override onMessage(): void {
    this.got += 1;
  }
}

const cluster = (more: object, receiver: NodeClass = Receiver): ExploredCluster => ({
  nodes: [
    { id: 'a', create: (context) => hostNode(Sender, context) },
    { id: 'b', create: (context) => hostNode(receiver, context) },
  ],
  requests: [{ node: 'a', request: 1 }],
  properties: [],
  ...more,
});
const search = (more: object, receiver?: NodeClass) => exploreCluster(cluster(more, receiver));
const holds = ({ nodes }: ClusterState) => nodes['b']?.fields['got'] === 2;

test.each<[string, object]>([
  ['"invariant"', { properties: [{ kind: 'invariant', name: 'p', holds }] }],
  ['returned a promise', { properties: [{ kind: 'always', name: 'p', holds: async () => true }] }],
  ['no option "duplicate"', { faults: { duplicate: 1 } }],
  ['no option "drops"', { drops: 1 }],
  ['"never"', { faults: { restarts: 'never' } }],
  ['draws has 2', { draws: [0, 2] }],
  ['"lossy"', { network: 'lossy' }],
  ['"torn"', { faults: { disk: 'torn' } }],
  ['"c"', { faults: { partitions: [[['a'], ['c']]] } }],
  ['a list of groups', { faults: { partitions: [['a'], ['b']] } }],
])('refuses a cluster: %s', (words, more) => {
  expect(() => search(more)).toThrow(words);
});

test('refuses a misspelled option of a model or a search, and warns of an unknown one', () => {
  const model = {
    name: 'still',
    initialStates: () => [0],
    actions: () => [],
    next: () => 0,
    properties: [],
  };
  expect(() => explore({ ...model, keepOrder: true } as typeof model)).toThrow('"keepOrder"');
  expect(() => explore(model, { stratgey: 'depth' } as object)).toThrow('"stratgey"');
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  exploreCluster(cluster({}), { maxStates: 1 } as object);
  expect(warn.mock.calls.join()).toContain(
    'a search has no option "maxStates": it has depth, states',
  );
  warn.mockRestore();
});

test.each(['sometimes', 'eventually'])('the limit on messages does not violate %s', (kind) => {
  const properties = [{ kind, name: 'both arrive', holds }];
  expect(search({ properties }).properties[0]?.verdict).toBe('holds');
  expect(search({ properties, messages: 1 }).properties[0]?.verdict).toBe('unknown');
});

test('a search of a ClusterSpace knows of the limit on messages', () => {
  const limited = new Search(new ClusterSpace(cluster({ messages: 1 })));
  limited.advance();
  expect(limited.result()).toMatchObject({
    complete: false,
    bound: 'messages',
    properties: [{ verdict: 'unknown' }],
  });
});

class Impatient extends Node<number> {
  got = 0;

  override onMessage(_from: string, message: number): void {
    if (message === this.got + 1) this.got = message;
  }
}
const isStuck = ({ nodes, messages }: ClusterState) =>
  messages.length === 0 && nodes['b']?.fields['got'] === 1;

test.each([
  ['eventually', 'violated', holds],
  ['always', 'violated', (state: ClusterState) => !isStuck(state)],
  ['sometimes', 'holds', isStuck],
])('a message that a node ignores is gone: %s is %s', (kind, verdict, asked) => {
  const properties = [{ kind, name: 'p', holds: asked }];
  expect(search({ properties }, Impatient).properties[0]?.verdict).toBe(verdict);
});

test('eventually does not count on a crash', () => {
  class Sleeper extends Node<number> {
    got = 0;

    override onStart(): void {
      if (this.disk.read('started') === true) this.got = 2;
      this.disk.write('started', true);
      this.disk.sync();
    }
  }
  const { properties } = exploreCluster({
    nodes: [{ id: 'b', create: (context) => hostNode(Sleeper, context) }],
    faults: { crashes: 1 },
    properties: [{ kind: 'eventually', name: 'p', holds }],
  });
  expect(properties[0]).toMatchObject({ verdict: 'violated', run: { steps: { length: 1 } } });
});

test('notices state outside the node', () => {
  const seen = new Set<number>();
  class Leaky extends Node<number> {
    override onMessage(from: string, message: number): void {
      if (!seen.has(message)) this.send(from, message);
      seen.add(message);
    }
  }
  expect(() => search({}, Leaky)).toThrow('b behaved differently');
});

test('a private field is no violation', () => {
  class Secretive extends Node<number> {
    #got = 0;

    override onMessage(from: string): void {
      this.send(from, ++this.#got);
    }
  }
  expect(() => search({}, Secretive)).toThrow('cannot copy');
});

class Starter extends Node<number> {
  override onStart(): void {
    for (const number of [1, 2]) this.send('b', number);
  }
}

const started = (receiver: NodeClass): ExploredCluster['nodes'] => [
  { id: 'a', create: (context) => hostNode(Starter, context) },
  { id: 'b', create: (context) => hostNode(receiver, context) },
];

test('a node starts also if it sends more than the limit on messages', () => {
  const properties = [{ kind: 'eventually', name: 'p', holds }];
  const found = search({ nodes: started(Receiver), requests: [], messages: 1, properties });
  expect(found.properties[0]?.verdict).toBe('holds');
});

test('`allows` sees an empty network after messages that change nothing', () => {
  class Waiter extends Node<number> {
    got = 0;
    override onStart(): void {
      this.setTimer('wait', 1);
    }
    override onTimer(): void {
      this.got = 2;
    }
    override onMessage(): void {}
  }
  const allows: ExploredCluster['allows'] = ({ kind }, { messages }) =>
    kind !== 'timer' || messages.length === 0;
  const properties = [{ kind: 'sometimes', name: 'p', holds }];
  const found = search({ nodes: started(Waiter), requests: [], allows, properties });
  expect(found.properties[0]?.verdict).toBe('holds');
});

test('the draw 1 gives the largest integer of a range', () => {
  class Drawer extends Receiver {
    override onMessage(): void {
      this.got = this.random.integer(0, 2);
    }
  }
  const properties = [{ kind: 'sometimes', name: 'p', holds }];
  expect(search({ draws: [1], properties }, Drawer).properties[0]?.verdict).toBe('holds');
});

test('equal fields stay apart in a model that changes a structuredClone of its state', () => {
  const empty = () => ({ log: [] as number[] });
  const { properties } = explore({
    name: 'a primary that does not tell its backup',
    initialStates: () => [{ backup: empty(), primary: empty(), spare: empty() }],
    actions: ({ primary }) => (primary.log.length === 0 ? ['write'] : []),
    next(state) {
      const copy = structuredClone(state);
      copy.primary.log.push(1);
      return copy;
    },
    properties: [
      {
        kind: 'always',
        name: 'the backup has each write',
        holds: ({ primary, backup }) => primary.log.length === backup.log.length,
      },
    ],
  });
  expect(properties[0]?.verdict).toBe('violated');
  expect(properties[0]?.run?.steps.at(-1)?.state).toEqual({
    backup: empty(),
    primary: { log: [1] },
    spare: empty(),
  });
});

test('a model that changes the second of two equal fields is refused', () => {
  const changing = () =>
    explore({
      name: 'changes its state',
      initialStates: () => [{ first: [] as number[], second: [] as number[], steps: 0 }],
      actions: ({ steps }) => (steps === 0 ? ['step'] : []),
      next(state) {
        state.second[0] = 1;
        return { ...state, steps: 1 };
      },
      properties: [],
    });
  expect(changing).toThrow('change');
});
