import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';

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

test('C5 accepts a client that waits a second and a server that drops early requests', async () => {
  const subject = await editedReference('first-contact', [
    ['index.ts', '2.5 * ROUND_TRIP_MS', '1000'],
    ['index.ts', 'ask.number >= session.next', 'ask.number === session.next'],
  ]);
  const tests = (await testsOf('first-contact')).filter(({ id }) => id === 'C5');
  // With this seed, the twenty additions together take more than twenty seconds.
  const results = await runTests({ tests, subject, seed: 10, twice: false });
  expect(sentencesOf(results.flatMap(({ failure }) => failure ?? []))).toEqual([]);
});
