import { runTests } from '@netsplit/harness';
import { describe, expect, test } from 'vitest';
import {
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
  type Edit,
} from './edited-reference.ts';

// Each case edits the reference a little, and runs only a test that looks at the edited behaviour.

const TIMEOUT_MS = 60_000;
const ACKNOWLEDGE = "this.transmit(from, { kind: 'acknowledge', time: this.time });";
const REQUEST = "this.transmitToAll({ kind: 'request', time: this.time });";

type Case = readonly [mistake: string, id: string, edit: Edit, says: string];

const CASES: readonly Case[] = [
  [
    'compare returns true or false',
    'A6',
    ['process.ts', 'return a.time - b.time', 'return a.time > b.time'],
    'not true or false',
  ],
  [
    'a receipt is called an act',
    'A2',
    ['process.ts', "tick('receive')", "tick('act')"],
    "calls that event 'act' instead of 'receive'",
  ],
  [
    'the receiver waits for the number 0',
    'B10',
    ['endpoint.ts', 'number === delivered + 1', 'number === delivered'],
    'when all earlier texts were delivered',
  ],
  [
    'an acknowledgement goes around the links',
    'C1',
    ['contender.ts', ACKNOWLEDGE, ACKNOWLEDGE.replace('transmit', 'send')],
    'never reaches onDelivery',
  ],
  [
    'the others get another time for a request',
    'C1',
    ['contender.ts', REQUEST, REQUEST.replace('this.time', '++this.time')],
    'A request has one time',
  ],
  [
    'no release is sent',
    'C2',
    ['contender.ts', "this.transmitToAll({ kind: 'release', time: this.time });", ''],
    'no release for that',
  ],
  [
    'a vector is not merged',
    'D1',
    ['vector-process.ts', 'merge(this.vector, message.vector)', 'this.vector'],
    'Merge first',
  ],
  [
    'a sender does not output its own broadcast',
    'D6',
    [
      'causal-process.ts',
      'this.deliver({ from: this.id, vector, text });',
      'this.delivered = vector;',
    ],
    'has not delivered it itself',
  ],
  [
    'onMessage replaces that of the links',
    'E1',
    ['total-process.ts', 'override onDelivery', 'override onMessage'],
    'Write onDelivery and onAlarm',
  ],
];

describe('a failure in lab lamport-clocks names the cause', () => {
  test.each(CASES)(
    'if %s',
    async (_mistake, id, edit, says) => {
      const failures = await failuresWith('lamport-clocks', [edit], id);
      expect(JSON.stringify(failures), sentencesOf(failures).join()).toContain(says);
    },
    TIMEOUT_MS,
  );
});

test(
  'an endpoint that makes a note before each retry passes B7',
  async () => {
    const retry = 'for (const data of this.waitingFor(to)) this.send(to, data);';
    const edit: Edit = ['endpoint.ts', retry, `this.note('retry'); ${retry}`];
    expect(sentencesOf(await failuresWith('lamport-clocks', [edit], 'B7'))).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'a process that acknowledges a burst of broadcasts 3 ms after its end passes E9',
  async () => {
    const acknowledge = "this.transmitToAll({ kind: 'acknowledge', time: this.time });";
    const edits: Edit[] = [
      ['total-process.ts', acknowledge, "this.setTimer('acknowledge', 3);"],
      [
        'total-process.ts',
        'override onDelivery',
        `override onAlarm() { this.time += 1; ${acknowledge} } override onDelivery`,
      ],
    ];
    expect(sentencesOf(await failuresWith('lamport-clocks', edits, 'E9'))).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'an endpoint that doubles the pause of each text without a limit passes B7',
  async () => {
    const doubling: Edit = [
      'endpoint.ts',
      'this.setTimer(name, RESEND_AFTER_MS);',
      'text.pauseMs = 2 * (text.pauseMs ?? 100); this.setTimer(name, text.pauseMs);',
    ];
    const subject = await editedReference(
      'lamport-clocks',
      [doubling],
      'replace',
      'another-solution',
    );
    const tests = (await testsOf('lamport-clocks')).filter(({ id }) => id === 'B7');
    const results = await runTests({ tests, subject, twice: false });
    expect(results.map(({ failure }) => failure?.violation.sentence)).toEqual([undefined]);
  },
  TIMEOUT_MS,
);

test.each(['release', 'request'])('C4 rejects any %s as a later message', async (kind) => {
  const edit: Edit = [
    'contender.ts',
    'this.heard.set(from, time)',
    `this.heard.set(from, Math.max(this.heard.get(from) ?? 0, kind === '${kind}' ? this.time : time))`,
  ];
  const [failure] = await failuresWith('lamport-clocks', [edit], 'C4');
  expect(failure?.violation.sentence).toContain('that entered too early');
});
