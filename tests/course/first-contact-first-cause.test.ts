// Each of these mistakes ends like a more common one. The report has to name the mistake that the run shows.

import { expect, test } from 'vitest';
import { findingWith } from './edited-reference.ts';

type Change = readonly [was: string, now: string];

const RETRY = 'this.ask(Number(timer));';
const SET_TIMER = 'this.setTimer(String(number), RETRY_AFTER_MS);';
const FIELDS = "kind: 'ask', number, answeredBelow,";
const ANSWER_A_COPY = 'this.reply(client, session, ask.number);';
const IGNORE_A_SECOND_REPLY =
  'if (waiting === undefined) return;\n    this.waiting.delete(reply.number);';
const COUNT = 'answers += session.answers.size;';

const KNOWS_A_RETRY: Change = [RETRY, `this.isRetrying = true; ${RETRY} this.isRetrying = false;`];

test.each<[string, string, RegExp, ...Change[]]>([
  [
    'A3',
    'a retry that takes the place of its request',
    /number 2 in place of number 1.*A retry keeps the number/,
    [
      RETRY,
      'const { id, request } = this.waiting.get(Number(timer)); this.waiting.delete(Number(timer)); this.onRequest(id, request);',
    ],
  ],
  [
    'A3',
    'a client that ignores a late reply',
    /reply to its first attempt came at #\d+.*any attempt/,
    [SET_TIMER, '$& waiting.atMs = this.now();'],
    [IGNORE_A_SECOND_REPLY, 'if (this.now() - waiting?.atMs > ROUND_TRIP_MS) return; $&'],
  ],
  [
    'A3',
    'a notice in place of the answer to a copy',
    /reply to a copy at #\d+ lacks the text.*whole answer/,
    [ANSWER_A_COPY, "this.send(client, { kind: 'duplicate', number: ask.number });"],
  ],
  [
    'A4',
    'a timer for only the first open request',
    /set no timer when it was asked r2.*while any request is open/,
    [SET_TIMER, 'if (number === this.answeredBelow()) $&'],
  ],
  [
    'A4',
    'the cancelled timer of the latest request',
    /timer '2'.*never fired.*answered r1 at #\d+.*cancelTimer/,
    ['cancelTimer(String(reply.number))', 'cancelTimer(String(this.nextNumber - 1))'],
  ],
  [
    'A4',
    'a response to the oldest request',
    /text of r2, which is open, too/,
    [IGNORE_A_SECOND_REPLY, 'const [oldest] = this.waiting.values(); $&'],
    ['this.respond(waiting.id,', 'this.respond(oldest.id,'],
  ],
  [
    'A6',
    'a server that is silent about a copy after a later request',
    /replied to r\d+ at #\d+.*another message.*reply to each copy/,
    [ANSWER_A_COPY, 'if (ask.number === session.next - 1) $&'],
  ],
  [
    'B1',
    'a retry without the confirmation',
    /retry at #\d+ lacks the field 'answeredBelow'.*one method/,
    KNOWS_A_RETRY,
    [FIELDS, "kind: 'ask', number, ...(!this.isRetrying && { answeredBelow }),"],
    ['number < answeredBelow', '!(number >= answeredBelow)'],
    ['if (session.answers.size !== before) this.tellMemory();', ''],
  ],
  [
    'B3',
    'a retry that confirms all below its own number',
    /answeredBelow 1 → 2.*smallest open number/,
    KNOWS_A_RETRY,
    [FIELDS, "kind: 'ask', number, answeredBelow: this.isRetrying ? number : answeredBelow,"],
    [COUNT, 'answers += session.next - 1;'],
  ],
  [
    'B7',
    'a confirmed number that never rises in the server',
    /Math\.max, not Math\.min/,
    [
      'this.forget(session, ask.answeredBelow);',
      'session.below = Math.min(session.below ?? 1, ask.answeredBelow); this.forget(session, session.below);',
    ],
  ],
  ['B7', 'a count of the clients', /3 is the number of clients/, [COUNT, 'answers += 1;']],
  [
    'C1',
    'a reading whose answer is not kept',
    /A copy of a reading needs a reply/,
    [
      'session.answers.set(number, this.perform(client, request));',
      "if (request.kind === 'read') this.send(client, { kind: 'reply', number, response: this.perform(client, request) }); else $&",
    ],
  ],
  [
    'C2',
    'a server that begins with the first number that it sees',
    /answered the later r2.*not with the first one that arrives/,
    [
      'const session = this.sessionOf(client);',
      'const isNew = !this.sessions.has(client); $& if (isNew) session.next = ask.number;',
    ],
  ],
  [
    'C2',
    'a due number that comes from the message',
    /two additions, and s1 made 3.*Add 1 to it for each/,
    [
      'this.serve(client, session);',
      '$& if (session.next > ask.number) session.next = ask.number + 1;',
    ],
  ],
])(
  '%s names %s',
  async (id, _mistake, words, ...changes) => {
    const edits = changes.map(([was, now]) => ['index.ts', was, now] as const);
    const { sentence, advice } = await findingWith('first-contact', edits, id);
    expect(`${sentence}. ${advice}`).toMatch(words);
  },
  60_000,
);
