import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  findingWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';

/** The request and its reply each wait for a timer of 2 ms. The search of B10 fires only one timer. */
const SENDS_ON_A_TIMER: readonly Edit[] = [
  ['index.ts', 'this.ask(number);', 'this.setTimer(String(number), 2);'],
  [
    'index.ts',
    '  pages = 0;',
    `  pages = 0; held = [];
       override onTimer(): void { for (const [to, reply] of this.held.splice(0)) this.send(to, reply); }`,
  ],
  [
    'index.ts',
    "this.send(client, { kind: 'reply', number, response });",
    "this.held.push([client, { kind: 'reply', number, response }]); this.setTimer('send', 2);",
  ],
];

test('B10 accepts nodes that send on a timer', async () => {
  expect(sentencesOf(await failuresWith('first-contact', SENDS_ON_A_TIMER, 'B10'))).toEqual([]);
}, 120_000);

test('C5 accepts a client that waits a second and a server that drops early requests', async () => {
  const subject = await editedReference('first-contact', [
    ['index.ts', '2.5 * ROUND_TRIP_MS', '1000'],
    ['index.ts', 'ask.number >= session.next', 'ask.number === session.next'],
  ]);
  const tests = (await testsOf('first-contact')).filter(({ id }) => id === 'C5');
  // With this seed, the twenty additions together take more than twenty seconds.
  const results = await runTests({ tests, subject, seed: 10, twice: false });
  expect(sentencesOf(results.flatMap(({ failure }) => failure ?? []))).toEqual([]);
});

const RESPOND = 'this.respond(waiting.id, reply.response);';
const RETRY = 'this.ask(Number(timer));';

/** Only messages of their own confirm answers, and the server replies to each. */
const confirming = (afterAnswer: string, afterSending: string): readonly Edit[] => [
  ['index.ts', 'this.forget(session, ask.answeredBelow);', ''],
  [
    'index.ts',
    "if (ask.kind !== 'ask') return;",
    "if (ask.kind === 'got') { this.forget(this.sessionOf(client), ask.below); return this.send(client, ask); }",
  ],
  [
    'index.ts',
    "if (reply.kind !== 'reply')",
    "if (reply.below === this.answeredBelow()) this.cancelTimer('again'); $&",
  ],
  ['index.ts', RESPOND, `$& ${afterAnswer}`],
  [
    'index.ts',
    RETRY,
    `if (Number(timer) > 0) return $& this.send(SERVER, { kind: 'got', below: this.answeredBelow() }); ${afterSending}`,
  ],
];

test.each([
  [
    'on a timer',
    "if (!this.owes) this.setTimer('got', 60); this.owes = true;",
    'this.owes = false;',
  ],
  ['until the server replies', "this.onTimer('got');", "this.setTimer('again', 50);"],
])(
  'a client may confirm its answers %s',
  async (_how, afterAnswer, afterSending) => {
    const edits = confirming(afterAnswer, afterSending);
    expect(sentencesOf(await failuresWith('first-contact', edits, 'A4 A6 B7 B9 C5'))).toEqual([]);
  },
  60_000,
);

test('B7 waits a second for the confirmation of the last answers', async () => {
  const edits = confirming(
    "if (!this.owes) this.setTimer('got', 900); this.owes = true;",
    'this.owes = false;',
  );
  expect(sentencesOf(await failuresWith('first-contact', edits, 'B7'))).toEqual([]);
});

test.each<[string, Edit[], string]>([
  ['just before the answer', [['index.ts', '2.5 * ROUND_TRIP_MS', '20']], 'asked again at 20 ms'],
  [
    'after the answer',
    [
      ['index.ts', 'this.cancelTimer(String(reply.number));', 'this.last = waiting.request;'],
      [
        'index.ts',
        RETRY,
        "$& if (this.last) this.send(SERVER, { kind: 'ask', number: Number(timer), request: this.last });",
      ],
    ],
    'as long as the request',
  ],
])(
  'A4 does not take one retry %s for a confirmation',
  async (_when, edits, words) => {
    expect(sentencesOf(await failuresWith('first-contact', edits, 'A4')).join()).toContain(words);
  },
  60_000,
);

test('C4 accepts clients with a timer that ticks every millisecond', async () => {
  const edits: Edit[] = [
    ['index.ts', RETRY, "if (timer === 'tick') this.onStart(); else $&"],
    ['index.ts', 'override onRequest(', "onStart() { this.setTimer('tick', 1); } $&"],
  ];
  expect(sentencesOf(await failuresWith('first-contact', edits, 'C4'))).toEqual([]);
});

/** The client collects requests, and sends them when a timer fires. `setTimer` is a statement that sets this timer. */
const collecting = (setTimer: string): readonly Edit[] => [
  ['index.ts', 'nextNumber = 1;', '$& unsent = [];'],
  ['index.ts', 'this.ask(number);', `${setTimer} this.unsent.push(number);`],
  [
    'index.ts',
    RETRY,
    `if (timer === 'send') return this.unsent.splice(0).forEach((one) => this.ask(one)); $&`,
  ],
];

test('A7 and C4 accept a client that collects requests for 10 ms', async () => {
  const edits = collecting("if (this.unsent.length === 0) this.setTimer('send', 10);");
  expect(sentencesOf(await failuresWith('first-contact', edits, 'A7 C4'))).toEqual([]);
});

test('A7 fails a client whose requests each put the sending off', async () => {
  const edits = collecting("this.setTimer('send', 4);");
  expect(sentencesOf(await failuresWith('first-contact', edits, 'A7'))).toEqual([
    expect.stringContaining('it has answered none'),
  ]);
});

/** Both nodes note each request that `isNoted` holds for, and keep the last `length` of them. */
const noting = (isNoted: string, length: number): readonly Edit[] => {
  const note = `if (${isNoted}) this.history = [...(this.history ?? []), request].slice(-${length});`;
  return [
    ['index.ts', 'this.nextNumber += 1;', `$& ${note}`],
    ['index.ts', 'session.next += 1;', `$& ${note}`],
  ];
};

test('the tests of memory accept a history of a fixed length', async () => {
  const failures = await failuresWith('first-contact', noting('true', 400), 'A4 B7 C5 C7');
  expect(sentencesOf(failures)).toEqual([]);
});

test('A4 accepts a history whose ids get more digits', async () => {
  const note = '(this.history ??= [])[this.nextNumber % 900] = id;';
  const edits: Edit[] = [['index.ts', 'this.nextNumber += 1;', `$& ${note}`]];
  expect(sentencesOf(await failuresWith('first-contact', edits, 'A4'))).toEqual([]);
}, 60_000);

test('A4 fails a client that adds each number to one text', async () => {
  const note = "this.history = (this.history ?? '') + number;";
  const edits: Edit[] = [['index.ts', 'this.nextNumber += 1;', `$& ${note}`]];
  const { sentence } = await findingWith('first-contact', edits, 'A4');
  expect(sentence).toMatch(/its field history went from \d+ to \d+ characters/);
}, 60_000);

test('C7 names a list of all additions', async () => {
  const edits = noting("request.kind === 'add'", Infinity).slice(0, 1);
  const { sentence } = await findingWith('first-contact', edits, 'C7');
  expect(sentence).toMatch(/its field history went from \d+ to \d+ entries/);
});
