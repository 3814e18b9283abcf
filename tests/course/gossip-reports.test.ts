import { expect, it } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'digests to all peers',
    'C8',
    /which is not its neighbour/,
    ['broadcaster.ts', 'neighboursOf(this.id, this.peers)', '[...this.peers]'],
  ],
  [
    'a text that goes back',
    'C8',
    /and sent it back there in #\d+/,
    ['thrifty-broadcaster.ts', '(it.from === neighbour ? [] : it.texts)', 'it.texts'],
  ],
  [
    'too many digests',
    'C8',
    /messages without a text in \d+ ms.*once a second/,
    ['broadcaster.ts', 'ANNOUNCE_EVERY_MS = 1000', 'ANNOUNCE_EVERY_MS = 200'],
  ],
];

it.for(MISTAKES)('gossip reports %s in %s', async ([, id, said, ...edits]) => {
  const [failure] = await failuresWith('gossip', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
