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
  [
    'one number for all texts',
    'C2',
    /not even the node.*a new number/,
    ['broadcaster.ts', 'this.broadcasts += 1;', ''],
  ],
  [
    'no output of a text',
    'C1',
    /not even b25/,
    ['broadcaster.ts', "this.output('delivered', { text })", 'void text'],
  ],
  [
    'a thrifty node that takes all timers',
    'C15',
    /super\.onTimer/,
    ['thrifty-broadcaster.ts', "timer === 'batch'", 'timer.length > 0'],
  ],
  [
    'an ignored update',
    'B2',
    /s2 got that entry in an update/,
    ['replica.ts', 'return this.update(from, message);', 'return;'],
  ],
  [
    'stamps that are never newer',
    'B2',
    /No update has brought s2/,
    ['version.ts', 'return order > 0;', 'return false;'],
  ],
  [
    'a silent awakening',
    'B6',
    /sent the certificate again/,
    ['replica.ts', "this.output('awakened', { key, stamp: certificate.stamp });", ''],
  ],
  [
    'a timer that is not set again',
    'A2',
    /only once.*set it again/,
    ['rumour-site.ts', 'this.hot.size > 0', 'false'],
  ],
  [
    'a wrong coin',
    'A3',
    /Check that probability/,
    ['rumour-site.ts', '1 / manner.k', '2 / manner.k'],
  ],
];

it.for(MISTAKES)('gossip reports %s in %s', async ([, id, said, ...edits]) => {
  const [failure] = await failuresWith('gossip', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

// The clock stands still in a search.
it.for([
  ['B11', 'replica.ts', 'cycle'],
  ['D8', 'aggregator.ts', 'round'],
] as const)(
  'gossip %s passes a node that reads the clock at each tick',
  async ([id, file, timer]) => {
    const onTimer = 'override onTimer(): void {';
    const isEarly = `if (this.now() === 0) return this.setTimer('${timer}', untilNextCycle(0));`;
    expect(await failuresWith('gossip', [[file, onTimer, `${onTimer} ${isEarly}`]], id)).toEqual(
      [],
    );
  },
);
