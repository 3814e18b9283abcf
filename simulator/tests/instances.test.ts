// A field may hold an instance of a class whose fields are its whole state.
import { expect, test } from 'vitest';
import {
  dataOfFields,
  hashFields,
  Simulation,
  hostNode,
  copyState,
  diff,
  encodeFields,
  encodeState,
  equalStates,
  hashState,
  Node,
} from '../src/index.ts';
import { TrackedFields } from '../src/state/tracked-fields.ts';

class Log {
  entries: unknown[] = [];

  get size(): number {
    return this.entries.length;
  }

  add(entry: unknown): this {
    this.entries.push(entry);
    return this;
  }
}

class Journal extends Log {}

test('a copy has the methods of its class, and its own data', () => {
  const log = new Journal().add(new Log());
  const copy = copyState(log).add('b');
  expect([log.size, copy.size]).toEqual([1, 2]);
  expect(copy.entries[0]).toBeInstanceOf(Log);
  expect(copy.entries[0]).not.toBe(log.entries[0]);
});

test('a trace and a copy of the data name the class', () => {
  const data = { '@class': 'Journal', entries: [{ '@class': 'Log', entries: [] }] };
  expect(dataOfFields({ log: new Journal().add(new Log()) })['log']).toStrictEqual(data);
  expect(encodeState(new Journal().add(new Log()))).toStrictEqual(data);
});

test('equal instances have the same class and the same fields', () => {
  expect(equalStates(new Log(), new Log())).toBe(true);
  expect(hashState(new Log())).toEqual(hashState(new Log()));
  for (const other of [new Journal(), new Log().add(1), { entries: [] }]) {
    expect(equalStates(new Log(), other)).toBe(false);
    expect(hashState(new Log())).not.toEqual(hashState(other));
  }
});

test('a recording follows a field from one class to another', () => {
  const tracked = new TrackedFields({});
  let before = {};
  for (const log of [
    new Log(),
    new Log().add(1),
    new Journal().add(1),
    { entries: [] },
    new Log(),
    new Map(),
    new Log(),
  ]) {
    const now = encodeFields({ log });
    expect(tracked.update({ log })).toEqual(diff(before, now));
    expect(tracked.encoded).toEqual(now);
    before = now;
  }
});

class Secret {
  #count = 0;

  next(): number {
    return ++this.#count;
  }
}

test.each([
  [
    'a private member of a base class',
    new (class Heir extends Secret {})(),
    'Declare them with `private`',
  ],
  ['a subclass of Set', new (class Names extends Set {})(), 'extends no built-in class'],
  ['an object with inherited fields', Object.create({ count: 0 }), 'holds an instance'],
  ['a callback', new Log().add(() => 1), 'may keep the node'],
])('a copy refuses %s', (_, value, words) => {
  expect(() => copyState(value)).toThrow(words);
});

class Ticker {
  node: Server;

  constructor(node: Server) {
    this.node = node;
  }

  tick(): void {
    this.node.ticks += 1;
    this.node.setTimer('tick', 10);
  }
}

class Server extends Node<never> {
  ticks = 0;
  ticker = new Ticker(this);

  override onStart(): void {
    this.ticker.tick();
  }

  override onTimer(): void {
    this.ticker.tick();
  }
}

test('a helper that keeps its node acts for the copy after a fork', () => {
  const original = new Simulation({
    seed: 1,
    nodes: [{ id: 'n1', create: (context) => hostNode(Server, context) }],
  });
  original.runFor(15);
  const fork = original.fork();
  fork.runFor(20);
  const [before = {}, after = {}] = [original.fields('n1'), fork.fields('n1')];
  const ticker = { '@class': 'Ticker', node: { '@class': 'this' } };
  expect(encodeFields(before)).toEqual({ ticks: 2, ticker });
  expect(dataOfFields(after)).toEqual({ ticks: 4, ticker });
  expect(new TrackedFields(before).update(after)).toEqual([[['ticks'], 4]]);
  expect(hashFields(before)).not.toEqual(hashFields(after));
});

test('any other cycle is refused', () => {
  expect(() => encodeFields({ inner: new Server() })).toThrow(
    'this.inner.ticker.node contains itself',
  );
});

test.each([new URL('http://localhost'), new TextEncoder(), new EventTarget()])(
  'the advice on a class of Node.js needs no change of that class: %s',
  (value) => {
    expect(() => copyState(value)).toThrow(
      /holds an instance of .* keep its data in a plain object/,
    );
  },
);

test('a text that looks like the use of a private member is no such member', () => {
  class Links {
    page = 'index.#top';
  }
  expect(copyState(new Links()).page).toBe('index.#top');
});
