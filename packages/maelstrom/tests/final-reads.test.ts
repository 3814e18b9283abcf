// Mistakes in challenges 3 to 5 of Gossip Glomers, and the causes that their reports name.

import type { Value } from '@netsplit/checkers';
import { describe, expect, test } from 'vitest';
import type { Body } from '../src/protocol/message.ts';
import { asyncProgram } from './async-program.ts';
import { run } from './scene.ts';

describe('a broadcast that sends each message once', () => {
  const broadcast = (isSilent: boolean) =>
    asyncProgram((node) => {
      const messages = new Set<Value>();
      return {
        read: () => ({ messages: [...messages] }),
        copy: ({ message = null }) => void messages.add(message),
        broadcast({ message = null }) {
          messages.add(message);
          for (const peer of node.peers().slice(isSilent ? 1 : 0))
            node.send(peer, { type: 'copy', message });
          return {};
        },
      };
    });

  test('the report names the partition in which the messages were lost', async () => {
    const { report } = await run('broadcast', broadcast(false), { nemeses: ['partition'] });
    expect(report).toMatch(/sent during a fault.*split .* ms.*until it is confirmed/s);
  });

  test('the report blames no fault if a node gets nothing from another', async () => {
    const { report } = await run('broadcast', broadcast(true), { nemeses: ['partition'] });
    expect(report).toContain('Nodes whose final read has');
    expect(report).not.toContain('during a fault');
  });
});

describe('a counter in seq-kv', () => {
  const counter = (mistake?: 'trusts a read' | 'counts twice') =>
    asyncProgram((node) => {
      const read = async (key: string) =>
        Number((await node.call('seq-kv', { type: 'read', key }))['value'] ?? 0);
      let own = 0;
      let reads = 0;
      let unsaved = 0;
      node.every(500, () => (unsaved = 0));
      return {
        async add({ delta }) {
          own += Number(delta);
          unsaved += Number(delta);
          await node.call('seq-kv', { type: 'write', key: node.id, value: own });
          return {};
        },
        async read() {
          if (mistake !== 'trusts a read')
            await node.call('seq-kv', { type: 'write', key: `sync ${node.id}`, value: ++reads });
          let value = own + (mistake === 'counts twice' ? unsaved : 0);
          for (const peer of node.peers()) value += await read(peer);
          return { value };
        },
      };
    });

  test('it is valid if it writes before it reads', async () => {
    expect((await run('g-counter', counter())).report).toBe('');
  });

  test.each([1, 2, 3])(
    'the report names a stale read of the service, with seed %i',
    async (seed) => {
      const { report, recorded } = await run('g-counter', counter('trusts a read'), { seed });
      expect(recorded().trace?.violations[0]?.advice).toContain('stale');
      expect(report).toMatch(/seq-kv gave n\d a stale value of the key "n\d"/);
    },
  );

  test('the report blames no stale read for additions that a restart has lost', async () => {
    const { report } = await run('g-counter', counter('trusts a read'), { nemeses: ['kill'] });
    expect(report).toContain('The run has a crash');
  });

  test('a read above all additions is invalid, although the final reads are right', async () => {
    const { report } = await run('g-counter', counter('counts twice'));
    expect(report).toMatch(/^n\d read \d+, but all additions up to then give at most \d+/);
  });
});

describe('a log at the first node', () => {
  const log = (mistake?: 'polls locally' | 'commits locally' | 'drops commits') =>
    asyncProgram((node) => {
      const logs = new Map<unknown, Value[]>();
      const committed: Record<string, Value> = {};
      const atFirst =
        (isLocal: boolean, act: (body: Body) => Body) =>
        (body: Body): Body | Promise<Body> =>
          isLocal || node.id === 'n0' ? act(body) : node.call('n0', body);
      return {
        send: atFirst(false, ({ key, msg = null }) => {
          const entries = logs.get(key) ?? [];
          logs.set(key, entries);
          return { offset: entries.push([entries.length, msg]) - 1 };
        }),
        poll: atFirst(mistake === 'polls locally', ({ offsets }) => {
          const asked = Object.entries(offsets as Record<string, number>);
          const pairs = asked.map(([key, at]) => [key, logs.get(key)?.slice(at) ?? []]);
          return { msgs: Object.fromEntries(pairs) as Body };
        }),
        commit_offsets: atFirst(mistake === 'commits locally', ({ offsets }) => {
          if (mistake !== 'drops commits') Object.assign(committed, offsets);
          return {};
        }),
        list_committed_offsets: atFirst(mistake === 'commits locally', () => ({
          offsets: committed,
        })),
      };
    });

  test.each([1, 2, 3])('it is valid if the last commit wins, with seed %i', async (seed) => {
    const changes = { seed, rate: 200, concurrency: 6, latencyShape: 'exponential' } as const;
    expect((await run('kafka', log(), { ...changes, latencyMs: 20 })).report).toBe('');
  });

  test.each([
    ['polls locally', /^unknown .*no final poll of n1 returned/],
    ['commits locally', /^unknown .*lists .* as committed in the end/],
    ['drops commits', /^unknown .*n0 lists nothing as committed in the end/],
  ] as const)('it does not pass if it %s', async (mistake, expected) => {
    const { verdict, report } = await run('kafka', log(mistake), { rate: 100, maxWritesPerKey: 6 });
    expect(`${verdict} ${report}`).toMatch(expected);
  });
});

test.each(['seq-kv', 'lww-kv'])(
  'a stale answer of %s hides no write from the final reads',
  async (service) => {
    const store = asyncProgram((node) => ({
      async txn({ txn }) {
        const [name, key, value] = (txn as [[string, number, Value]])[0];
        const reply = await node.call(service, {
          type: name === 'r' ? 'read' : 'write',
          key,
          value,
        });
        return { txn: [[name, key, name === 'r' ? (reply['value'] ?? null) : value]] };
      },
    }));
    const changes = { levels: ['read-committed'], maxTxnLength: 1 } as const;
    expect((await run('txn-rw-register', store, changes)).report).toBe('');
  },
);

describe('a log whose polls take time for each key', () => {
  const log = (msPerKey: number) =>
    asyncProgram(() => {
      const logs = new Map<unknown, Value[]>();
      const committed = {};
      return {
        send({ key, msg = null }) {
          const entries = logs.get(key) ?? [];
          logs.set(key, entries);
          return { offset: entries.push([entries.length, msg]) - 1 };
        },
        async poll({ offsets }) {
          const asked = Object.entries(offsets as Record<string, number>);
          // The clients' own polls have at most three keys, and stay quick.
          await new Promise((done) => setTimeout(done, Math.max(0, asked.length - 3) * msPerKey));
          const pairs = asked.map(([key, at]) => [key, logs.get(key)?.slice(at) ?? []]);
          return { msgs: Object.fromEntries(pairs) as Body };
        },
        commit_offsets: ({ offsets }) => (Object.assign(committed, offsets), {}),
        list_committed_offsets: () => ({ offsets: committed }),
      };
    });
  const changes = { nodes: ['n0'], maxWritesPerKey: 2, rate: 100, timeLimitMs: 1500 };

  test('it is valid although one poll of all keys would time out', async () => {
    expect((await run('kafka', log(300), changes)).report).toBe('');
  });

  test('a final poll that times out is not taken for a lost message', async () => {
    const { report } = await run('kafka', log(6000), changes);
    expect(report).toMatch(/^The final read of n0 did not succeed/);
  });
});
