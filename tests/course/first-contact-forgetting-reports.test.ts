// The reports of first-contact on a server that forgets. The code is that of a student after part B: it keeps no order.

import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const AFTER_PART_B = `import { Node } from '@netsplit/simulator/node';
export class Client extends Node {
  next = 1;
  waiting = new Map();
  onRequest(id, request) {
    const number = this.next++;
    this.waiting.set(number, { id, request });
    this.ask(number);
  }
  ask(number) {
    const below = Math.min(this.next, ...this.waiting.keys());
    this.send('s1', { kind: 'ask', number, below, request: this.waiting.get(number).request });
    this.setTimer(String(number), 40);
  }
  onTimer(name) { this.ask(Number(name)); }
  onMessage(from, { number, response }) {
    const open = this.waiting.get(number);
    if (!open) return;
    this.waiting.delete(number);
    this.cancelTimer(String(number));
    this.respond(open.id, response);
  }
}
export class Server extends Node {
  pages = 0;
  sessions = new Map();
  onMessage(from, { number, below, request }) {
    if (!this.sessions.has(from)) this.sessions.set(from, { below: 1, answers: new Map() });
    const session = this.sessions.get(from);
    const { answers } = session;
    session.below = Math.max(session.below, below);
    if (number < session.below) return;
    for (const old of answers.keys()) if (old < session.below) answers.delete(old);
    if (!answers.has(number)) answers.set(number, this.perform(from, request));
    this.send(from, { kind: 'reply', number, response: answers.get(number) });
    this.tell();
  }
  tell() {
    this.output('remembers', { answers: [...this.sessions.values()].reduce((sum, one) => sum + one.answers.size, 0) });
  }
  perform(client, { kind, text, line }) {
    if (kind !== 'print') return { kind: 'echoed', text };
    this.output('printed', { client, line, page: ++this.pages });
    return { kind: 'printed', page: this.pages };
  }
}`;

type Change = readonly [was: string, now: string];

const SMALLEST = 'Math.min(this.next, ...this.waiting.keys())';
const IS_CONFIRMED = 'old < session.below';
const RAISE = 'session.below = Math.max(session.below, below);';
const DROP = 'if (number < session.below) return;';
const ANSWERED = 'this.waiting.delete(number);';
const RETRY = 'this.ask(Number(name));';
const CONFIRMS_THE_LATEST: readonly Change[] = [
  [SMALLEST, 'this.last ?? 1'],
  [ANSWERED, '$& this.last = number + 1;'],
];

/** A server without this check prints the line again. A server with it ignores the retry. */
const NO_DROP: Change = [DROP, ''];

test.each<[string, string, RegExp, ...Change[]]>([
  [
    'B5',
    'a client that confirms its latest answer',
    /below 1 → 4.*not its latest one/,
    ...CONFIRMS_THE_LATEST,
  ],
  [
    'B5',
    'the same client, if the server prints again',
    /below 1 → 4.*not its latest one/,
    ...CONFIRMS_THE_LATEST,
    NO_DROP,
  ],
  [
    'B5',
    'a client that confirms with the number of its request',
    /number 1 → 2, below 1 → 2.*smallest open/,
    [SMALLEST, 'number'],
  ],
  [
    'B5',
    'a server that deletes one answer too many',
    /said below 1.*Look at the server/,
    [IS_CONFIRMED, 'old <= session.below'],
  ],
  [
    'B5',
    'a server that takes a request for a confirmation',
    /said below 1.*later request confirms nothing/,
    [IS_CONFIRMED, 'old < number'],
  ],
  [
    'B5',
    'a server that keeps twenty answers',
    /passed with three lines.*Look for a limit/,
    [IS_CONFIRMED, '$& || old < number - 20'],
  ],
  [
    'B5',
    'a server that deletes all answers',
    /lacked the next three.*keeps the others/,
    [RAISE, 'if (below > session.below) answers.clear(); $&'],
  ],
  [
    'B5',
    'a server that compares numbers as text',
    /'10' comes before '9'/,
    [IS_CONFIRMED, 'String(old) < String(session.below)'],
  ],
  [
    'B5',
    'a client that sorts numbers as text',
    /'10' comes before '9'/,
    [SMALLEST, '[...this.waiting.keys()].sort()[0]'],
    NO_DROP,
  ],
  [
    'B5',
    'a confirmation without a number',
    /"I have all my answers" is not enough/,
    [ANSWERED, "$& if (this.waiting.size === 0) this.send('s1', { number: 0 });"],
    [RAISE, 'if (number === 0) return answers.clear(); $&'],
  ],
  [
    'B5',
    'the age at which an answer expires',
    /had recognized \d+ copies.*no longer knew the request \d+ ms after/,
    [DROP, '$& if (this.now() > 5000) answers.delete(number);'],
  ],
  [
    'B5',
    'a client that gives up',
    /c1 has sent nothing for \d+ ms.*Look at the client/,
    [RETRY, 'if (this.now() < 5000) $&'],
  ],
  [
    'B5',
    'a reply that ends the retries of another request',
    /r1 has no answer.*no other reply/,
    [ANSWERED, "$& this.cancelTimer('1');"],
  ],
  [
    'B6',
    'a server that lowers its number',
    /must not lower its number/,
    [RAISE, ''],
    [DROP, '$& session.below = below;'],
  ],
  [
    'B6',
    'an old number that is compared as text',
    /'8' comes after '15'/,
    [DROP, 'if (String(number) < String(session.below)) return;'],
  ],
  ['B11', 'a server that never says what it remembers', /First make B7 pass/, ['this.tell();', '']],
])(
  '%s names %s',
  async (id, _mistake, words, ...changes) => {
    const code = changes.reduce((text, [was, now]) => text.replace(was, now), AFTER_PART_B);
    expect(await findingsOn(code, [id])).toEqual([expect.stringMatching(words)]);
  },
  60_000,
);

test('the code passes without a change', async () => {
  expect(await findingsOn(AFTER_PART_B, ['B5', 'B6', 'B11'])).toEqual([]);
}, 60_000);

/** The sentence and the advice of each failure. */
async function findingsOn(code: string, ids: readonly string[]): Promise<string[]> {
  const labDir = join(import.meta.dirname, '../../labs/first-contact');
  const edited = new Map([[join(labDir, 'solution/index.ts'), code]]);
  const subject = await loadSubject({ labDir, source: 'solution', edited });
  const tests = (await testsOf('first-contact')).filter(({ id }) => ids.includes(id));
  const results = await runTests({ tests, subject, twice: false, briefAboveEvents: 2000 });
  return results.flatMap(({ failure }) =>
    failure === undefined ? [] : [`${failure.violation.sentence}. ${failure.advice}`],
  );
}
