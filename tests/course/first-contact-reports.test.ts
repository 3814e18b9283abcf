import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

const CONFIRMED = 'const answeredBelow = this.answeredBelow();';
const REPLY = "{ kind: 'reply', number, response }";
const RETRY = 'this.ask(Number(timer));';
const RESEND = 'this.reply(client, session, ask.number);';
const PAUSE = '2.5 * ROUND_TRIP_MS';
const AS_A_NEW_REQUEST = `const { id, request } = this.waiting.get(Number(timer));
  this.waiting.delete(Number(timer)); this.onRequest(id, request);`;
const KEEPS_THE_LAST = 'if (ask.number !== session.next - 1) { session.next = ask.number;';
const SERVE = 'this.serve(client, session);';
const PERFORMED = 'this.perform(client, request)';
/** Begins a block that runs for a request that has waited, after its reply. */
const AFTER_WAITING = `const waited = session.servedAt === this.now() && this.now() > 20; session.servedAt = this.now();
  if (waited) { this.reply(client, session, number);`;
const KEEPS_NO_SECOND = `${AFTER_WAITING} session.answers.delete(number); }`;
const OVERWRITES_FIRST = `${AFTER_WAITING} session.answers.set(number - 1, session.answers.get(number)); }`;
const BY_ITS_PLACE = `const response = [...session.answers.values()][ask.number - ask.answeredBelow];
  if (response) this.send(client, { kind: 'reply', number: ask.number, response });`;
const ONE_OBJECT = "Object.assign((this.answer ??= { kind: 'printed' }), { page: this.pages })";

test.each([
  ['A1', 'session.next += 1;', '', /r2 has no answer: s1 got a message of c1 at #6/],
  ['A1', 'this.ask(number);', 'this.setTimer(String(number), 30);', /c1 sent its first message/],
  ['A1', 'this.respond(waiting.id, reply.response);', '', /In Client.onMessage, find the request/],
  [
    'A2',
    'this.setTimer(String(number), RETRY_AFTER_MS);',
    'for (const open of this.waiting.keys()) this.setTimer(String(open), RETRY_AFTER_MS);',
    /No timer of c1 has fired/,
  ],
  ['A3', 'number < answeredBelow', 'number <= answeredBelow', /At #7, it removed sessions/],
  [
    'B2',
    'const waiting = this.waiting.get(reply.number);',
    'reply = { ...reply, number: this.nextNumber - 1 }; const waiting = this.waiting.get(reply.number);',
    /the page of 'one'/,
  ],
  ['B3', 'answers: new Map()', 'answers: (this.empty ??= new Map())', /a Map of its own/],
  [
    'B3',
    RESEND,
    "this.send(client, { kind: 'reply', number: ask.number, response: { kind: 'printed', page: this.pages } });",
    /That is the latest page/,
  ],
  [
    'B3',
    RESEND,
    "this.send(client, { kind: 'reply', number: session.next - 1, response: session.answers.get(ask.number) });",
    /gave that answer to r2/,
  ],
  [
    'A1',
    SERVE,
    `this.reply = (_, ...rest) => Server.prototype.reply.call(this, SERVER, ...rest); ${SERVE} delete this.reply;`,
    /sent a message to itself/,
  ],
  ['A2', RETRY, 'this.ask(this.nextNumber - 1);', /differs from the lost message: number 1 → /],
  [
    'C1',
    'const session = this.sessionOf(client);',
    '$& this.counters = session.counters ??= new Map();',
    /All clients share the counters/,
  ],
  ['B3', CONFIRMED, 'const answeredBelow = number;', /answeredBelow 1 → 2.*smallest open number/],
  ['B7', 'answers += session.answers.size', 'answers += 0', /none of its outputs 'remembers'/],
  [
    'B1',
    'if (response === undefined) return;',
    'if (response === undefined) return; if (this.now() > 20) this.forget(session, number + 1);',
    /Sending an answer/,
  ],
  [
    'C2',
    PERFORMED,
    'this.perform(client, (session.first ??= request))',
    /one addition, and s1 made 2/,
  ],
  [
    'C2',
    'session.next += 1;',
    `session.next += 1; ${KEEPS_NO_SECOND}`,
    /r2 has no answer[^]*Store each/,
  ],
  [
    'C2',
    'session.next += 1;',
    `session.next += 1; ${OVERWRITES_FIRST}`,
    /value 2, not 1[^]*Store each/,
  ],
  ['A1', REPLY, 'response', /sent the response alone/],
  ['B1', REPLY, `this.now() > 20 ? response : ${REPLY}`, /sent the response alone/],
  [
    'B1',
    'ask.number >= session.next',
    'session.next = ask.number',
    /It said at #5 that it keeps an answer/,
  ],
  ['B7', 'of session.answers.keys()', 'in session.answers', /answeredBelow 1 → 5[^]*for…in/],
  [
    'B7',
    CONFIRMED,
    'const answeredBelow = 1;',
    /has answeredBelow 1.*the mistake is in the client/,
  ],
  ['C1', 'next: 1,', 'next: 0,', /has never replied to anybody/],
  [
    'C1',
    'next: 1,',
    "next: this.sessions.get('c1')?.next ?? 1,",
    /has replied to c1, and never to c2/,
  ],
  ['C1', 'session.next += 1;', '', /has answered r2, a request of the same kind/],
  ['C1', 'this.countOf(counter) +', "this.countOf('apples') +", /apples stood at 3/],
  ['C3', "'count', counter: request", "'read', counter: request", /It has to be a Count/],
  ['C4', 'early: new Map()', 'early: (this.early ??= new Map())', /only c1 has asked for that/],
  ['B1', 'switch (request.kind)', "switch ('echo')", /of the kind 'print', which has no text/],
  ['C1', "case 'echo':", "case 'echo': case 'read':", /of the kind 'read', which has no text/],
  ['C1', ' ?? 0', '', /nobody has added to 'apples' before/],
  [
    'C1',
    'this.countOf(request.counter)',
    'this.counters.get(request.counter)',
    /nobody has added to 'plums' before/,
  ],
  ['C1', 'this.counters.set(counter, value);', '', /only the amount[^]*look at #4/],
  ['B3', "'printed', { client,", "'printed', { client: 'c1',", /but that output names c1/],
  ['A5', RETRY, 'this.ask(Number(timer.slice(0, 2)));', /read all digits/],
  [
    'C1',
    "'count', counter, value }",
    "'count', counter, value: value - amount }",
    /value 3 at #5[^]*value before the addition/,
  ],
  [
    'C2',
    SERVE,
    `${SERVE} this.send(client, { response: session.answers.get(ask.number) });`,
    /overtook/,
  ],
  [
    'C5',
    'this.reply(client, session, ask.number);',
    '$& session.early.set(ask.number, ask.request);',
    /a copy of a performed request/,
  ],
  [
    'C1',
    'this.countOf(counter) + amount',
    'this.counters.get(counter) ?? 0 + amount',
    /parentheses/,
  ],
  ['C1', 'this.countOf(counter) + amount', '+amount', /`=\+`/],
  [
    'C2',
    'this.reply(client, session, ask.number);',
    '',
    /sent nothing back[^]*below the one that is due/,
  ],
  ['A1', 'respond(waiting.id,', "respond('r2',", /text of r1[^]*takes the id/],
  ['A1', SERVE, `session.next = ask.answeredBelow; ${SERVE}`, /nothing else changes it/],
  ['A2', 'setTimer(String(number)', 'setTimer(String(number + 1)', /timer '2' fired/],
  ['A2', 'setTimer(String(number)', 'setTimer(waiting.id', /timer 'r1' fired/],
  ['A2', RETRY, `${RETRY} this.waiting.delete(Number(timer));`, /must not delete the request/],
  ['A2', RETRY, '', /did nothing when its timer fired/],
  ['A3', "'reply', number,", "'reply', number: ++this.pages,", /copy that field/],
  [
    'A4',
    RETRY,
    'const { id, request } = this.waiting.get(Number(timer)); this.onRequest(id, request);',
    /and then with number 2/,
  ],
  ['A5', ', RETRY_AFTER_MS)', ', this.now() + RETRY_AFTER_MS)', /do not add this.now/],
  ['A5', ', RETRY_AFTER_MS)', ', this.now() > 0 ? 10 : 50)', /the pause that onTimer gives/],
  ['B1', CONFIRMED, 'const answeredBelow = number > 1 ? Math.min() : 1;', /Take the next number/],
  ['B1', PERFORMED, `(${PERFORMED}, request)`, /what it stores for a copy/],
  ['C2', 'session.next += 1;', "if (request.kind !== 'echo') session.next += 1;", /filled the gap/],
  ['A2', PAUSE, '5000', /timer '1' for 5000 ms.*at most one second/],
  ['A5', PAUSE, '2000', /c1 waited 2000 ms between two attempts/],
  ['A7', PAUSE, '5000', /timer '1' for 5000 ms.*at most one second/],
  [
    'A6',
    PAUSE,
    '15_000',
    /· r(\d+) [^·]*has no answer.*last attempt and set its timer \1 for 15000 ms/,
  ],
  ['A5', RETRY, `${RETRY} this.cancelTimer(timer);`, /c1 has no timer now/],
  ['B1', RETRY, AS_A_NEW_REQUEST, /number 1 → 2.*A retry keeps the number/],
  ['B3', 'if (ask.number >= session.next) {', KEEPS_THE_LAST, /not only the last one/],
  ['A5', ', RETRY_AFTER_MS)', ', 50 + this.now() / 100)', /c1 waited 15\d\d ms between two/],
  ['B5', RESEND, BY_ITS_PLACE, /An old copy[^]*under its number/],
  ['B3', "{ kind: 'printed', page: this.pages }", ONE_OBJECT, /a new object/],
  [
    'A2',
    'session.early.get(number);',
    'session.early.keys().next().value === number ? session.early.get(number) : undefined;',
    /sort\(\) without a function/,
  ],
])('%s explains a change of %s', async (id, was, now, words) => {
  const [failure] = await failuresWith('first-contact', [['index.ts', was, now]], id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toMatch(words);
});

test.each([
  ['B1', 'print'],
  ['C1', 'add'],
  ['C1', 'read'],
])('%s says that the server has no answer to %s', async (id, kind) => {
  const [failure] = await failuresWith(
    'first-contact',
    [
      ['index.ts', `case '${kind}':`, "case 'other':"],
      ['index.ts', 'if (response === undefined) return;', ''],
    ],
    id,
  );
  expect(failure?.text).toContain(`the first request of the kind '${kind}'`);
});

test.each([
  ['B1', 'line: request.line', 'line: request.text'],
  ['C1', '+ amount;', '+ amount + (this.counters.has(counter) ? NaN : 0);'],
  ['C2', REPLY, "{ kind: 'reply', number, response: undefined }"],
])('%s names no cause that the run does not show, after a change of %s', async (id, was, now) => {
  const [failure] = await failuresWith('first-contact', [['index.ts', was, now]], id);
  expect(failure?.violation.kind).toBe('code');
  expect(failure?.text).not.toContain('may follow from');
});

test.each([
  ['text', PERFORMED, 'this.perform(client, this.latest.request)'],
  ['number', REPLY, "{ kind: 'reply', number: this.latest.number, response }"],
])('A6 finds replies to waiting requests that have the same %s', async (field, was, now) => {
  const [failure] = await failuresWith(
    'first-contact',
    [
      ['index.ts', SERVE, `this.latest = ask; ${SERVE}`],
      ['index.ts', RESEND, `this.latest = ask; ${RESEND}`],
      ['index.ts', was, now],
    ],
    'A6',
  );
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(`have the same ${field}`);
});

const FIRST_ATTEMPT = 'this.ask(number);';
const TO_THE_SERVER = 'this.send(SERVER, {';
const IS_A_REPLY = "if (reply.kind !== 'reply') return;";
const RESPOND = 'this.respond(waiting.id, reply.response);';
const IS_NEW = 'ask.number >= session.next';

test.each<[id: string, mistake: string, words: RegExp, ...edits: [was: string, now: string][]]>([
  [
    'A1',
    'a request to the client itself',
    /c1 sent a message to the client c1/,
    [TO_THE_SERVER, 'this.send(this.id, {'],
    [IS_A_REPLY, ''],
  ],
  [
    'A2',
    'a confirmation of an open request',
    /answeredBelow 1 → 2.*its smallest open number/,
    [CONFIRMED, 'const answeredBelow = number;'],
    [
      'this.forget(session, ask.answeredBelow);',
      'session.next = Math.max(session.next, ask.answeredBelow);',
    ],
  ],
  [
    'A4',
    'a request to all nodes',
    /c1 sent a message to the client c2/,
    [TO_THE_SERVER, 'this.broadcast({'],
    [IS_A_REPLY, ''],
  ],
  [
    'A4',
    'old requests with each new one',
    /several messages for one new request/,
    [FIRST_ATTEMPT, 'for (const open of this.waiting.keys()) this.ask(open);'],
  ],
  [
    'A5',
    'a point in time as the first pause',
    /first request at 3000 ms.*do not add this.now\(\)/,
    [FIRST_ATTEMPT, '$& this.setTimer(String(number), this.now() + 50);'],
  ],
  [
    'A6',
    'a retry of the latest request',
    /sent number \d+ with .* when its timer fired/,
    [FIRST_ATTEMPT, 'this.latest = request; $&'],
    ['request: waiting.request', 'request: this.latest'],
  ],
  [
    'B1',
    'an output without its line',
    /line is the line of the request/,
    ['line: request.line', 'text: request.line'],
  ],
  [
    'B2',
    'a number that goes with its answer',
    /step 6 of part B/,
    [
      'this.respond(waiting.id, reply.response);',
      "$& this.send(SERVER, { kind: 'got', number: reply.number });",
    ],
    [
      "if (ask.kind !== 'ask') return;",
      "if (ask.kind === 'got') return this.forget(this.sessionOf(client), ask.number + 1);",
    ],
    [`if (${IS_NEW}) {`, 'if (!session.answers.has(ask.number)) { session.next = ask.number;'],
  ],
  [
    'B3',
    'a deletion of later answers',
    /c1 had had no reply yet/,
    ['number < answeredBelow', 'number > answeredBelow'],
    [`if (${IS_NEW}) {`, 'if (!session.answers.has(ask.number)) { session.next = ask.number;'],
  ],
  [
    'B5',
    'a number of which one digit is read',
    /works only for small numbers/,
    ['number < answeredBelow', 'number % 10 < answeredBelow'],
    [`if (${IS_NEW}) {`, 'if (!session.answers.has(ask.number)) { session.next = ask.number;'],
  ],
  [
    'B6',
    'a reply without an answer',
    /came late, when c1 had all its answers/,
    ['if (response === undefined) return;', ''],
  ],
  [
    'B7',
    'a bare number as the output',
    /no number in the field answers/,
    ["'remembers', { answers }", "'remembers', answers"],
  ],
  [
    'B8',
    'one queue of early requests',
    /has not asked for that line/,
    ['early: new Map()', 'early: (this.early ??= new Map())'],
  ],
  [
    'C1',
    'an amount in place of the sum',
    /store the sum, not the amount/,
    ['set(counter, value)', 'set(counter, amount)'],
  ],
  [
    'C1',
    'an amount as the answer',
    /after the addition, not the amount/,
    ["{ kind: 'count', counter, value }", "{ kind: 'count', counter, value: amount }"],
  ],
  [
    'A5',
    'a retry after a millisecond',
    /it went on like that/,
    [RETRY, '$& this.setTimer(timer, 0.5);'],
  ],
  [
    'A5',
    'a timer that is found by one digit',
    /several digits/,
    [RETRY, 'this.ask(Number(timer[0]));'],
  ],
  [
    'A5',
    'an answer without a reply',
    /responded at once/,
    ['this.ask(number);', "this.respond(id, { kind: 'echoed', text: request.text });"],
  ],
  ['B1', 'a page for each copy', /A copy takes no page/, [RESEND, '$& this.pages += 1;']],
  [
    'B1',
    'an output for each copy',
    /took no new page/,
    [RESEND, "$& this.output('printed', { client, line: ask.request.line, page: this.pages });"],
  ],
  [
    'C1',
    'the sum as the amount',
    /counter and amount are those of the request/,
    ['counter, amount, value }', 'counter, amount: value, value }'],
  ],
  [
    'B5',
    'a session that ends after a silence',
    /Look for a time limit/,
    [SERVE, '$& this.setTimer(client, 120_000);'],
    ['  pages = 0;', '$& onTimer(client) { this.sessions.delete(client); }'],
  ],
  [
    'B5',
    'a window of answers',
    /however many come after it/,
    ['session.next += 1;', '$& session.answers.delete(number - 64);'],
    [`if (${IS_NEW}) {`, 'if (!session.answers.has(ask.number)) { session.next = ask.number;'],
  ],
  [
    'B10',
    'a session that ends with a timer',
    /a time limit is no reason to forget/,
    [SERVE, '$& this.setTimer(client, 3_600_000);'],
    ['  pages = 0;', '$& onTimer(client) { this.sessions.delete(client); }'],
  ],
  [
    'C2',
    'a client that sends the newest request first',
    /If the client holds requests back/,
    [
      'const number = this.nextNumber;',
      'if (this.waiting.size >= 32) return void (this.held ??= []).push([id, request]); $&',
    ],
    [RESPOND, '$& if (this.held?.length) this.onRequest(...this.held.pop());'],
  ],
  [
    'C2',
    'two equal additions that share an answer',
    /Two requests may say the same/,
    [
      'const number = this.nextNumber;',
      `const last = this.waiting.get(this.nextNumber - 1);
        if (JSON.stringify(last?.request) === JSON.stringify(request)) return void (last.twin = id); $&`,
    ],
    [RESPOND, '$& if (waiting.twin) this.respond(waiting.twin, reply.response);'],
  ],
  [
    'C2',
    'a client that raises a reading to a later value',
    /If the reply has the right value, the client has changed it/,
    [
      RESPOND,
      `this.highest = Math.max(this.highest ?? 0, reply.response.value ?? 0);
        const isRaised = waiting.request.kind === 'read' && reply.response.value === 0;
        this.respond(waiting.id, isRaised ? { ...reply.response, value: this.highest } : reply.response);`,
    ],
  ],
  ['B5', 'an overtaken line', /is not always a copy/, [SERVE, 'session.next = ask.number; $&']],
])('%s names %s', async (id, _mistake, words, ...changes) => {
  const edits = changes.map(([was, now]) => ['index.ts', was, now] as const);
  const [failure] = await failuresWith('first-contact', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(words);
});

test('A5 marks the timer at which the client gave up', async () => {
  const givesUp = `if (this.now() < 120) ${RETRY}`;
  const [failure] = await failuresWith('first-contact', [['index.ts', RETRY, givesUp]], 'A5');
  expect(failure?.violation.atMs).toBe(150);
});
