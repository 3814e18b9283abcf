import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

// Each case edits the reference a little, and runs only the tests that look at the edited behaviour.

const RETRY_AFTER_HALF_A_SECOND: readonly Edit[] = [
  [
    'server.ts',
    "onTimer(): void {\n    this.setTimer('ping', PING_EVERY_MS);\n    this.ping();\n    this.goOn();",
    "onTimer(timer = 'ping'): void { if (timer === 'again') return this.goOn(); this.setTimer('ping', PING_EVERY_MS); this.ping();",
  ],
  ['server.ts', 'const first = this.waiting[0];', "this.setTimer('again', 500); $&"],
];

const PINGS_WAIT_FOR_THE_TIMER: readonly Edit[] = [
  ['server.ts', 'this.waiting = [];\n    this.ping();', 'this.waiting = [];'],
  ['server.ts', 'this.backupHasState = true;\n        this.ping();', 'this.backupHasState = true;'],
];

/** Views begin on the timer, and the view service tells only the primary. So the first copy arrives before its view. */
const THE_PRIMARY_HEARS_FIRST: readonly Edit[] = [
  ['view-service.ts', '      this.changeView();\n    }', '}'],
  [
    'view-service.ts',
    'this.isAcknowledged = false;',
    "$& this.send(primary.server, { kind: 'view', view: this.view });",
  ],
];

describe('if a primary waits half a second before it sends the state again', () => {
  test.each([
    ['pings wait for their timer', 'B20 B30 B31 B46 B49 B50', PINGS_WAIT_FOR_THE_TIMER],
    ['the primary hears of a view first', 'B21', THE_PRIMARY_HEARS_FIRST],
    [
      'both of these hold',
      'A2 A4 A5 A7 A13 B2 B5 B7 B8 B23 B30 B32 B34 B35 B37 B42 B49 B50 B54 B55 B64 B67',
      [...PINGS_WAIT_FOR_THE_TIMER, ...THE_PRIMARY_HEARS_FIRST],
    ],
  ])('and %s, %s pass', { timeout: 60_000 }, async (_how, ids, edits) => {
    const all = [...RETRY_AFTER_HALF_A_SECOND, ...edits];
    expect(sentencesOf(await failuresWith('primary-backup', all, ids))).toEqual([]);
  });
});

test('C2 passes if the head answers the retry of a write that the tail has confirmed', async () => {
  const edits: Edit[] = [
    ['chain-client.ts', '4 * ROUND_TRIP_MS', '6 * ROUND_TRIP_MS'],
    [
      'chain-server.ts',
      'if (!isUnderWay)',
      "const last = this.state.answered.get(asked.client); if (!isUnderWay && last?.number === asked.number) this.send(asked.client, { kind: 'answer', ...last }); else $&",
    ],
  ];
  expect(sentencesOf(await failuresWith('primary-backup', edits, 'C2 C5'))).toEqual([]);
});

test("the tests of steps 1 to 4 of part C pass without the output 'joined' of step 5", async () => {
  const edits: Edit[] = [['chain-server.ts', "this.output('joined', { chain: since });", '']];
  expect(sentencesOf(await failuresWith('primary-backup', edits, 'C1 C2 C3 C4 C5 C6 C7'))).toEqual(
    [],
  );
});

test('a server of a chain may wait half a second before it sends anything again', async () => {
  const edits: Edit[] = [
    [
      'chain-server.ts',
      'this.ping();\n    this.goOn();',
      'this.ping(); if (this.now() % 500 < PING_EVERY_MS) this.goOn();',
    ],
  ];
  expect(
    sentencesOf(
      await failuresWith('primary-backup', edits, 'C25 C28 C31 C34 C36 C42 C43 C49 C59 C60 C61'),
    ),
  ).toEqual([]);
});

test.each([
  ['server.ts', 'B35'],
  ['chain-server.ts', 'C36'],
])('the timer of %s may make up for the ticks of a pause', async (file, id) => {
  const edits: Edit[] = [
    [
      file,
      "this.setTimer('ping', PING_EVERY_MS);",
      "this.dueMs = (this.dueMs ?? this.now()) + PING_EVERY_MS; this.setTimer('ping', Math.max(0, this.dueMs - this.now()));",
    ],
  ];
  expect(sentencesOf(await failuresWith('primary-backup', edits, id))).toEqual([]);
});

test('the view service may count on timers that are never late', async () => {
  const look = "this.setTimer('look', PING_EVERY_MS);";
  const onTheBeat =
    "this.dueMs = (this.dueMs ?? this.now()) + PING_EVERY_MS; this.setTimer('look', this.dueMs - this.now());";
  // Once in onStart, and once in onTimer.
  const edit: Edit = ['view-service.ts', look, onTheBeat];
  expect(sentencesOf(await failuresWith('primary-backup', [edit, edit], 'B35 B55'))).toEqual([]);
});

test('a new server of a chain may ask for the state only every half second', async () => {
  const edits: Edit[] = [
    [
      'chain-server.ts',
      'if (before !== undefined) {',
      'if (before !== undefined && (this.now() + 200) % 500 < PING_EVERY_MS) {',
    ],
  ];
  expect(sentencesOf(await failuresWith('primary-backup', edits, 'C28 C43'))).toEqual([]);
});

test('the store may travel as an object, as a dict of Python does', async () => {
  const edits: Edit[] = [
    ['server.ts', 'store: [...store]', 'store: Object.fromEntries(store)'],
    ['server.ts', 'new Map(store)', 'new Map(Object.entries(store))'],
    ['server.ts', 'of store)', 'of Object.entries(store))'],
  ];
  expect(sentencesOf(await failuresWith('primary-backup', edits, 'B49'))).toEqual([]);
});

test('B24 rejects a primary that knows the command under way by its number alone', async () => {
  const edits: Edit[] = [
    ['server.ts', 'const isKnown =', '$& this.waiting[0]?.number === asked.number ||'],
  ];
  const [failure] = await failuresWith('primary-backup', edits, 'B24');
  expect(failure?.violation.sentence).toMatch(/c1 keeps repeating its second command/);
  expect(failure?.advice).toMatch(/both the client and the number/);
});

test.each([50, 125, 250])('a view service may look for silence every %i ms', async (everyMs) => {
  const edits: Edit[] = [
    ['view-service.ts', '      this.changeView();\n    }', '}'],
    [
      'view-service.ts',
      'PING_EVERY_MS);\n    this.changeView();',
      `${everyMs});\n    this.changeView();`,
    ],
  ];
  expect(sentencesOf(await failuresWith('primary-backup', edits, 'A3'))).toEqual([]);
});
