// Reports on a beginner's slips in two designs: each names its own cause, and none of the others.

import { expect, test } from 'vitest';
import { edit, QUEUE, reportOn, TIMERS } from './first-contact-designs.ts';

const NEXT = 'if (this.queue.length > 0) this.sendFirst();';
const CANCEL = "this.cancelTimer('retry');";
const SET = "this.setTimer('retry', 40);";
const STORE = 'c.answers.set(c.due';

const CAUSES = {
  unsent: /has stored a request, and has sent nothing/,
  stuck: /never sent r2\. It answered r1 at #6/,
  otherEnd: /responded to r2, which it had not sent yet/,
  stays: /sent r1 again in place of r2/,
  empty: /no request waits behind r2/,
  noTimer: /sent r2 only once, when it answered r1 at #(\d+)\.[^]* #\1 /,
  repeated: /both with number \d/,
  renumbered: /s1 sent it back with number \d/,
  lostId: /no longer has the id r2/,
  firstIgnored: /replied to the second request at #6, and not to the first/,
  secondIgnored: /replied to the first request at #5, and not to the second/,
  confirmed: /While r1 was open, the numbers of c1 rose at #\d+ \(.*below 1 → 2\)/,
  deleted: /A later request does not say that the client has the earlier answers/,
  shared: /from c1 at #\d+, and never to the same from c2/,
  otherClient: /the message of c\d has changed what the server keeps for c\d/,
  secondClient: /first message of c2, and s1 has heard only from c1/,
  nextCase: /sent an echo, which has no line/,
  size: /A Map has a size/,
  newClient: /it has the fields kind, number, request/,
};

type Row = [slip: string, id: string, cause: keyof typeof CAUSES | 'none', code: string];

const ROWS: Row[] = [
  ['a wrong length', 'A1', 'unsent', edit(QUEUE, 'length === 1', 'length === 0')],
  ['a queue that stays', 'A1', 'stuck', edit(QUEUE, NEXT, '')],
  ['pop', 'A1', 'otherEnd', edit(QUEUE, 'shift()', 'pop()')],
  ['unshift', 'A1', 'otherEnd', edit(QUEUE, 'push(', 'unshift(')],
  ['no shift', 'A1', 'stays', edit(QUEUE, 'queue.shift()', 'queue[0]')],
  ['an empty queue', 'A1', 'empty', edit(QUEUE, NEXT, 'this.sendFirst();')],
  ['a late cancel', 'A4', 'noTimer', edit(QUEUE, CANCEL, '', NEXT, NEXT + CANCEL)],
  [
    'no timer after a wait',
    'A4',
    'noTimer',
    edit(
      QUEUE,
      SET,
      '',
      '1) this.sendFirst();',
      `1) { this.sendFirst(); ${SET} }`,
      'onTimer() {',
      `onTimer() { ${SET}`,
    ),
  ],
  ['no count', 'A1', 'repeated', edit(QUEUE, 'this.number++;', '')],
  [
    'a late count',
    'A1',
    'repeated',
    edit(QUEUE, 'this.number++;', '', NEXT, `${NEXT} this.number++;`),
  ],
  ['an early count', 'A1', 'renumbered', edit(TIMERS, 'c.due++;', '', STORE, `c.due++; ${STORE}`)],
  [
    'an answer under another number',
    'A4',
    'renumbered',
    edit(TIMERS, STORE, 'c.answers.set(message.number'),
  ],
  ['clear', 'A1', 'lostId', edit(TIMERS, 'waiting.delete(message.number)', 'waiting.clear()')],
  ['a first number 0', 'A1', 'firstIgnored', edit(TIMERS, 'nextNumber = 1', 'nextNumber = 0')],
  [
    'a copied record',
    'A1',
    'secondIgnored',
    edit(TIMERS, 'c = this.clients.get(from)', 'c = { ...this.clients.get(from) }'),
  ],
  [
    'in on a Map',
    'A1',
    'secondIgnored',
    edit(TIMERS, 'this.clients.has(from)', '(from in this.clients)'),
  ],
  ['the greatest open number', 'A4', 'confirmed', edit(TIMERS, 'Math.min(', 'Math.max(')],
  [
    'a count of answers',
    'A4',
    'confirmed',
    edit(TIMERS, 'Math.min(...this.waiting.keys())', 'this.nextNumber - this.waiting.size'),
  ],
  [
    'a number as a confirmation',
    'A4',
    'deleted',
    edit(TIMERS, 'n < message.below', 'n < message.number'),
  ],
  [
    'one number for all clients',
    'A4',
    'shared',
    edit(TIMERS, 'c.due', 'this.due', 'page = 0;', 'page = 0; due = 1;'),
  ],
  [
    'one last number for all clients',
    'A4',
    'secondClient',
    edit(QUEUE, 'this.last[from]', 'this.last.number'),
  ],
  [
    'a confirmation for all clients',
    'A6',
    'otherClient',
    edit(
      TIMERS,
      'for (const n of c.answers.keys()) if',
      'for (const c of this.clients.values()) for (const n of c.answers.keys()) if',
    ),
  ],
  ['a missing break', 'A1', 'nextCase', edit(QUEUE, 'text }; break;', 'text };')],
  ['the length of a Map', 'A1', 'size', edit(TIMERS, 'answers.size', 'answers.length')],
  ['no first number', 'A1', 'newClient', edit(QUEUE, 'this.last[from] ?? 0', 'this.last[from]')],
  ['a silent server', 'A1', 'none', edit(TIMERS, 'due: 1', 'due: 0')],
  ['a server that replies to c1', 'A4', 'none', edit(TIMERS, 'this.send(from,', "this.send('c1',")],
  [
    'a client that takes any reply',
    'A4',
    'none',
    edit(QUEUE, 'message.number !== this.number', 'this.queue.length === 0'),
  ],
  [
    'a retry with the last text',
    'A4',
    'none',
    edit(QUEUE, 'queue[0].request', 'queue.at(-1).request'),
  ],
  [
    'the id of the last request',
    'A1',
    'none',
    edit(
      TIMERS,
      'get(message.number);\n    if (!open)',
      'get(this.nextNumber - 1);\n    if (!open)',
    ),
  ],
  [
    'a reply that cancels all timers',
    'A4',
    'none',
    edit(
      TIMERS,
      'this.respond(',
      'for (const n of this.waiting.keys()) this.cancelTimer(String(n)); this.respond(',
    ),
  ],
];

test.each(ROWS)('the report on %s in %s names the cause %s', async (_slip, id, cause, code) => {
  const report = (await reportOn(code, id))?.replaceAll(/\s+/g, ' ');
  expect(report).toBeDefined();
  const named = Object.entries(CAUSES).filter(([, words]) => words.test(report ?? ''));
  expect(named.map(([name]) => name)).toEqual(cause === 'none' ? [] : [cause]);
});

test.each([
  ['a timer for each request', TIMERS],
  ['a queue', QUEUE],
])('a client with %s passes A1 and A4', async (_design, code) => {
  expect(await reportOn(code, 'A1')).toBeUndefined();
  expect(await reportOn(code, 'A4')).toBeUndefined();
});

test('A6 names the answer that cancelled the timer of a request that the server had dropped', async () => {
  const code = edit(
    TIMERS,
    '} else {',
    '} else if (message.number === c.due) {',
    'onTimer(timer) {',
    'onTimer(timer) { if (this.waiting.has(Number(timer)))',
    'cancelTimer(String(message.number',
    'cancelTimer(String(1 + message.number',
  );
  expect((await reportOn(code, 'A6'))?.replaceAll(/\s+/g, ' ')).toMatch(
    /s1 sent no reply to the ask for r2 \(#\d+\), and c1 cancelled the timer for it at #\d+, when it had the answer to r1/,
  );
});

test('A4 names a client that cancels its timer before it looks at the reply', async () => {
  const code = edit(QUEUE, 'if (message.number !== this', `${CANCEL} if (message.number !== this`);
  expect((await reportOn(code, 'A4'))?.replaceAll(/\s+/g, ' ')).toContain(
    'cancelled the timer and did nothing else with the message',
  );
});
