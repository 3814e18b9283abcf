// A general remembers signatures and messages in right and wrong ways, and a client takes its timestamps from a clock.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const GENERAL = 'signing-general.ts';

/** The general has a set `seen`, and runs this code before it verifies a message. */
const first = (code: string): Edit[] => [
  [GENERAL, 'orders = new Set<Order>();', '$& seen = new Set();'],
  [GENERAL, 'if (!layers.every(verify)) return;', `${code} $&`],
];

const timestampOf = (value: string): Edit[] => [
  ['client.ts', 'this.timestamp += 1;', `this.timestamp = ${value};`],
];

it.each<[id: string, name: string, edits: Edit[], advice: RegExp]>([
  [
    'B8',
    'a list of bad signatures',
    first(
      'for (const one of layers) { if (!verify(one)) this.seen.add(one.signature); if (this.seen.has(one.signature)) return; }',
    ),
    /neither seen nor bad/,
  ],
  [
    'B6',
    'trust in a countersignature that came before',
    [
      ...first(
        "const fresh = layers.filter((one) => one.kind === 'written' || !this.seen.has(one.signature)); for (const one of layers) this.seen.add(one.signature);",
      ),
      [GENERAL, 'layers.every(verify)', 'fresh.every(verify)'],
    ],
    /came twice/,
  ],
  ['C14', 'a clock in milliseconds', timestampOf('Math.ceil(this.now()) + 1'), /one millisecond/],
])('%s rejects %s', async (id, _name, edits, advice) => {
  const [failure] = await failuresWith('byzantine-agreement', edits, id);
  expect(failure?.advice).toMatch(advice);
});

it.each<[ids: string, name: string, edits: Edit[]]>([
  [
    'B4 B6 B8',
    'a general that ignores exact copies',
    first(
      'const key = JSON.stringify(message); if (this.seen.has(key)) return; this.seen.add(key);',
    ),
  ],
  ['C14', 'a clock in microseconds', timestampOf('Math.floor(1000 * this.now()) + 1')],
  [
    'C14',
    'a clock that never stands still',
    timestampOf('Math.max(this.timestamp + 1, Math.floor(this.now()))'),
  ],
])('%s: %s passes', async (ids, _name, edits) => {
  expect(sentencesOf(await failuresWith('byzantine-agreement', edits, ids))).toEqual([]);
});
