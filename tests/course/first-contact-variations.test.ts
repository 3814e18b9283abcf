import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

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
