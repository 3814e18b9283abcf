// A move that never ends also fails the tests of other rules. Their reports have to name the move.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

test.each<[mistake: string, id: string, edits: Edit[], advice: RegExp]>([
  [
    'a group that takes the next configuration while it waits for a shard',
    'G25',
    [
      [
        'groups.ts',
        'this.awaited.size === 0',
        "[...this.awaited.keys()].every((move) => entry.shards[move.split('/')[1]] === groupOf(this.id))",
      ],
      [
        'groups.ts',
        'this.awaited.set(move, before)',
        'this.awaited = new Map([[move, [...this.awaited.values()][0] ?? before]])',
      ],
    ],
    /takes no further configuration/,
  ],
  [
    'a group that keeps only one of the shards that it gives away',
    'G35',
    [['groups.ts', 'this.givenAway.set(move, shard);', 'this.givenAway.clear(); $&']],
    /^A move has not ended/,
  ],
])('%s shows in the report of %s', { timeout: 120_000 }, async (_, id, edits, advice) => {
  expect((await findingWith('transactions', edits, id)).advice).toMatch(advice);
});
