import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

// Each case edits the reference a little, and runs only the tests that look at the edited behaviour.

const TIMEOUT_MS = 120_000;

const TURN = 'this.turn += 1;';

const ALLOWED: readonly (readonly [name: string, ids: string, edit: Edit])[] = [
  [
    'each link carries a digest in each second',
    'C7',
    ['broadcaster.ts', TURN, `${TURN} this.untold = new Set(this.neighbours);`],
  ],
  [
    'a node asks its neighbours for their texts at its start',
    'C2 C8 C16',
    [
      'broadcaster.ts',
      'this.eager = new Set(this.neighbours);',
      "$& for (const to of this.neighbours) this.send(to, { kind: 'graft', digest: {} });",
    ],
  ],
  [
    'the first contact begins at the start',
    'B2',
    ['replica.ts', "this.setTimer('cycle', untilNextCycle(this.now()));", 'this.onTimer();'],
  ],
  [
    'the first round begins at the start',
    'D1',
    ['aggregator.ts', "this.setTimer('round', untilNextCycle(this.now()));", 'this.onTimer();'],
  ],
  [
    'a new transfer goes out once more with the retries of its round',
    'D1 D3 D18',
    [
      'aggregator.ts',
      'this.giveHalf();',
      '$& for (const [to, transfer] of this.unacknowledged) if (transfer.number === this.lastNumber) this.send(to, transfer);',
    ],
  ],
  [
    'the wait before a graft doubles until a text comes',
    'C12',
    [
      'broadcaster.ts',
      'if (!isMissingSome(this.texts, digest)) continue;',
      '$& this.patienceMs = this.texts.list.length === this.had ? 2 * this.patienceMs : 500; this.had = this.texts.list.length;',
    ],
  ],
  [
    'the neighbour in turn is drawn at random',
    'C12',
    ['broadcaster.ts', TURN, 'this.turn = this.random.integer(0, 839);'],
  ],
  ['a batch waits for 40 ms', 'C8', ['thrifty-broadcaster.ts', 'BATCH_MS = 200', 'BATCH_MS = 40']],
  [
    'a transfer of a later epoch is added only when it comes again',
    'D5 D7 D10 D13',
    ['aggregator.ts', 'this.join(message.epoch);', 'return this.join(message.epoch);'],
  ],
];

const REJECTED: readonly (readonly [name: string, ids: string, edit: Edit, says: RegExp])[] = [
  [
    'a site spreads a rumour 2 ms after the cycle begins',
    'A1',
    [
      'rumour-site.ts',
      "{ rumour });\n    this.setTimer('cycle', ",
      "{ rumour });\n    this.setTimer('cycle', 2 + ",
    ],
    /s1 spread the rumour at 1002 ms/,
  ],
  [
    'a stamp counts the changes of its key',
    'B1 B2 B7',
    ['replica.ts', 'this.id, this.now());', 'this.id, 0);'],
    /a stamp must not be behind the clock/,
  ],
  [
    'a text waits only where it was broadcast',
    'C8',
    [
      'thrifty-broadcaster.ts',
      'if (this.waiting.length === 0)',
      'if (from !== this.id) return super.push(texts, from); if (this.waiting.length === 0)',
    ],
    /texts must share messages/,
  ],
  [
    'a node answers each digest',
    'C7',
    [
      'broadcaster.ts',
      'this.hearOf(message.digest, from);',
      "this.hearOf(message.digest, from); this.untold.add(from); this.send(from, { kind: 'graft', digest: digestOf(this.texts) });",
    ],
    /one a second to each neighbour/,
  ],
  [
    'a site skips its other rumours when it loses interest in one',
    'A9',
    [
      'rumour-site.ts',
      "this.output('tired', { rumour });",
      "this.output('tired', { rumour }); break;",
    ],
    /but not in cycle 3/,
  ],
  [
    'a site sends no update that only wants keys',
    'B14',
    ['replica.ts', 'entries.length + wanted.length > 0', 'entries.length > 0'],
    /s1 got the digest of s2, and sent no update/,
  ],
  [
    'a site draws a retention site twice',
    'B18',
    [
      'death-certificate.ts',
      '...sample(random, peers, RETENTION_SITES - 1)',
      'random.pick(peers), random.pick(peers)',
    ],
    /draw 3 different sites/,
  ],
  [
    'a thrifty node ignores the timers of Broadcaster',
    'C9',
    ['thrifty-broadcaster.ts', 'else super.onTimer(timer);', ''],
    /no message has gone from a node that has it/,
  ],
  [
    'a node acknowledges the transfer that names a later epoch, and does not add it',
    'D10',
    [
      'aggregator.ts',
      'this.join(message.epoch);',
      "{ this.join(message.epoch); if (message.kind === 'transfer') this.added.set(from, message.number); }",
    ],
    /By its messages, it should hold/,
  ],
];

describe('the tests accept a node', { timeout: TIMEOUT_MS }, () => {
  test.each(ALLOWED)('where %s', async (_name, ids, edit) => {
    expect(sentencesOf(await failuresWith('gossip', [edit], ids))).toEqual([]);
  });
});

describe('the failure names the broken rule', { timeout: TIMEOUT_MS }, () => {
  test.each(REJECTED)('where %s', async (_name, ids, edit, says) => {
    const failures = await failuresWith('gossip', [edit], ids);
    expect(failures.map(({ test: { id } }) => id).join(' ')).toBe(ids);
    for (const { violation } of failures) expect(violation.sentence).toMatch(says);
  });
});
