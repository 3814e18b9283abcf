import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/fault/fault.ts';
import type { Encoded } from '../../src/state/encode.ts';
import { sentence } from '../../src/trace/sentence.ts';
import { brief, briefState } from '../../src/trace/wording.ts';
import { counting, TraceLines } from './lines.ts';

function say(lines: TraceLines, n: number): string {
  const trace = lines.end().read();
  const event = trace.eventAt(n);
  return event === undefined ? 'no such event' : sentence(event, trace);
}

const linksOf = (pairs: string): [string, string][] =>
  pairs.split(' ').map((pair) => [pair.charAt(0), pair.charAt(1)]);

describe('a sentence', () => {
  it.each([
    [1, 'c1 started'],
    [3, 'c1 was asked Add(amount 1) as r1; sent Increment to s1'],
    [
      4,
      's1 got Increment(seq 3) from c1: count 4 → 5, seen[c1] = 3; output added {value 5}; sent Done to c1 (lost)',
    ],
    [5, "c1's timer retry fired; sent Increment to s1"],
    [7, 'c1 got Done(value 5) from s1: done 0 → 1; answered r1: ok'],
  ])('tells event %i: %s', (n, expected) => {
    expect(say(counting(), n)).toBe(expected);
  });

  it.each<[Fault, string, string]>([
    [
      { kind: 'partition', atMs: 1, groups: [['n1'], ['n2', 'n3']] },
      'the network split: n1 | n2 n3',
      'the split n1 | n2 n3 ended',
    ],
    [
      {
        kind: 'cut',
        atMs: 1,
        links: [
          ['n1', 'n2'],
          ['n3', 'n1'],
        ],
      },
      'the network is cut from n1 to n2 and n3 to n1',
      'the cut from n1 to n2 and n3 to n1 ended',
    ],
    [
      { kind: 'cut', atMs: 1, links: linksOf('ab ac ba bc ca') },
      'the network is cut between a, b and c, except from c to b',
      'the cut between a, b and c, except from c to b ended',
    ],
    [
      { kind: 'cut', atMs: 1, links: linksOf('ac ad bc bd ea') },
      'the network is cut from a and b to c and d, and from e to a',
      'the cut from a and b to c and d, and from e to a ended',
    ],
    [
      { kind: 'link', atMs: 1, from: 'n1', to: 'n2', lossProbability: 1 },
      'the link from n1 to n2 now loses 100 % of its messages',
      'the link from n1 to n2 is normal again',
    ],
    [
      { kind: 'link', atMs: 1, from: 'n1', to: 'n2', fifo: true },
      'the link from n1 to n2 now keeps the order',
      'the link from n1 to n2 is normal again',
    ],
    [
      { kind: 'link', atMs: 1, from: 'n1', to: 'n2', lossProbability: 0 },
      'the link from n1 to n2 now loses no messages',
      'the link from n1 to n2 is normal again',
    ],
    [
      {
        kind: 'link',
        atMs: 1,
        from: 'n1',
        to: 'n2',
        duplicateProbability: 0,
        corruptProbability: 0,
      },
      'the link from n1 to n2 now doubles no messages and changes no messages',
      'the link from n1 to n2 is normal again',
    ],
    [{ kind: 'crash', atMs: 1, node: 'n2' }, 'n2 crashed', 'n2 comes back'],
    [{ kind: 'heal', atMs: 1 }, 'the network healed', 'the network healed'],
  ])('describes the fault %j', (fault, begins, ends) => {
    const lines = (): TraceLines =>
      new TraceLines(['n1', 'n2', 'n3'], { faults: [fault] })
        .event({ node: '', kind: 'fault', fault: 0, phase: 'begin' })
        .event({ node: '', kind: 'fault', fault: 0, phase: 'end' });
    expect(say(lines(), 1)).toBe(begins);
    expect(say(lines(), 2)).toBe(ends);
  });

  it('gives the reason for a lost message', () => {
    const lines = (): TraceLines =>
      new TraceLines(['n1', 'n2'])
        .event({
          node: 'n1',
          kind: 'start',
          incarnation: 0,
          effects: [{ do: 'send', to: 'n2', message: { kind: 'Ack', term: 2 }, i: 0 }],
        })
        .event({ node: 'n2', kind: 'drop', from: 'n1', why: 'cut', cause: [1, 0] })
        .event({ node: 'n2', kind: 'drop', from: 'n1', why: 'down', cause: [1, 0] })
        .event({ node: 'n2', kind: 'drop', request: 'r4', why: 'down' });
    expect(say(lines(), 2)).toBe("n1's Ack(term 2) to n2 was lost: the link was cut");
    expect(say(lines(), 3)).toBe("n1's Ack(term 2) to n2 was lost: n2 was down");
    expect(say(lines(), 4)).toBe('the request r4 to n2 was lost: n2 was down');
  });

  it('reports a crash inside a handler, and a failed handler', () => {
    const lines = (): TraceLines =>
      new TraceLines(['n1'])
        .event({ node: 'n1', kind: 'timer', timer: 'a', crashedAfter: 1 })
        .event({ node: 'n1', kind: 'timer', timer: 'b', error: 'x is not defined' });
    expect(say(lines(), 1)).toBe("n1's timer a fired; n1 crashed after 1 effect");
    expect(say(lines(), 2)).toBe("n1's timer b fired; its handler failed: x is not defined");
  });

  it('shortens long lists to their number', () => {
    const state = ['a', 'b', 'c', 'd', 'e'].map((name) => [[name], 1]);
    const effects = ['n2', 'n3', 'n4', 'n5'].map((to, i) => ({
      do: 'send',
      to,
      message: { kind: 'Hi' },
      i,
    }));
    const lines = new TraceLines(['n1', 'n2', 'n3', 'n4', 'n5'])
      .event({ node: 'n1', kind: 'start', incarnation: 0, state: [[['a'], 0]] })
      .event({ node: 'n1', kind: 'timer', timer: 't', state, effects });
    expect(say(lines, 2)).toBe(
      "n1's timer t fired: a 0 → 1, b = 1, c = 1, 2 more; sent Hi to 4 nodes",
    );
  });

  it('reports the growth of a list and a Set', () => {
    const lines = new TraceLines(['n1'])
      .event({
        node: 'n1',
        kind: 'start',
        incarnation: 0,
        state: [
          [['log'], [1, 2]],
          [['acks'], { $set: [] }],
          [['votes'], { $set: [] }],
        ],
      })
      .event({
        node: 'n1',
        kind: 'timer',
        timer: 't',
        state: [
          [['log', 2], 3],
          [['log', 3], 4],
          [['acks', { member: 'n2' }], true],
          [['votes', { member: 'n2' }], true],
          [['votes', { member: 'n3' }], true],
        ],
      });
    expect(say(lines, 2)).toBe("n1's timer t fired: log 2 → 4 items, acks + n2, votes 0 → 2 items");
  });

  it('says that a value changed if its short form did not', () => {
    const state = (last: string) => [[['text'], `${'x'.repeat(40)}${last}`]];
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'start', incarnation: 0, state: state('a') })
      .event({ node: 'n1', kind: 'timer', timer: 't', state: state('b') });
    expect(say(lines, 2)).toContain('text changed (');
  });

  it('shows a change of each field before a second change of one field', () => {
    const links = { a: 0, b: 0, c: 0 };
    const lines = new TraceLines(['n1'])
      .event({
        node: 'n1',
        kind: 'start',
        incarnation: 0,
        state: [
          [['links'], links],
          [['time'], 0],
        ],
      })
      .event({
        node: 'n1',
        kind: 'timer',
        timer: 't',
        state: [
          [['links', 'a'], 1],
          [['links', 'b'], 1],
          [['links', 'c'], 1],
          [['time'], 1],
        ],
      });
    expect(say(lines, 2)).toBe(
      "n1's timer t fired: links.a 0 → 1, links.b 0 → 1, time 0 → 1, 1 more",
    );
  });

  it('shows the new kind of an object before the fields that came and went with it', () => {
    const role = { kind: 'leader', a: 1, b: 1, c: 1 };
    const state = [
      [['role', 'a']],
      [['role', 'b']],
      [['role', 'c']],
      [['role', 'kind'], 'follower'],
    ];
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'start', incarnation: 0, state: [[['role'], role]] })
      .event({ node: 'n1', kind: 'timer', timer: 't', state });
    expect(say(lines, 2)).toContain('role.kind leader → follower');
  });

  it('leaves out a nested value before a plain field', () => {
    const paths = [['links', 'a'], ['time'], ['turn'], ['users']];
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'start', incarnation: 0, state: [[['links'], { a: 0 }]] })
      .event({ node: 'n1', kind: 'timer', timer: 't', state: paths.map((path) => [path, 1]) });
    expect(say(lines, 2)).toBe("n1's timer t fired: time = 1, turn = 1, users = 1, 1 more");
  });
});

describe('a value in a few words', () => {
  it.each([
    [
      { kind: 'ask', number: 1, request: { kind: 'print', line: 'a b' } },
      'ask(number 1, request print(line "a b"))',
    ],
    [{ kind: 'order', request: { kind: 'request', text: 'a' } }, 'order(request(text a))'],
    [{ type: 'Ping' }, 'Ping'],
    [{ a: { b: { c: 1, d: 's1' } } }, '{a {b {1, s1}}}'],
    [{ a: { b: { p1: 2, p3: 1 } } }, '{a {b {p1 2, p3 1}}}'],
    [{ a: { b: { c: [1] } } }, '{a {b {…}}}'],
    [['x', 1, null], '[x, 1, null]'],
    ['12', '"12"'],
    ['<b>hi</b>', '"<b>hi</b>"'],
    [[1, 2, 3, 4, 5, 6, 7, 8], '[8 items]'],
    [{ a: { b: ['tea'] } }, '{a {b [tea]}}'],
    [{ kind: 'ping', news: [{ member: 'm3', life: 2 }] }, 'ping(news [{m3, 2}])'],
    [{ news: Array.from({ length: 6 }, () => ({ member: 'm3', life: 2 })) }, '{news [6 items]}'],
    [undefined, 'nothing'],
    ['x'.repeat(100), `"${'x'.repeat(27)}…"`],
  ])('%j is %s', (value, expected) => {
    expect(brief(value)).toBe(expected);
  });

  it('keeps the name of a field whose value is an instance of the same kind', () => {
    const state = { request: { '@class': 'Ask', kind: 'request' } };
    expect(briefState(state)).toMatch(/^\{request Ask /);
  });

  it.each([
    [{ $map: [['c1', { next: 2 }]] }, 'Map {c1: {next 2}}'],
    [{ $set: [1, 2] }, 'Set {1, 2}'],
    [{ $set: [] }, 'empty Set'],
    [{ $bigint: '12' }, '12n'],
    [{ $number: 'NaN' }, 'NaN'],
    [{ $undefined: true }, 'undefined'],
    [{ $bytes: ['Uint8Array', [1, 2]] }, 'Uint8Array [1, 2]'],
    [{ $$price: 3 }, '{$price 3}'],
  ])('of a node’s state, %j is shown as %s', (value, expected) => {
    expect(briefState(value as never)).toBe(expected);
  });
});

it.each(['""', 'null', '[1]', '{}'])(
  'a Map with invalid content %s is shown as an ordinary object',
  (content) => {
    for (const tag of ['$map', '$set', '$bytes']) {
      const damaged = JSON.parse(`{"${tag}":${content}}`) as Encoded;
      expect(typeof briefState(damaged)).toBe('string');
      expect(typeof briefState({ field: damaged })).toBe('string');
    }
  },
);

it('a sentence names a receiver once, also if only some of its messages are lost', () => {
  const send = { do: 'send', message: { kind: 'ping' } };
  const effects = [
    { ...send, to: 'n3', i: 0 },
    { ...send, to: 'n2', i: 1 },
    { ...send, to: 'n3', lost: true },
  ];
  const lines = new TraceLines(['n1', 'n2', 'n3']);
  lines.event({ node: 'n1', kind: 'start', incarnation: 0, effects });
  expect(say(lines, 1)).toBe('n1 started; sent ping to n3 (2 times, 1 lost) and n2');
});

it('a sentence quotes a key that is empty or has a space', () => {
  const state = [
    [['counts', ''], 2],
    [['counts', 'a b'], 1],
  ];
  const lines = new TraceLines(['n1'])
    .event({ node: 'n1', kind: 'start', incarnation: 0, state: [[['counts'], {}]] })
    .event({ node: 'n1', kind: 'request', id: 'r1', request: 'add', state });
  expect(say(lines, 2)).toContain('counts[""] = 2, counts["a b"] = 1');
});
