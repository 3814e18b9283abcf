// Classic mistakes, and the likely causes that their reports name.

import type { Value } from '@netsplit/checkers';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { applyToKey } from '../src/protocol/key-value.ts';
import type { Body } from '../src/protocol/message.ts';
import { asyncProgram } from './async-program.ts';
import { run } from './scene.ts';

describe('a set', () => {
  const set = (mistake: 'one hop' | 'silent' | 'replaces' | 'repeats', onRead = () => {}) =>
    asyncProgram((node) => {
      let elements: Value[] = [];
      const next = `n${(Number(node.id.slice(1)) + 1) % 3}`;
      return {
        read() {
          onRead();
          return { value: mistake === 'repeats' ? [...elements, ...elements] : elements };
        },
        copy({ element = null }) {
          elements = mistake === 'replaces' ? [element] : [...elements, element];
        },
        add({ element = null }) {
          elements.push(element);
          const peers = mistake === 'one hop' ? [next] : mistake === 'silent' ? [] : node.peers();
          for (const peer of peers) node.send(peer, { type: 'copy', element });
          return {};
        },
      };
    });

  test.each([
    ['one hop', /n0 has none of the elements that clients sent to n1\./],
    ['silent', /sent no message to each other/],
    ['replaces', /No node has \d+ in the end.*union/],
  ] as const)('%s', async (mistake, cause) => {
    expect((await run('g-set', set(mistake))).report).toMatch(cause);
  });

  test('an element that a read lists twice gets a warning', async () => {
    const { verdict, warnings } = await run('g-set', set('repeats'), { nemeses: ['reorder'] });
    expect(`${verdict} ${warnings.join()}`).toMatch(/^valid n\d listed the element \d+ twice/);
  });

  test('a missing element proves nothing if the machine was overloaded', async () => {
    const stall = vi.fn<() => void>().mockImplementationOnce(() => {
      const now = performance.now.bind(performance);
      const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + 20_000);
      onTestFinished(() => spy.mockRestore());
    });
    const { verdict, report } = await run('g-set', set('one hop', stall));
    expect(`${verdict} ${report}`).toMatch(/^unknown .*overloaded/s);
  });
});

describe('a counter', () => {
  test('that merges by the larger total drops negative additions', async () => {
    const counter = asyncProgram((node) => {
      const totals = new Map<unknown, number>();
      const totalOf = (id: unknown) => totals.get(id) ?? 0;
      const merge = (id: unknown, total: number) => totals.set(id, Math.max(totalOf(id), total));
      return {
        read: () => ({ value: totals.values().reduce((sum, total) => sum + total, 0) }),
        copy: ({ id, total }) => void merge(id, Number(total)),
        add({ delta }) {
          merge(node.id, totalOf(node.id) + Number(delta));
          for (const peer of node.peers())
            node.send(peer, { type: 'copy', id: node.id, total: totalOf(node.id) });
          return {};
        },
      };
    });
    const { report } = await run('pn-counter', counter);
    expect(report).toContain('negative additions');
    expect(report).not.toContain('cas');
  });

  const shared = (mistake: 'no retry' | 'cache') =>
    asyncProgram((node) => {
      const read = async () =>
        Number((await node.call('lin-kv', { type: 'read', key: 'sum' }))['value'] ?? 0);
      let cached = 0;
      return {
        read: async () => ({ value: mistake === 'cache' ? cached : await read() }),
        async add({ delta }) {
          for (;;) {
            const from = await read();
            const to = from + Number(delta);
            const swap = { type: 'cas', key: 'sum', from, to, create_if_not_exists: true };
            const { type } = await node.call('lin-kv', swap);
            cached = to;
            if (type === 'cas_ok' || mistake === 'no retry') return {};
          }
        },
      };
    });

  test.each([
    ['no retry', /agree on a wrong sum.*again after error 22/],
    ['cache', /n0 has the right sum, but n1 has not learnt it/],
  ] as const)('in a service: %s', async (mistake, cause) => {
    expect(
      (await run('g-counter', shared(mistake), { rate: 200, timeLimitMs: 1000 })).report,
    ).toMatch(cause);
  });
});

describe('a store', () => {
  const store = (mistake: 'creates' | 'never compares' | 'two steps' | 'cache' | 'seq-kv') =>
    asyncProgram((node) => {
      const call = (body: Body) => node.call(mistake === 'seq-kv' ? mistake : 'lin-kv', body);
      const cache = new Map<unknown, Body>();
      return {
        write: call,
        async read(body) {
          const cached = mistake === 'cache' ? cache.get(body['key']) : undefined;
          const reply = cached ?? (await call(body));
          cache.set(body['key'], reply);
          return reply;
        },
        async cas(body) {
          if (mistake !== 'never compares' && mistake !== 'two steps')
            return call({ ...body, create_if_not_exists: mistake === 'creates' });
          const { value } = await call({ ...body, type: 'read' });
          const { reply } = applyToKey(value, body);
          if (reply['type'] === 'error' && (mistake === 'two steps' || value === undefined))
            return reply;
          await call({ ...body, type: 'write', value: body['to'] ?? null });
          return { type: 'cas_ok' };
        },
      };
    });

  test.each([
    ['creates', /a cas created a key/],
    ['never compares', /No cas got error 22/],
    ['two steps', /between the comparison and the write/],
    ['cache', /reads returned earlier values/],
    ['seq-kv', /seq-kv gave n\d a stale value of the key \d+ at #\d+, during/],
  ] as const)('%s', async (mistake, cause) => {
    const changes = {
      rate: 2000,
      concurrency: 9,
      keyCount: 1,
      timeLimitMs: 400,
      latencyShape: 'exponential',
    } as const;
    const { findings } = await run('lin-kv', store(mistake), changes);
    expect(findings[0]?.advice).toMatch(cause);
  });
});

test('transactions that overwrite each other are told to compare', async () => {
  const store = asyncProgram((node) => ({
    async txn({ txn }) {
      const { value = {} } = await node.call('lin-kv', { type: 'read', key: 'all' });
      const lists = { ...(value as Record<number, Value[]>) };
      const done = (txn as [string, number, Value][]).map(([name, key, element]) => {
        if (name === 'append') lists[key] = [...(lists[key] ?? []), element];
        return [name, key, name === 'r' ? (lists[key] ?? null) : element];
      });
      await node.call('lin-kv', { type: 'write', key: 'all', value: lists });
      return { txn: done };
    },
  }));
  const { report } = await run('txn-list-append', store, { rate: 200, timeLimitMs: 1000 });
  expect(report).toMatch(/incompatible-order: transaction \d+ read key \d+ as .*overwritten/s);
});

describe('a log on one node', () => {
  type Entry = [offset: number, message: number];
  interface Mistake {
    offset?(message: number): number;
    poll?(entries: Entry[], from: number): Entry[];
    commit?(before: number, offset: number): number;
  }
  const tail = (entries: Entry[], from: number) => entries.filter(([offset]) => offset >= from);
  const log = (mistake: Mistake) =>
    asyncProgram(() => {
      const logs = new Map<unknown, Entry[]>();
      const committed: Record<string, number> = {};
      const pairsIn = (offsets: unknown) => Object.entries(offsets as Record<string, number>);
      return {
        send({ key, msg }) {
          const entries = logs.get(key) ?? [];
          const offset = mistake.offset?.(Number(msg)) ?? entries.length + 1;
          logs.set(key, [...entries, [offset, Number(msg)]]);
          return { offset };
        },
        poll: ({ offsets }) => ({
          msgs: Object.fromEntries(
            pairsIn(offsets).map(([key, at]) => [
              key,
              (mistake.poll ?? tail)(logs.get(key) ?? [], at),
            ]),
          ),
        }),
        commit_offsets({ offsets }) {
          for (const [key, at] of pairsIn(offsets))
            committed[key] = mistake.commit?.(committed[key] ?? 0, at) ?? at;
          return {};
        },
        list_committed_offsets: () => ({ offsets: committed }),
      };
    });

  test.each<[string, Mistake, RegExp]>([
    ['is right', {}, /^valid $/],
    [
      'swaps offset and message',
      { poll: (all, from) => tail(all, from).map(([offset, message]) => [message, offset]) },
      /^invalid .*the offset first/s,
    ],
    ['takes the message for its offset', { offset: (message) => message }, /^invalid /],
    ['ignores the offset', { poll: (all) => all }, /^invalid .*from offset \d+ on, and got/],
    [
      'shuffles',
      { poll: (all, from) => tail(all, from).toReversed() },
      /^invalid .*Sort them by offset/s,
    ],
    [
      'returns the latest messages',
      { poll: (all, from) => tail(all, from).slice(-2) },
      /^invalid .*skipped the message at offset \d+\. It asked from offset \d+ on, and got \[/,
    ],
    [
      'adds commits up',
      { commit: (before, offset) => before + offset },
      /^invalid .*The highest commit until then was of offset \d+/,
    ],
  ])('%s', async (_, mistake, expected) => {
    const { verdict, report } = await run('kafka', log(mistake), { nodes: ['n0'], rate: 100 });
    expect(`${verdict} ${report}`).toMatch(expected);
  });
});
