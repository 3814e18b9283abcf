// The reports of first-contact name mistakes that show only on a rare path.

import { expect, test } from 'vitest';
import { findingWith } from './edited-reference.ts';

const RETRY = 'this.ask(Number(timer));';
const FORGET = 'this.waiting.delete(reply.number);';
const RESEND = 'this.reply(client, session, ask.number);';

test.each<[string, string, RegExp, ...(readonly [string, string])[]]>([
  [
    'A4',
    'a first pause of 0 ms',
    /set to 0 ms/,
    [
      'String(number), RETRY_AFTER_MS',
      'String(number), RETRY_AFTER_MS * (waiting.tries = (waiting.tries ?? -1) + 1)',
    ],
  ],
  [
    'A4',
    'a limit on the retries of all requests together',
    /no count of retries/,
    [RETRY, 'if ((this.retries = (this.retries ?? 0) + 1) <= 200) $&'],
  ],
  [
    'A4',
    'a client that ignores a reply after a later one',
    /c1 has got \d+ messages[^]*any order/,
    [FORGET, 'if (reply.number < this.last) return; this.last = reply.number; $&'],
  ],
  [
    'B2',
    'a client that drops a request because an equal one is open',
    /never by its content/,
    [
      'const number = this.nextNumber;',
      'if ([...this.waiting.values()].some((open) => open.request.line === request.line)) return; $&',
    ],
  ],
  [
    'B3',
    'a remembered answer that goes to another client',
    /a message of c2 at #\d+, and replied to c1/,
    [RESEND, "this.reply('c1', session, ask.number);"],
  ],
  [
    'B7',
    'a second reply that confirms too much',
    /sent nothing back[^]*smallest open/,
    [
      'const waiting = this.waiting.get(reply.number);',
      '$& if (!waiting) this.send(SERVER, { below: reply.number + 1 });',
    ],
    [
      "if (ask.kind !== 'ask')",
      'if (ask.below) this.forget(this.sessionOf(client), ask.below); $&',
    ],
  ],
  [
    'C1',
    'a reading that deletes its counter',
    /A reading changes nothing/,
    [
      "return { kind: 'count', counter: request.counter, value: this.countOf(request.counter) };",
      "{ const value = this.countOf(request.counter); this.counters.delete(request.counter); return { kind: 'count', counter: request.counter, value }; }",
    ],
  ],
  [
    'C1',
    'a reading that finds a property of every object',
    /a plain object already has a property 'constructor'/,
    ['this.countOf(request.counter)', 'Object.fromEntries(this.counters)[request.counter] ?? 0'],
  ],
  [
    'C2',
    'an early request that is stored under the number that is due',
    /has made no addition[^]*under its own number/,
    ['session.early.set(ask.number,', 'session.early.set(session.next,'],
  ],
  [
    'C2',
    'a client that drops the timers of all requests but the oldest',
    /c1 has no timer/,
    [RETRY, 'if (Number(timer) === this.answeredBelow()) $&'],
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
