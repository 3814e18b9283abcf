import type { Value } from '@netsplit/checkers';
import { expect, test } from 'vitest';
import { isWorkload, NEMESES, WORKLOADS } from '../src/index.ts';
import type { Body } from '../src/protocol/message.ts';
import type { Launch } from '../src/protocol/program.ts';
import { planFaults } from '../src/run/nemesis.ts';
import { neighbours } from '../src/workloads/topology.ts';
import { program, run, SETTINGS } from './scene.ts';

const echoing = program(() => ({ body }) => ({ ...body, type: 'echo_ok' }));
const forwardingTo = (dest: string) => program(() => (message, send) => send({ ...message, dest }));

/** Tells its peers of each addition once, so it is right only on a perfect network. */
const naiveCounter = program(() => {
  let value = 0;
  return ({ dest: src, body }, send): Body | undefined => {
    if (body['type'] === 'read') return { type: 'read_ok', value };
    value += Number(body['delta']);
    if (body['type'] !== 'add') return undefined;
    for (const dest of SETTINGS.nodes)
      if (dest !== src) send({ src, dest, body: { ...body, type: 'copy' } });
    return { type: 'add_ok' };
  };
});

/** Logs and transactions in the memory of each node. A poll returns at most one message of a key. */
const unreplicated = program(() => {
  const store = new Map<unknown, Value>();
  const committed: Record<string, Value> = {};
  const listAt = (key: unknown) => (store.get(key) ?? []) as Value[];
  return ({ body: { type, key, msg = null, offsets, txn } }): Body => {
    if (type === 'send') {
      store.set(key, [...listAt(key), [listAt(key).length, msg]]);
      return { type: 'send_ok', offset: listAt(key).length - 1 };
    }
    if (type === 'poll') {
      const asked = Object.entries(offsets as Record<string, number>);
      return {
        type: 'poll_ok',
        msgs: Object.fromEntries(asked.map(([log, at]) => [log, listAt(log).slice(at, at + 1)])),
      };
    }
    if (type === 'commit_offsets') Object.assign(committed, offsets);
    if (type !== 'txn') return { type: `${type as string}_ok`, offsets: committed };
    const steps = (txn as [string, number, Value][]).map(([name, at, value]) => {
      if (name !== 'r') store.set(at, name === 'w' ? value : [...listAt(at), value]);
      return [name, at, name === 'r' ? (store.get(at) ?? null) : value];
    });
    return { type: 'txn_ok', txn: steps };
  };
});

test.each(Object.keys(WORKLOADS).filter(isWorkload))(
  '%s fails a program that answers no request, or refuses all',
  async (name) => {
    for (const reply of [undefined, { type: 'error', code: 11 }]) {
      const { verdict, report } = await run(
        name,
        program(() => () => reply),
        { timeLimitMs: 300 },
      );
      expect(`${verdict} ${report}`).toMatch(/^invalid No request succeeded/);
    }
  },
);

test('a program that ignores init fails, and all its nodes are stopped', async () => {
  const stopped = new Set<string>();
  const { verdict, report } = await run('echo', (_, node) => ({
    write: () => {},
    stop: () => stopped.add(node),
  }));
  expect(`${verdict} ${report}`).toMatch(/^invalid n0 did not answer init.*flush stdout/s);
  expect([...stopped]).toEqual(SETTINGS.nodes);
});

test('a program that has answered init is told to add a handler', async () => {
  const { report } = await run(
    'echo',
    program(() => () => {}),
  );
  expect(report).toContain('a handler for this type');
});

test('the report shows a reply that lacks in_reply_to', async () => {
  const launch = program(
    () =>
      ({ src, dest }, send) =>
        send({ src: dest, dest: src, body: { type: 'echo_ok' } }),
  );
  expect((await run('echo', launch)).report).toMatch(/its in_reply_to .*"echo_ok"/);
});

test.each([
  ['answers no request', 0, undefined, /^n2 answered none of its \d+ requests, .*--availability/],
  ['hangs', 3, undefined, /^n2 answered none of its last \d+ requests/],
  [
    'only refuses',
    0,
    { type: 'error', code: 11 },
    /^n2 answered all of its \d+ requests with an error/,
  ],
])('a run without faults warns of a node that %s', async (_, servedCount, reply, warning) => {
  const launch = program(() => {
    let count = 0;
    return ({ dest }) =>
      ++count > servedCount && dest === 'n2'
        ? reply
        : { type: 'generate_ok', id: `${dest} ${count}` };
  });
  const settings = { timeLimitMs: 20_000 };
  expect(await run('unique-ids', launch, settings)).toMatchObject({
    verdict: 'valid',
    warnings: [expect.stringMatching(warning)],
  });
  const killed = await run('unique-ids', launch, { ...settings, nemeses: ['pause'] });
  expect(killed.warnings).toEqual([]);
});

test('a message to an unknown node fails the test', async () => {
  expect((await run('echo', forwardingTo('n9'))).report).toMatch(/dest is no node.*"n9"/);
});

test('msg_id is not unique among clients', async () => {
  const launch = program(() => ({ body }) => ({ type: 'generate_ok', id: body['msg_id'] ?? 0 }));
  expect((await run('unique-ids', launch)).report).toContain('The id 1 was generated twice');
});

test.each(['kafka', 'txn-list-append', 'txn-rw-register'] as const)(
  '%s passes a store without replication only on one node',
  async (name) => {
    const changes = { maxWritesPerKey: 6 };
    expect(await run(name, unreplicated, { ...changes, nodes: ['n0'] })).toMatchObject({
      verdict: 'valid',
      report: '',
    });
    expect((await run(name, unreplicated, changes)).verdict).toBe('invalid');
  },
);

test.each([
  ['lin-kv', 'valid'],
  ['seq-kv', 'invalid'],
  ['lww-kv', 'invalid'],
])('forwarding the workload lin-kv to the service %s is %s', async (service, verdict) => {
  const result = await run('lin-kv', forwardingTo(service), {
    latencyShape: 'exponential',
    nemeses: ['partition'],
  });
  expect(result.verdict).toBe(verdict);
  expect(result.history.every(({ outcome }) => outcome === 'ok')).toBe(true);
  expect(result.messageCount).toBe(result.history.length);
});

test('a counter without retries survives delays', async () => {
  expect((await run('pn-counter', naiveCounter, { nemeses: ['pause', 'reorder'] })).verdict).toBe(
    'valid',
  );
});

test.each(['partition', 'loss', 'duplicate', 'kill'] as const)(
  'the nemesis %s breaks that counter, and the trace marks the read',
  async (nemesis) => {
    const { report, findings, recorded } = await run('g-counter', naiveCounter, {
      nemeses: [nemesis],
    });
    expect(report).toMatch(/^The final read of n\d is/);
    const { trace, problems } = recorded();
    expect(problems).toEqual([]);
    expect(trace?.violations).toMatchObject([{ n: findings[0]?.event }]);
    expect(trace?.events.find(({ n }) => n === findings[0]?.event)?.effects).toMatchObject([
      { do: 'respond' },
    ]);
  },
);

test('a killed node refuses requests, and gets init again', async () => {
  const { verdict, history } = await run('echo', echoing, {
    faults: [{ kind: 'crash', node: 'n1', atMs: 1000, forMs: 1000 }],
  });
  expect(verdict).toBe('valid');
  expect(
    history
      .filter(({ node }) => node === 'n1')
      .map(({ outcome }) => outcome)
      .join(''),
  ).toMatch(/^(ok)+(fail)+(ok)+$/);
});

test('right code passes under frequent kills and pauses', async () => {
  const result = await run('lin-kv', forwardingTo('lin-kv'), {
    nemeses: NEMESES,
    nemesisIntervalMs: 100,
    timeLimitMs: 10_000,
  });
  expect(result.report).toBe('');
});

test('a pause that holds up a restart is not blamed on the program', async () => {
  const faults = [
    { kind: 'crash', node: 'n0', atMs: 100, forMs: 100 },
    { kind: 'pause', node: 'n0', atMs: 200.5 },
  ] as const;
  const slow: Launch = (listener, node) =>
    echoing({ ...listener, line: (line) => setTimeout(() => listener.line(line), 10) }, node);
  expect((await run('echo', slow, { faults, startLimitMs: 500 })).verdict).toBe('unknown');
});

test('faults without an end are ended before the final reads', async () => {
  const faults = [
    { kind: 'pause', node: 'n0', atMs: 500 },
    { kind: 'hold', nodes: ['n1'] as string[], atMs: 0 },
  ] as const;
  expect((await run('g-counter', naiveCounter, { faults })).report).toBe('');
});

test('the seed determines the faults, and even a short test has each kind', () => {
  const settings = { ...SETTINGS, nemeses: NEMESES, nemesisIntervalMs: 10_000 };
  expect(planFaults(settings)).toHaveLength(NEMESES.length);
  expect(planFaults(settings)).toEqual(planFaults(settings));
  expect(planFaults({ ...settings, seed: 2 })).not.toEqual(planFaults(settings));
});

test.each([
  ['grid', 'bd ace b ae bd'],
  ['line', 'b ac bd ce d'],
  ['tree', 'bc ade a b b'],
  ['tree3', 'bcd ae a a b'],
  ['total', 'bcde acde abde abce abcd'],
] as const)('the topology %s', (topology, expected) => {
  const lists = Object.values(neighbours({ topology, nodes: ['a', 'b', 'c', 'd', 'e'] }));
  expect(lists.map((list) => list.join('')).join(' ')).toBe(expected);
});
