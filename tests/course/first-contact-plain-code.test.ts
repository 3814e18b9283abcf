// Reports on a beginner's code, whose messages have no field `kind`.

import { expect, test } from 'vitest';
import { reportOn } from './first-contact-designs.ts';

const PLAIN = `import { Node } from '@netsplit/simulator/node';
export class Client extends Node {
  count = 0;
  todo = {};
  onRequest(id, request) {
    this.todo[++this.count] = { id, request };
    this.send('s1', { n: this.count, request, low: this.lowest() });
    this.setTimer(String(this.count), 50);
  }
  lowest() { return Math.min(...Object.keys(this.todo).map(Number)); }
  onTimer(name) {
    const job = this.todo[name];
    if (!job) return;
    this.send('s1', { n: name, request: job.request, low: this.lowest() });
    this.setTimer(name, 50);
  }
  onMessage(from, { n, answer }) {
    const open = this.todo[n];
    if (!open) return;
    this.respond(open.id, answer);
    delete this.todo[n];
  }
}
export class Server extends Node {
  pages = 0;
  users = {};
  onMessage(from, { n, request, low }) {
    const user = (this.users[from] ??= { low: 1, done: {} });
    user.low = Math.max(user.low, low);
    if (n < user.low) return;
    user.done[n] ??= this.perform(from, request);
    this.send(from, { n, answer: user.done[n] });
  }
  perform(client, { kind, text, line }) {
    if (kind !== 'print') return { kind: 'echoed', text };
    this.output('printed', { client, line, page: ++this.pages });
    return { kind: 'printed', page: this.pages };
  }
}`;

test.each([
  [
    'A1',
    'delete this.todo[n];',
    'this.todo = {};',
    /#7 .*todo\.2 removed[^]*no longer has the id r2/,
  ],
  ['A2', 'n: name,', 'n: this.count,', /#20 .*s1 got[^]*its own number/],
  ['A2', 'request: job.request', 'request: job', /Its retry \(#\d+\) has another value there/],
  ['A4', 'if (!open) return;', '', /c1 had answered r1 at #\d+/],
  ['A4', 'this.send(from,', "this.send('c1',", /s1 replies to c1 each time, and never to c2/],
  [
    'A4',
    'delete this.todo[n];',
    'this.todo[n] = null; (this.old ??= []).push(open);',
    /fields of c1 grew/,
  ],
  ['A4', 'delete this.todo[n];', 'this.todo[n] = null;', /field todo went from \d+ to \d+ entries/],
  ['A6', 'setTimer(name,', 'setTimer(String(this.count),', /set the timer '2' in place of '1'/],
  [
    'B1',
    'user.done[n] ??=',
    "this.output('remembers', { answers: 0 }); user.done[n] =",
    /It said at #5 that it keeps no answer/,
  ],
  ['B1', 'this.users[from] ??=', 'this.users[from] ??', /page of a copy[^]*store that/],
  [
    'B1',
    'user.done[n] ??= this.perform(from, request);',
    'const made = this.perform(from, request); user.done[n] ??= made;',
    /remembers the first answer[^]*before it prints/,
  ],
  ['B3', 'return Math.min(', 'return this.count; Math.min(', /had .*low 1, and the copies .*low 2/],
])('%s explains a change of %s', async (id, was, now, words) => {
  expect(await reportOn(PLAIN.replace(was, now), id)).toMatch(words);
});

test.each([
  ['A2', 'if (!open) return;', "if (!open || typeof n !== 'number') return;", "'1' is not 1"],
  ['B1', 'return Math.min(', 'return 1 + Math.min(', 'with n 1, low 2'],
  [
    'B5',
    'user.low = Math',
    'if (low > user.low) user.done = {}; user.low = Math',
    'and keeps the others',
  ],
  [
    'B6',
    'if (n < user.low) return;',
    'delete user.done[low - 1]; if (n < low) return;',
    'not with the one in the message',
  ],
  [
    'B7',
    'Math.max(user.low, low);',
    "NaN; this.output('remembers', { answers: this.pages });",
    's1 holds NaN',
  ],
])('%s names the wrong number after a change of %s', async (id, was, now, words) => {
  const report = await reportOn(PLAIN.replace(was, now), id);
  expect(report?.replaceAll(/\s+/g, ' ')).toContain(words);
});

test('A2 blames a client that ignores the reply to an older request', async () => {
  const code = PLAIN.replace('n: name', 'n: Number(name)').replace(
    'if (!open) return;',
    'if (!open || n < this.last) return; this.last = n;',
  );
  expect(await reportOn(code, 'A2')).toContain('through Client.onMessage');
});

test('an error at a first reply is not put down to a late one', async () => {
  // One timer sends all requests again, so the retry of each goes back to the first request.
  const code = PLAIN.replace(
    'setTimer(String(this.count), 50)',
    "timerIsSet ||= !this.setTimer('all', 50)",
  )
    .replace(/onTimer\(name\) \{[^]*?\n {2}\}/, SENDS_ALL_AGAIN)
    .replace('if (!open) return;', "if (!open) return; if (n === '2') throw new Error('a slip');");
  const report = await reportOn(code, 'A6');
  expect(report).toContain('a slip');
  expect(report).not.toContain('late reply');
});

test.each([
  [
    'B6',
    'user.low = Math.max(user.lowest, low); delete user.done[low - 1];',
    /s1 holds NaN in its field 'users'/,
  ],
  [
    'B1',
    'if (!(user.seen ??= new Set()).has([from, n])) user.done = {}; user.seen.add([from, n]);',
    /has the key \["c1","1"\] more than once/,
  ],
  [
    'B1',
    "user.done[n] = user['${n}'] ??= this.perform(from, request);",
    /holds the text '\$\{n\}'[^]*backticks/,
  ],
])('%s names a slip that the fields of the server show: %s', async (id, now, words) => {
  const report = await reportOn(PLAIN.replace('user.low = Math.max(user.low, low);', now), id);
  expect(report).toMatch(words);
});

test('B6 does not blame lists as keys if they all differ', async () => {
  const now = 'delete user.done[low - 1]; user.pairs = new Set([[1], [2]]);';
  const report = await reportOn(PLAIN.replace('user.low = Math.max(user.low, low);', now), 'B6');
  expect(report).not.toContain('more than once');
});

const SENDS_ALL_AGAIN = `onTimer() {
  for (const [n, { request }] of Object.entries(this.todo)) this.send('s1', { n, request, low: 1 });
  this.timerIsSet = Object.keys(this.todo).length > 0;
  if (this.timerIsSet) this.setTimer('all', 50);
}`;
