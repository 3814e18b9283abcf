// Reports of lab lamport-clocks that choose their advice by what the run shows.

import { expect, test } from 'vitest';
import { failuresWith, sentencesOf, type Edit } from './edited-reference.ts';

const LAB = 'lamport-clocks';
const ACKNOWLEDGE = "this.send(from, { kind: 'ack', below: (isDue ? number : delivered) + 1 });";
const HEARD = 'this.heard.set(from, time);';
const ALL_WORDS = 'this.peers.some(';
const onTimeout = (body: string): Edit => [
  'contender.ts',
  'onAlarm(): void {',
  `onAlarm(name: string): void { if (name === 'late') { ${body}; return this.enterIfGranted(); }`,
];
const SET_TIMEOUT: Edit = ['contender.ts', HEARD, `${HEARD} this.setTimer('late', 5000);`];
const NO_LIST: Edit = ['branch.ts', 'channels?.get(from) ?? []', '0'];
const withMethod = (file: string, method: string): Edit => [
  file,
  'override onRequest',
  `${method} override onRequest`,
];
const timeForEachPeer = (file: string): Edit =>
  withMethod(
    file,
    'transmitToAll(message) { for (const peer of this.peers) this.transmit(peer, { ...message, time: this.time++ }); }',
  );

test.each<readonly [id: string, says: string, edits: readonly Edit[]]>([
  ['B4', 'A greater number is not enough', [['endpoint.ts', '=== delivered + 1', '> delivered']]],
  [
    'B10',
    'to p5, and has sent it no message',
    [
      [
        'endpoint.ts',
        'private waitingFor',
        "send(to, message) { if (to !== 'p5') super.send(to, message); } private waitingFor",
      ],
    ],
  ],
  [
    'B4',
    'p2 replied with the number of that text',
    [
      ['endpoint.ts', ACKNOWLEDGE, "this.send(from, { kind: 'ack', below: number });"],
      ['endpoint.ts', 'number >= below', 'number !== below'],
    ],
  ],
  [
    'B4',
    'p2 has never replied',
    [
      ['endpoint.ts', ACKNOWLEDGE, ''],
      ['endpoint.ts', 'waiting.length === 1', 'false'],
    ],
  ],
  ['C6', 'a majority is not enough', [['contender.ts', ALL_WORDS, 'this.peers.every(']]],
  ['C6', "when its timer 'late' fired", [SET_TIMEOUT, onTimeout("this.heard.set('p3', 99)")]],
  [
    'C10',
    'No request may expire',
    [SET_TIMEOUT, onTimeout('if (this.queue[0]?.process !== this.id) this.queue.shift()')],
  ],
  [
    'C4',
    'The queue keeps each of them',
    [
      [
        'contender.ts',
        '// Rule 2.',
        'this.queue = this.queue.filter(({ process }) => process !== from); //',
      ],
    ],
  ],
  [
    'C10',
    'as texts, 10 comes before 2',
    [['process.ts', 'a.time - b.time', 'String(a.time) < String(b.time) ? -1 : 1']],
  ],
  ['D6', 'Its vector is right: it counts 1', [['causal-process.ts', 'lacks > 0', 'lacks > 1']]],
  [
    'D6',
    'The vector that p3 sent',
    [
      [
        'causal-process.ts',
        'vector = { ...this.delivered,',
        'vector = { ...Object.fromEntries(Object.entries(this.delivered).slice(-1)),',
      ],
    ],
  ],
  ['D9', 'Look at the last event', [['causal-process.ts', 'lacks > 0', 'lacks > 1']]],
  ['D9', 'Some broadcast is never delivered', [['causal-process.ts', 'lacks !== 1', 'true']]],
  [
    'F2',
    'its message carries (1010, 1)',
    [['hybrid-process.ts', 'time: this.clock', 'time: { ...this.clock, c: this.clock.c - 1 }']],
  ],
  [
    'F3',
    'beside a smaller l',
    [['hybrid-process.ts', 'time.l === l', 'time.l === l || before.l === l']],
  ],
  [
    'B1',
    "'a' at #4 had arrived at #10",
    [['endpoint.ts', 'sentTo.get(to) ?? 0', 'sentTo.get(to) ?? -1']],
  ],
  [
    'B1',
    'Only its text differs from the message of #4',
    [['endpoint.ts', 'this.sentTo.set(to, number);', '']],
  ],
  ['C2', 'the time 1 to p1, and with the time 2 to p2', [timeForEachPeer('contender.ts')]],
  ['E2', 'Add 1 to the clock once', [timeForEachPeer('total-process.ts')]],
  ['G1', 'It had received 70 at #7', [['branch.ts', 'this.balance += amount;', '']]],
  [
    'G2',
    "no output 'channel' with from: 'p1'",
    [['branch.ts', 'snapshot, from,', 'snapshot, from: this.id,']],
  ],
  ['G2', '`amounts` is 0, and has to be a list of numbers', [NO_LIST]],
  ['G7', '`amounts` is 0', [NO_LIST]],
  [
    'G2',
    '`snapshot` is missing',
    [['branch.ts', '{ snapshot, balance', '{ name: snapshot, balance']],
  ],
  [
    'C1',
    '`time` is {"time":1,"process":"p1"}',
    [['contender.ts', 'time: first.time', 'time: first']],
  ],
  [
    'D1',
    '`vector` is missing',
    [withMethod('vector-process.ts', 'output(kind, { event }) { super.output(kind, { event }); }')],
  ],
  [
    'A6',
    'its answer is no list',
    [withMethod('process.ts', 'respond(id, stamps) { super.respond(id, { stamps }); }')],
  ],
  ['D1', "'id' is no process", [['vector-process.ts', '[this.id]: entry', 'id: entry']]],
  [
    'D1',
    'The message of #5 carries ⟨p1 1, p2 0, p3 0⟩',
    [
      [
        'vector-process.ts',
        '{ vector: this.vector, what',
        '{ vector: { p1: this.vector.p1 - 1 }, what',
      ],
    ],
  ],
  ['D1', 'merge returns a new vector', [['vector-process.ts', 'this.vector = merge(', 'merge(']]],
  [
    'D1',
    'not in that of the sender',
    [
      [
        'vector-process.ts',
        "this.tick('receive');",
        "this.vector[_from]++; this.output('stamped', { event: 'receive', vector: this.vector });",
      ],
    ],
  ],
  [
    'D3',
    'is the wrong way round',
    [['vector-process.ts', 'request.a, request.b', 'request.b, request.a']],
  ],
  [
    'D4',
    'Only b names p3',
    [
      [
        'vector-clock.ts',
        'const isWithin',
        'b = Object.fromEntries(Object.entries(b).filter(([name]) => name in a)); const isWithin',
      ],
    ],
  ],
  [
    'D5',
    "got a message of its own, and that event has no output 'stamped'",
    [['vector-process.ts', '// The pasts', 'if (_from === this.id) return; //']],
  ],
  [
    'F2',
    'and no event in its past has this l',
    [['hybrid-process.ts', '=== 0 ? 0', "=== 0 ? Number(event === 'receive')"]],
  ],
])('%s says: %s', async (id, says, edits) => {
  const [failure] = await failuresWith(LAB, edits, id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(says);
});

test.each([100, 1])('A5 passes a process with an idle timer of %i ms', async (everyMs) => {
  const idle = `onStart() { this.onTimer(); } onTimer() { this.setTimer('idle', ${everyMs}); }`;
  const failures = await failuresWith(
    LAB,
    [['process.ts', 'time = 0;', `time = 0; ${idle}`]],
    'A5',
  );
  expect(sentencesOf(failures)).toEqual([]);
});

test('B5 passes a sender that keeps texts in a ring until it overwrites them', async () => {
  const ring = 'this.send(to, data); (this.ring ??= {})[number % 256] = data;';
  const failures = await failuresWith(LAB, [['endpoint.ts', 'this.send(to, data);', ring]], 'B5');
  expect(sentencesOf(failures)).toEqual([]);
});
