// Reports on slips of JavaScript, and on the stalls that they cause.

import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

type Change = readonly [was: string, now: string];

const RETRY = 'this.ask(Number(timer));';
const SET_TIMER = 'this.setTimer(String(number), RETRY_AFTER_MS);';
const CANCEL = 'this.cancelTimer(String(reply.number));';
const DUE = 'session.early.get(number);';

const named = (name: string): Change => [SET_TIMER, `this.setTimer(${name}, RETRY_AFTER_MS);`];
const pausing = (pause: string): Change => [
  SET_TIMER,
  `const tries = (waiting.tries = (waiting.tries ?? 0) + 1); this.setTimer(String(number), Math.min(1000, ${pause}));`,
];

test.each<[string, string, RegExp, ...Change[]]>([
  ['A2', 'quotes in place of backticks', /backticks/, named("'${number}'")],
  ['A2', 'a name that is no number', /Number\('retry1'\) is NaN/, named("'retry' + number")],
  [
    'A2',
    'a loop that finds no request',
    /forEach gives the value first/,
    named("'all'"),
    [RETRY, 'this.waiting.forEach((number) => this.ask(number));'],
  ],
  [
    'A2',
    'the length of a Map, in a timer that changes a field',
    /sent nothing when its timer 'all' fired.*a size and no length/,
    named("'all'"),
    [RETRY, 'this.fired = true; if (this.waiting.length > 0) this.ask(1);'],
  ],
  [
    'A2',
    'a missing retry timer beside a timer for something else',
    /If 'idle' is not meant for retries, the retry timer is missing/,
    named("'idle'"),
    [RETRY, ''],
  ],
  [
    'A1',
    'a client that gives up before the reply can come',
    /after 1 ms.*number 3 in place of number 1.*longer than ROUND_TRIP_MS.*keeps the number/,
    ['2.5 * ROUND_TRIP_MS', '1'],
    [
      RETRY,
      'const { id, request } = this.waiting.get(Number(timer)); this.waiting.delete(Number(timer)); this.onRequest(id, request);',
    ],
  ],
  [
    'A4',
    'confirmations and replies that cause each other',
    /each reply of s1 causes a message of c\d, and each message a reply(?!.*timer)/,
    [
      "if (reply.kind !== 'reply') return;",
      "$& this.send(SERVER, { kind: 'ack', number: reply.number });",
    ],
    [
      "if (ask.kind !== 'ask') return;",
      "if (ask.kind !== 'ask') return this.send(client, { kind: 'reply', number: ask.number });",
    ],
  ],
  [
    'A4',
    'one digit of a name',
    /r(\d\d) has no answer.*sent nothing when its timer '\1' fired.*all digits/,
    [RETRY, 'this.ask(Number(timer[0]));'],
  ],
  [
    'A4',
    'the cancelled timer of another request',
    /c1 has no timer.*cancelTimer/,
    [CANCEL, `${CANCEL} if (reply.number > 10) this.cancelTimer(String(this.nextNumber - 1));`],
  ],
  [
    'A2',
    'a number as a text in a retry that the server ignores',
    /its retry at #\d+ has number "1".*Number\(timer\)/,
    [RETRY, `${RETRY} this.isRetrying = true;`],
    ["kind: 'ask', number,", "kind: 'ask', number: this.isRetrying ? String(number) : number,"],
  ],
  [
    'B1',
    'a number as a text in a retry that the server prints again',
    /printed 2 times.*has number "1".*Number\(timer\)/,
    [RETRY, `this.isRetrying = true; ${RETRY} this.isRetrying = false;`],
    ["kind: 'ask', number,", "kind: 'ask', number: this.isRetrying ? String(number) : number,"],
    [
      'if (ask.number >= session.next) {',
      "if (!session.answers.has(ask.number)) session.answers.set(ask.number, this.perform(client, ask.request)); this.send(client, { kind: 'reply', number: Number(ask.number), response: session.answers.get(ask.number) }); return; $&",
    ],
  ],
  [
    'B1',
    'a session that is not stored',
    /printed 'first' \d+ times, and nothing for r2.*sessions\.set/,
    ['this.sessions.set(client, session);', ''],
    ['this.tellMemory();\n      this.reply', 'this.reply'],
  ],
  [
    'B1',
    'a line that is performed twice in one event',
    /twice in one event.*Call that method once/,
    ['session.early.delete(number);', '$& this.perform(client, request);'],
  ],
  [
    'B1',
    'a case that goes on into the next',
    /has no counter.*return or break/,
    ["return { kind: 'printed', page: this.pages };", ''],
  ],
  ['A5', 'the operator ^ as a power', /2 \*\* tries/, pausing('40 * (2 ^ tries)')],
  ['A5', 'a shift that overflows', /<< has only 32 bits/, pausing('20 << tries')],
  [
    'B1',
    'a condition that is always true',
    /answered like an echo.*is always true/,
    [
      'switch (request.kind) {',
      "if (request.kind === 'echo' || 'read') return { kind: 'echoed', text: request.text ?? '' }; $&",
    ],
  ],
  [
    'B5',
    'a count of answers as the confirmation',
    /answeredBelow 1 → \d+.*no count of answers/,
    ['Math.min(this.nextNumber, ...this.waiting.keys())', 'this.nextNumber - this.waiting.size'],
  ],
  [
    'B7',
    'a server that deletes one answer for each confirmation',
    /says that it keeps \d+ answers.*not only the last/,
    ['number < answeredBelow', 'number === answeredBelow - 1'],
  ],
  [
    'C2',
    'a search that ends at the first waiting request',
    /r1 is due, and s1 has not performed it.*order of arrival/,
    [DUE, `[...session.early.keys()][0] === number ? ${DUE.slice(0, -1)} : undefined;`],
  ],
  [
    'C2',
    'waiting requests that are sorted as texts',
    /r2 is due, and s1 has not performed it.*puts 10 before 2/,
    [DUE, `[...session.early.keys()].sort()[0] === number ? ${DUE.slice(0, -1)} : undefined;`],
  ],
  [
    'A4',
    'a list of waiting requests that takes each copy',
    /holds the text of r\d+ \d+ times.*only if that number is not there yet/,
    ['early: new Map()', 'early: []'],
    [
      'session.early.set(ask.number, ask.request);',
      'session.early.push(ask); session.early.sort((a, b) => a.number - b.number);',
    ],
    [DUE, 'session.early[0]?.number === number ? session.early[0].request : undefined;'],
    ['session.early.delete(number);', 'session.early.shift();'],
  ],
  [
    'A4',
    'a retry with a smaller number',
    /with number \d+ at #\d+, and with number \d+ at #\d+.*A retry keeps the number/,
    [RETRY, `this.retried = Number(timer[0]); ${RETRY} this.retried = null;`],
    ["kind: 'ask', number,", "kind: 'ask', number: this.retried ?? number,"],
  ],
  [
    'A4',
    'a reply without an answer to an old copy',
    /deleted an answer.*return without a reply/,
    ['if (response === undefined) return;', ''],
  ],
  [
    'A5',
    'Math.max as the limit of a pause',
    /Math\.min\(1000, pause\)/,
    pausing('40 * 2 ** tries'),
    ['Math.min(1000,', 'Math.max(1000,'],
  ],
  [
    'B7',
    'undefined in place of a deletion',
    /stores undefined under a number/,
    ['session.answers.delete(number);', 'session.answers.set(number, undefined);'],
  ],
  [
    'C8',
    'no output when no answer is left',
    /also if no answer is left/,
    ["this.output('remembers',", "if (answers) this.output('remembers',"],
  ],
  [
    'B1',
    'a blank line that shares its page',
    /a line of one space.*Each line takes exactly one page/,
    ['this.pages += 1;', "if (request.line !== ' ') this.pages += 1;"],
  ],
])(
  '%s names %s',
  async (id, _mistake, words, ...changes) => {
    const edits = changes.map(([was, now]) => ['index.ts', was, now] as const);
    const [failure] = await failuresWith('first-contact', edits, id, { briefAboveEvents: 2000 });
    expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(words);
  },
  60_000,
);
