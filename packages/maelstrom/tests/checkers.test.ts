import type { IsolationLevel, Value } from '@netsplit/checkers';
import { describe, expect, test } from 'vitest';
import { type Settings, type WorkloadName, WORKLOADS } from '../src/index.ts';
import { parseExactly } from '../src/protocol/exact-json.ts';
import type { Body, Request } from '../src/protocol/message.ts';
import { callOf, judge, malformedReply, verdictOf } from '../src/workloads/judge.ts';
import { linKv } from '../src/workloads/lin-kv.ts';
import type { Call, Workload } from '../src/workloads/workload.ts';
import { SETTINGS } from './scene.ts';

/** A request and its reply. Null is a timeout. The calls of a history follow each other in time. */
type Line = readonly [request: Request, reply: Body | null, isFinal?: true];
type Case = readonly [name: string, expected: RegExp, ...lines: Line[]];

const VALID = /^valid$/;
const final = ([request, reply]: Line): Line => [request, reply, true];
const timeout = ([request]: Line): Line => [request, null];
const error = (code: number, [request]: Line): Line => [request, { type: 'error', code }];

function historyOf(workload: Workload, lines: readonly Line[]): Call[] {
  return lines.map(([request, reply, isFinal = false], at) => {
    const exchange = {
      client: 'c1',
      node: 'n0',
      request,
      invokedAtMs: 10 * at,
      endedAtMs: 10 * at + 5,
      event: at + 1,
    };
    return callOf(
      workload,
      { ...exchange, ...(reply && { reply: { type: `${request.type}_ok`, ...reply } }) },
      isFinal,
    );
  });
}

function cases(name: WorkloadName, all: readonly Case[], changes: Partial<Settings> = {}): void {
  test.for(all)('%s', ([, expected, ...lines]) => {
    const settings = { ...SETTINGS, nodes: ['n0'], ...changes };
    const workload = WORKLOADS[name](settings);
    const history = historyOf(workload, lines);
    const malformed = history.flatMap((call) => malformedReply(workload, call) ?? []);
    const findings = malformed.length > 0 ? malformed : judge(workload, history, settings);
    expect(
      [
        verdictOf(findings),
        ...findings.map(({ why, advice }) => [why, advice].join(' ').trim()),
      ].join(' '),
    ).toMatch(expected);
  });
}

describe('echo', () => {
  const echo = (reply: Body): Line => [{ type: 'echo', echo: 'a' }, reply];
  const right = echo({ echo: 'a' });
  cases('echo', [
    ['the same text', VALID, right],
    ['another text', /^invalid n0 did not echo/, right, echo({ echo: 'b' })],
    ['one missing reply', /^invalid n0 did not echo/, right, timeout(right)],
    ['a missing field', /^invalid .*echo: is missing/, echo({})],
    ['another type', /^invalid .*must be echo_ok/, echo({ type: 'echo', echo: 'a' })],
    ['an error without a code', /^invalid .*malformed.*code/, echo({ type: 'error' })],
    ['an empty history', /^unknown The test sent no echo/],
  ]);
});

describe('unique-ids', () => {
  const id = (text: string): Line => [{ type: 'generate' }, { id: parseExactly(text) }];
  const mostly = [id('1'), id('2'), id('3'), timeout(id('4'))];
  cases('unique-ids', [
    ['ids of any type', VALID, id('1'), id('"1"'), id('[1]')],
    ['neighbours beyond 53 bits', VALID, id('9007199254740992'), id('9007199254740993')],
    ['equal objects', /^invalid .*twice/, id('{"a":1,"b":2}'), id('{"b":2,"a":1}')],
    ['one id', /^unknown/, id('1')],
  ]);
  cases('unique-ids', [['enough availability', VALID, ...mostly]], { availability: 0.75 });
  cases('unique-ids', [['too little availability', /^invalid 3 of 4/, ...mostly]], {
    availability: 1,
  });
});

describe.each([
  ['broadcast', 'broadcast', 'message', 'messages'],
  ['g-set', 'add', 'element', 'value'],
] as const)('%s', (name, type, one, all) => {
  const add = (element: number): Line => [{ type, [one]: element }, {}];
  const read = (elements: Value): Line => [{ type: 'read' }, { [all]: elements }];
  cases(name, [
    ['a stale read', VALID, add(1), read(null), final(read([1]))],
    [
      'either outcome of a timeout',
      VALID,
      add(1),
      timeout(add(2)),
      timeout(add(3)),
      final(read([3, 1])),
    ],
    ['a lost element', /^invalid .*lacks 1 of 2 .*\[2\]/, add(1), add(2), final(read([1]))],
    ['read, then lost', /^invalid .*lacks/, add(1), timeout(add(2)), read([2]), final(read([1]))],
    ['a guessed element', /^invalid .*no client had sent/, read([1]), add(1), final(read([1]))],
    ['a number as text', /^invalid .*as integers/, add(1), final(read(['1']))],
    ['a refused element', /^invalid .*definite/, add(1), error(11, add(2)), final(read([1, 2]))],
    ['no final read', /^unknown The final read of n0/, add(1), read([1]), final(timeout(read([])))],
    ['only reads succeed', /^unknown No \w+ request/, error(11, add(1)), final(read([]))],
  ]);
  test('stable latency ends at the last read that missed the element', () => {
    const workload = WORKLOADS[name](SETTINGS);
    const history = historyOf(workload, [add(1), read([]), read([]), add(2), read([1, 2])]);
    expect(workload.stableLatenciesMs?.(history)).toEqual([15, 0]);
  });
});

describe('counters', () => {
  const add = (delta: number): Line => [{ type: 'add', delta }, {}];
  const read = (value: Value): Line => [{ type: 'read' }, { value }];
  cases('g-counter', [
    ['a stale read', VALID, add(2), add(3), read(0), final(read(5))],
    ['a lost addition', /^invalid .*is 3, .*sum to 5/, add(2), add(3), final(read(3))],
    [
      'a refused addition counts',
      /^invalid .*although they got a definite error/,
      add(2),
      error(14, add(3)),
      final(read(5)),
    ],
    [
      'a refused addition that does not explain the sum',
      /^invalid .*The nodes agree on a wrong sum/,
      add(2),
      error(14, add(3)),
      final(read(4)),
    ],
    [
      'indefinite errors count',
      VALID,
      add(1),
      error(0, add(1)),
      error(13, add(1)),
      error(1000, add(1)),
      final(read(4)),
    ],
    ['a string', /^invalid .*expected an integer/, add(2), final(read('2'))],
  ]);
  const open = [add(1), timeout(add(-4)), timeout(add(2))];
  cases('pn-counter', [
    [
      'nodes that differ are not blamed on a refused addition',
      /^invalid (?!.*definite error)/,
      add(2),
      error(11, add(-2)),
      final(read(2)),
      final(read(0)),
    ],
    ...[-3, -1, 1, 3].map((sum): Case => [
      `the possible sum ${sum}`,
      VALID,
      ...open,
      final(read(sum)),
    ]),
    ...[-4, 0, 2, 4].map((sum): Case => [
      `the impossible sum ${sum}`,
      /^invalid/,
      ...open,
      final(read(sum)),
    ]),
  ]);
});

describe('lin-kv', () => {
  const write = (value: number): Line => [{ type: 'write', key: 0, value }, {}];
  const read = (value: number, key = 0): Line => [{ type: 'read', key }, { value }];
  const cas = (from: number, to: number): Line => [{ type: 'cas', key: 0, from, to }, {}];
  const start = [error(20, read(0)), error(20, cas(0, 1)), write(1), cas(1, 2)];
  const WRONG = /^invalid .*not linearizable/;
  cases('lin-kv', [
    ['errors that are true', VALID, ...start, error(22, cas(1, 3)), error(20, read(0, 7)), read(2)],
    ['a write that lands late', VALID, ...start, timeout(write(3)), read(2), read(3)],
    ['a stale read', WRONG, ...start, read(1)],
    ['a forgotten key', WRONG, ...start, error(20, read(0))],
    ['a swap from another value', WRONG, ...start, cas(1, 3)],
    ['a false "precondition failed"', WRONG, ...start, error(22, cas(2, 3))],
    [
      'a swap of a missing key fails its precondition',
      VALID,
      error(22, cas(0, 1)),
      ...start,
      read(2),
    ],
    [
      'a swap that calls a key with another value missing',
      /^invalid .*not linearizable.*Error 20 says that the key does not exist/,
      ...start,
      error(20, cas(1, 3)),
    ],
    [
      'a refused write that lands',
      /^invalid .*although they got a definite error/,
      ...start,
      error(11, write(3)),
      read(3),
    ],
  ]);
  test('the evidence has the write of the value that the key holds', () => {
    const workload = linKv(SETTINGS);
    const misses = Array.from({ length: 5 }, () => error(22, cas(4, 3)));
    const [finding] = judge(
      workload,
      historyOf(workload, [...start, ...misses, read(1)]),
      SETTINGS,
    );
    expect(finding?.evidence?.join('\n')).toMatch(/"from":1,"to":2.*\n.*1 more.*\n.*#6 /);
  });
  test('a search that reaches its limit is unknown', () => {
    const workload = linKv(SETTINGS, { maxSteps: 1 });
    expect(verdictOf(judge(workload, historyOf(workload, start), SETTINGS))).toBe('unknown');
  });
});

describe('kafka', () => {
  const send = (msg: number, offset: Value): Line => [{ type: 'send', key: 'k', msg }, { offset }];
  const poll = (k: number, ...pairs: Value[]): Line => [
    { type: 'poll', offsets: { k } },
    { msgs: { k: pairs } },
  ];
  const list = (k: number): Line => [
    { type: 'list_committed_offsets', keys: ['k'] },
    { offsets: { k } },
  ];
  const commit: Line = [{ type: 'commit_offsets', offsets: { k: 10 } }, {}];
  const start = [send(1, 10), send(2, 20), list(0), poll(0, [10, 1]), commit];
  const end = final(poll(0, [10, 1], [20, 2]));
  const huge = parseExactly('9007199254740993');
  cases('kafka', [
    ['gaps and lagging polls', VALID, ...start, poll(11), list(11), end],
    [
      'a timed-out send at a huge offset',
      VALID,
      ...start,
      timeout(send(3, 0)),
      end,
      poll(21, [huge, 3]),
    ],
    ['a reused offset', /^invalid .*two messages/, ...start, send(3, 20)],
    ['a duplicate', /^invalid .*two offsets/, ...start, poll(21, [30, 2])],
    ['an invented message', /^invalid .*no client had sent/, ...start, poll(21, [30, 9])],
    [
      'a refused message',
      /^invalid .*definite/,
      ...start,
      error(11, send(3, 0)),
      poll(21, [30, 3]),
    ],
    ['sends that go back', /^invalid .*went back/, ...start, send(3, 15)],
    ['a skipped message', /^invalid .*skipped .* 10/, ...start, poll(0, [20, 2])],
    ['a poll out of order', /^invalid .*offset 10 where 21/, ...start, poll(0, [20, 2], [10, 1])],
    ['a poll that starts early', /^invalid .*offset 10 where 11/, ...start, poll(11, [10, 1])],
    [
      'a later commit that is dropped',
      /^unknown .*lists 10 .*offset 20/,
      ...start,
      [{ type: 'commit_offsets', offsets: { k: 20 } }, {}],
      end,
      final(list(10)),
    ],
    [
      'empty polls, after which clients commit nothing',
      /^unknown (?!.*Raise --rate).*no final poll/,
      send(1, 10),
      list(0),
      final(poll(0)),
    ],
    ['a commit that nobody made', /^invalid .*listed 21/, ...start, list(21)],
    ['a message that never appears', /^unknown .*offset 20/, ...start, final(poll(0, [10, 1]))],
  ]);
});

describe.each([
  ['txn-list-append', 'append'],
  ['txn-rw-register', 'w'],
] as const)('%s', (name, write) => {
  type Step = readonly [string, string, Value];
  const w = (key: string, value: number): Step => [write, key, value];
  const r = (key: string, ...values: number[]): Step => [
    'r',
    key,
    write === 'w' ? (values.at(-1) ?? null) : values,
  ];
  const txn = (...steps: Step[]): Line => [
    {
      type: 'txn',
      txn: steps.map(([kind, key, value]) => [kind, key, kind === 'r' ? null : value]),
    },
    { txn: steps },
  ];
  const at = (level: IsolationLevel, ...all: Case[]) =>
    describe(`at ${level}`, () => {
      cases(name, all, { levels: [level] });
    });
  const stale = [txn(w('x', 1)), txn(w('x', 2)), txn(r('x', 1)), final(txn(r('x', 1, 2)))];
  const skew = [txn(r('x'), w('y', 1)), txn(r('y'), w('x', 1)), final(txn(r('x', 1), r('y', 1)))];
  const aborted = [error(30, txn(w('x', 1))), final(txn(r('x', 1)))];
  at(
    'strict-serializable',
    [
      'a write that lands late',
      VALID,
      timeout(txn(r('y'), w('x', 1))),
      txn(r('x')),
      txn(r('x', 1)),
    ],
    ['a stale read', /^invalid/, ...stale],
  );
  at(
    'serializable',
    ['a stale read', VALID, ...stale],
    ['write skew', /^invalid .*write-skew/, ...skew],
  );
  at(
    'read-committed',
    ['write skew', VALID, ...skew],
    ['an aborted read', /^invalid .*G1a/, ...aborted],
    ['an intermediate read', /^invalid .*G1b/, txn(w('x', 1), w('x', 2)), txn(r('x', 1))],
  );
  at(
    'read-uncommitted',
    ['an aborted read', VALID, ...aborted],
    [
      'a write that no node keeps',
      /^unknown No final read of key .*y/,
      txn(w('x', 1), w('y', 1)),
      final(txn(r('x', 1), r('y'))),
    ],
    ['an invented value', /^invalid .*no client had written/, txn(r('x', 0))],
    ['dropped steps', /^invalid .*changed a transaction/, [txn(w('x', 1))[0], { txn: [] }]],
    ['a store that keeps nothing', /^unknown No transaction read/, txn(w('x', 1)), txn(r('x'))],
  );
});
