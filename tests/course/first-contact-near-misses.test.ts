// A report names a slip if the run shows it. It does not name that slip for another mistake that fails in the same way.

import { expect, test } from 'vitest';
import { edit, QUEUE, reportOn, TIMERS } from './first-contact-designs.ts';

const ON_TIMER = 'this.ask(Number(timer));';
const SET_TIMER = 'this.setTimer(String(number), 40);';
const BELOW = 'Math.min(...this.waiting.keys())';
const ANSWER_A_COPY = 'if (response) this.send(';
const STORE = 'c.answers.set(c.due, response);';

const LONG_TIMER = /next timer of c1 is '\d+', which it set at #\d+ for \d+ ms.*Math\.min\(1000/;
const OTHER_RETRY = /first attempt had the request in its field 'request'.*not the whole entry/;
const SENT_ONCE = /never sent the text of r1 again.*not only the latest/;
const NEXT_PAGE = /the output has page \d and the reply has page \d.*\+\+/;
const USED_AGAIN = /another line at #\d+, both with number 1.*Never give a number/;
const STANDS_STILL = /Each message of c1 has below 0.*the mistake is in the client/;
const TAKEN_FOR_A_COPY = /That is the answer to r2.*before it adds 1/;

type Case = [id: string, mistake: string, words: RegExp, code: string];

async function report(code: string, id: string): Promise<string> {
  const text = await reportOn(code, id);
  expect(text).toBeDefined();
  return (text ?? '').replaceAll(/\s+/g, ' ');
}

test.each<Case>([
  [
    'A4',
    'a pause that grows without a limit',
    LONG_TIMER,
    edit(
      TIMERS,
      SET_TIMER,
      'this.setTimer(String(number), this.pause ?? 40);',
      ON_TIMER,
      `this.pause = Math.max(2 * (this.pause ?? 40), 1000); ${ON_TIMER}`,
    ),
  ],
  [
    'A2',
    'a retry with the stored entry in place of the request',
    OTHER_RETRY,
    edit(
      TIMERS,
      ON_TIMER,
      `const number = Number(timer); this.send('s1', { kind: 'ask', number, request: this.waiting.get(number), below: 1 }); ${SET_TIMER}`,
      'const c = this.clients.get(from);',
      "if (message.request.kind !== 'echo') return; const c = this.clients.get(from);",
    ),
  ],
  [
    'A2',
    'a timer that repeats the latest request',
    SENT_ONCE,
    edit(
      TIMERS,
      ON_TIMER,
      'if (this.waiting.has(this.nextNumber - 1)) this.ask(this.nextNumber - 1);',
    ),
  ],
  [
    'B1',
    'a page number that rises between the output and the answer',
    NEXT_PAGE,
    edit(TIMERS, 'page = 0', 'page = 1', '++this.page', 'this.page++'),
  ],
  [
    'B5',
    'numbers that begin again',
    USED_AGAIN,
    edit(TIMERS, 'this.nextNumber++', '((this.nextNumber++ - 1) % 20) + 1'),
  ],
  ['B7', 'a confirmation that stays 0', STANDS_STILL, edit(TIMERS, BELOW, `Math.min(0, ${BELOW})`)],
  [
    'C1',
    'an answer that is stored under the next number',
    TAKEN_FOR_A_COPY,
    edit(
      TIMERS,
      STORE,
      'c.answers.set(c.due + 1, response);',
      'if (message.number < c.due)',
      'if (c.answers.has(message.number))',
    ),
  ],
  [
    'C4',
    'the expected value as the right one, not as that of the server',
    /the right value is 115/,
    edit(TIMERS, 'early: new Map()', 'early: (this.early ??= new Map())'),
  ],
])('%s names %s', async (id, _mistake, words, code) => {
  expect(await report(code, id)).toMatch(words);
});

test.each<Case>([
  [
    'A4',
    'a long timer for a server that ignores each copy',
    LONG_TIMER,
    edit(TIMERS, ANSWER_A_COPY, 'if (false) this.send('),
  ],
  [
    'A3',
    'the retry for a server that ignores each copy',
    OTHER_RETRY,
    edit(TIMERS, ANSWER_A_COPY, 'if (false) this.send('),
  ],
  [
    'A2',
    'a missing retry for a client that confirms an open request',
    SENT_ONCE,
    edit(
      TIMERS,
      BELOW,
      'number',
      'const c = this.clients.get(from);',
      'const c = this.clients.get(from); c.due = Math.max(c.due, message.below);',
    ),
  ],
  [
    'B1',
    'the first reply for a server that gives a copy the next page',
    NEXT_PAGE,
    edit(TIMERS, 'c.answers.get(message.number)', "{ kind: 'printed', page: this.page + 1 }"),
  ],
  ['B5', 'the numbers for a client that stops asking', USED_AGAIN, edit(TIMERS, ON_TIMER, '')],
  [
    'B7',
    'the client for a server that never deletes',
    /Each message of c1 has/,
    edit(TIMERS, 'n of c.answers.keys()', 'n in c.answers'),
  ],
  [
    'C1',
    'a copy for an addition that is answered with the old value',
    /That is the answer to/,
    edit(
      QUEUE,
      'counter, value: this.counters.get(counter) ?? 0 }',
      'counter, value: (this.counters.get(counter) ?? 0) - (amount ?? 0) }',
    ),
  ],
])('%s does not blame %s', async (id, _mistake, words, code) => {
  expect(await report(code, id)).not.toMatch(words);
});
