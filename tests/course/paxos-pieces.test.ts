// A promise that travels in pieces, which the reference of paxos leaves out.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

/** A voter sends twenty slots in a message. The candidate counts the promise when `isWhole` holds of the pieces that it `got`. */
const inPieces = (isWhole: string): Edit[] => [
  [
    'log-acceptor.ts',
    "this.tell(from, { kind: 'promised', ballot, accepted });",
    `const last = Math.floor(accepted.length / 20);
    for (let place = 0; place <= last; place++)
      this.tell(from, { kind: 'promised', ballot, place, last, accepted: accepted.splice(0, 20) });`,
  ],
  ['replica.ts', 'next: Slot = 1;', '$& pieces = new Map();'],
  ['replica.ts', 'this.promises = new Map();', '$& this.pieces.clear();'],
  [
    'replica.ts',
    'this.onPromise(from, message.accepted);',
    `{ const got = this.pieces.get(from) ?? new Map();
      this.pieces.set(from, got.set(message.place, message.accepted));
      if (${isWhole}) this.onPromise(from, [...got.values()].flat()); }`,
  ],
];

test('B80 accepts a candidate that waits for each piece', async () => {
  const edits = inPieces('got.size > message.last');
  expect(sentencesOf(await failuresWith('paxos', edits, 'B80'))).toEqual([]);
});

test('B80 rejects a candidate that waits only for the first and the last piece', async () => {
  const edits = inPieces('got.has(0) && got.has(message.last)');
  const [failure] = await failuresWith('paxos', edits, 'B80');
  expect(failure?.advice).toContain('only the first and the last arrive');
  // Both values had the votes of a majority, so a rule about majorities alone would be the wrong one.
  expect(failure?.violation).toMatchObject({ rule: expect.stringContaining('a single value') });
});
