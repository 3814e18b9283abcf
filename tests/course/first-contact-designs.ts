// Two right solutions of lab first-contact as a beginner writes them, and the reports on edits of them.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { testsOf } from './edited-reference.ts';

/** The client has a timer for each request. The server keeps early requests until their turn. */
export const TIMERS = `import { Node } from '@netsplit/simulator/node';
export class Client extends Node {
  nextNumber = 1;
  waiting = new Map();
  onRequest(id, request) {
    const number = this.nextNumber++;
    this.waiting.set(number, { id, request });
    this.ask(number);
  }
  ask(number) {
    const below = Math.min(...this.waiting.keys());
    this.send('s1', { kind: 'ask', number, request: this.waiting.get(number).request, below });
    this.setTimer(String(number), 40);
  }
  onMessage(from, message) {
    const open = this.waiting.get(message.number);
    if (!open) return;
    this.waiting.delete(message.number);
    this.cancelTimer(String(message.number));
    this.respond(open.id, message.response);
  }
  onTimer(timer) { this.ask(Number(timer)); }
}
export class Server extends Node {
  page = 0;
  counters = new Map();
  clients = new Map();
  onMessage(from, message) {
    if (!this.clients.has(from)) this.clients.set(from, { due: 1, answers: new Map(), early: new Map() });
    const c = this.clients.get(from);
    for (const n of c.answers.keys()) if (n < message.below) c.answers.delete(n);
    if (message.number < c.due) {
      const response = c.answers.get(message.number);
      if (response) this.send(from, { kind: 'reply', number: message.number, response });
    } else {
      c.early.set(message.number, message.request);
      while (c.early.has(c.due)) {
        const response = this.perform(from, c.early.get(c.due));
        c.early.delete(c.due);
        c.answers.set(c.due, response);
        this.send(from, { kind: 'reply', number: c.due, response });
        c.due++;
      }
    }
    let answers = 0;
    for (const each of this.clients.values()) answers += each.answers.size;
    this.output('remembers', { answers });
  }
  perform(client, { kind, text, line, counter, amount }) {
    if (kind === 'echo') return { kind: 'echoed', text };
    if (kind === 'print') {
      this.output('printed', { client, line, page: ++this.page });
      return { kind: 'printed', page: this.page };
    }
    if (kind === 'add') {
      this.counters.set(counter, (this.counters.get(counter) ?? 0) + amount);
      this.output('added', { client, counter, amount, value: this.counters.get(counter) });
    }
    return { kind: 'count', counter, value: this.counters.get(counter) ?? 0 };
  }
}`;

/** The client has a queue and one timer. The server keeps the last answer of each client. */
export const QUEUE = `import { Node } from '@netsplit/simulator/node';
export class Client extends Node {
  number = 1;
  queue = [];
  onRequest(id, request) {
    this.queue.push({ id, request });
    if (this.queue.length === 1) this.sendFirst();
  }
  sendFirst() {
    this.send('s1', { kind: 'ask', number: this.number, request: this.queue[0].request });
    this.setTimer('retry', 40);
  }
  onMessage(from, message) {
    if (message.number !== this.number) return;
    const first = this.queue.shift();
    this.respond(first.id, message.response);
    this.number++;
    this.cancelTimer('retry');
    if (this.queue.length > 0) this.sendFirst();
  }
  onTimer() { this.sendFirst(); }
}
export class Server extends Node {
  lines = 0;
  counters = new Map();
  last = {};
  answer = {};
  onMessage(from, message) {
    const last = this.last[from] ?? 0;
    if (message.number < last) return;
    if (message.number > last) {
      const { kind, text, line, counter, amount } = message.request;
      let response;
      switch (kind) {
        case 'echo':
          response = { kind: 'echoed', text }; break;
        case 'print':
          this.output('printed', { client: from, line, page: ++this.lines });
          response = { kind: 'printed', page: this.lines }; break;
        case 'add':
          this.counters.set(counter, (this.counters.get(counter) ?? 0) + amount);
          this.output('added', { client: from, counter, amount, value: this.counters.get(counter) });
        default:
          response = { kind: 'count', counter, value: this.counters.get(counter) ?? 0 };
      }
      this.last[from] = message.number;
      this.answer[from] = response;
      this.output('remembers', { answers: Object.keys(this.answer).length });
    }
    this.send(from, { kind: 'reply', number: message.number, response: this.answer[from] });
  }
}`;

/** @param edits texts in pairs: each place that has the first gets the second */
export function edit(code: string, ...edits: readonly string[]): string {
  const [was, now = '', ...rest] = edits;
  if (was === undefined) return code;
  if (!code.includes(was)) throw new Error(`the code does not contain: ${was}`);
  return edit(code.replaceAll(was, now), ...rest);
}

/** The report of one test on this code. Undefined if the test passes. */
export async function reportOn(code: string, id: string): Promise<string | undefined> {
  const labDir = join(import.meta.dirname, '../../labs/first-contact');
  const edited = new Map([[join(labDir, 'solution/index.ts'), code]]);
  const subject = await loadSubject({ labDir, source: 'solution', edited });
  const tests = (await testsOf('first-contact')).filter((one) => one.id === id);
  const [result] = await runTests({ tests, subject, twice: false });
  return result?.failure?.text;
}
