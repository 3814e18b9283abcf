// Lab lamport-clocks passes programs that do their work on timers, and explains what goes wrong with those timers.

import { expect, test } from 'vitest';
import { failuresWith, sentencesOf, type Edit } from './edited-reference.ts';

const LAB = 'lamport-clocks';
const withMembers = (file: string, members: string): Edit => [
  file,
  'override onRequest',
  `${members} override onRequest`,
];
const ONCE = 'this.box.length === 1';
const EACH_TIME = 'true';

/** Keeps the calls of a method for 5 ms, and then makes them in their order. */
const delayed = (file: string, method: string, setsTimer: string): Edit =>
  withMembers(
    file,
    `box = [];
    ${method}(...call) { this.box.push(call); if (${setsTimer}) this.setTimer('box', 5); }
    onAlarm() { for (const call of this.box.splice(0)) super.${method}(...call); }`,
  );
const SLOW_RETRIES: readonly Edit[] = [
  ['endpoint.ts', '2 * ROUND_TRIP_MS', '20 * ROUND_TRIP_MS'],
  ['endpoint.ts', 'of this.waitingFor(to))', 'of this.waitingFor(to).slice(0, 1))'],
];
const RELAYS: Edit = [
  'causal-process.ts',
  'this.held = [...this.held, { from, ...message }];',
  `const origin = message.from ?? from;
  const known = entry(this.delivered, origin) + this.held.filter((held) => held.from === origin).length;
  if (message.vector[origin] <= known) return;
  this.transmitToAll({ from: origin, ...message });
  this.held = [...this.held, { from, ...message }];`,
];
const FIRST_ATTEMPT_PUT_OFF: readonly Edit[] = [
  ['endpoint.ts', 'this.send(to, data);', "this.setTimer('box', 5);"],
  ['endpoint.ts', 'if (waiting.length === 1) this.setTimer(to, RESEND_AFTER_MS);', ''],
  [
    'endpoint.ts',
    'onTimer(to: TimerName): void {',
    `onTimer(to) { if (to === 'box') {
      for (const peer of this.peers) if (this.waitingFor(peer).length > 0) this.onTimer(peer);
      return;
    }`,
  ],
];

const pauseOf = (roundTrips: number): Edit => [
  'endpoint.ts',
  '2 * ROUND_TRIP_MS',
  `${roundTrips} * ROUND_TRIP_MS`,
];
const NO_RESTART: Edit = ['endpoint.ts', 'else this.setTimer(to, RESEND_AFTER_MS);', ''];

type Row = readonly [id: string, text: string, edits: readonly Edit[]];

test.each<Row>([
  ['B4', 'the longest pause, and one text in each retry', SLOW_RETRIES],
  ['B5', 'the longest pause, on a link that stays busy', SLOW_RETRIES],
  ['D7', 'a process that relays each broadcast', [RELAYS]],
  ['D12', 'broadcasts in batches', [delayed('causal-process.ts', 'transmit', ONCE)]],
  ['G5 G6 G9 G11', 'money and markers in batches', [delayed('branch.ts', 'transmit', ONCE)]],
])('%s passes %s', async (ids, _design, edits) => {
  expect(sentencesOf(await failuresWith(LAB, edits, ids))).toEqual([]);
});

test.each<Row>([
  [
    'A3',
    'also if the two are equal',
    [
      [
        'process.ts',
        'Math.max(this.time, message.time)',
        '(this.time === message.time ? this.time - 1 : Math.max(this.time, message.time))',
      ],
    ],
  ],
  ['B1', 'never set it anew while it runs', FIRST_ATTEMPT_PUT_OFF],
  [
    'B2',
    'check that an acknowledgement has taken the earlier texts out',
    [['endpoint.ts', 'this.unconfirmed.set(to, left);', '']],
  ],
  [
    'B2',
    'has set no timer that could fire',
    [['endpoint.ts', 'waiting.length === 1', 'waiting.length === 0']],
  ],
  [
    'B2',
    "name the timer after that receiver, not 'resend'",
    [['endpoint.ts', '=== 1) this.setTimer(to,', "=== 1) this.setTimer('resend',"]],
  ],
  ['B2', 'The link was idle before', [['endpoint.ts', 'waiting.length === 1', 'number === 1']]],
  ['B5', 'confirms the oldest text that waits, begin the timer again', [pauseOf(5), NO_RESTART]],
  [
    'B2',
    'Keep each text in the list once',
    [
      [
        'endpoint.ts',
        'onTimer(to: TimerName): void {',
        'onTimer(to) { this.waitingFor(to).push(...this.waitingFor(to).slice(0, 1));',
      ],
    ],
  ],
  [
    'C3',
    "It left when its timer 'other' fired",
    [['contender.ts', "this.output('entered'", "this.setTimer('other', 1); this.output('entered'"]],
  ],
  [
    'D8',
    'keep a copy of its vector',
    [
      withMembers(
        'causal-process.ts',
        `box = [];
        transmitToAll({ text }) { if (this.box.push(text) === 1) this.setTimer('box', 5); }
        onAlarm() { for (const text of this.box.splice(0)) super.transmitToAll({ vector: this.delivered, text }); }`,
      ),
    ],
  ],
  ['D12', 'never set it anew while it runs', [delayed('causal-process.ts', 'transmit', EACH_TIME)]],
  ['G9', 'never set it anew while it runs', [delayed('branch.ts', 'transmit', EACH_TIME)]],
  ['G4', 'The money overtook the marker', [delayed('branch.ts', 'transmitToAll', ONCE)]],
])('%s says: %s', async (id, says, edits) => {
  const [failure] = await failuresWith(LAB, edits, id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(says);
});
