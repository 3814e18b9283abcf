import { expect, test } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

type Case = readonly [mistake: string, id: string, edit: Edit, sentence: RegExp, advice: RegExp];

const CASES: readonly Case[] = [
  [
    "a yes without the output 'prepared'",
    'A1',
    ['two-phase.ts', "this.output('prepared', { transaction });", ';'],
    /after a message of p\d in #\d+, but p\d has not output 'prepared'/,
    /before it sends it/,
  ],
  [
    'a lock that is always rolled back',
    'D4',
    ['percolator.ts', 'commit: commitOf(row, start),', 'commit: null,'],
    /c\d removed the append of r1 from the row y in #\d+, after c1 kept it in the row x/,
    /roll the other locks of r1 forward/,
  ],
  [
    'a lock that is always rolled forward',
    'D4',
    [
      'percolator.ts',
      'commit: commitOf(row, start),',
      'commit: commitOf(row, start) ?? start + 0.5,',
    ],
    /from the row x in #\d+, and then c\d kept it in the row y/,
    /Roll a lock forward only if/,
  ],
  [
    'a read that passes a lock',
    'D2',
    [
      'percolator.ts',
      'lock.start < own.start',
      'lock.start < own.start && own.written.includes(key)',
    ],
    /with the lock of r1 from #\d+, and passed it/,
    /waits for a lock with an earlier start/,
  ],
  [
    'a prewrite that ignores a later write',
    'D3',
    ['percolator.ts', 'commit > own.start', 'false'],
    /prewrote x for r\d+ in #\d+, without the append of r\d+/,
    /this prewrite must abort/,
  ],
  [
    'a step that is not output',
    'E1',
    ['saga.ts', 'after !== before', 'false'],
    /s\d has not output 'performed'/,
    /before it replies/,
  ],
  [
    'a store that forgets releases',
    'F5',
    ['spanner.ts', 'cell.released.add(transaction);', ''],
    /s2 got 'prepare' for r1 and y in #\d+, after 'release'/,
    /late message/,
  ],
  [
    'a step that is never logged',
    'G1',
    ['shard.ts', "if (kind === 'begin') return own", 'return own'],
    /The last new entry of any log came from s\d/,
    /General advice/,
  ],
  [
    'lists that no vote carries',
    'G1',
    ['shard.ts', 'shard.lists[key] ?? []', '[]'],
    /lost-update/,
    /gets the stored lists/,
  ],
  [
    'a group that asks for its own configuration',
    'G6',
    ['groups.ts', 'number: this.configuration.number + 1', 'number: this.configuration.number'],
    /no entry with configuration 1.* for number 0/,
    /Ask for the number after/,
  ],
  [
    'a shard that is never fetched',
    'G6',
    ['groups.ts', "this.sendToGroup(group, { kind: 'pull', move });", ';'],
    /In configuration 1, g1 gets shard 1 from g2/,
    /may still wait for a shard/,
  ],
  [
    'a client that keeps the first configuration',
    'G6',
    ['groups.ts', 'this.configuration = message;', ';'],
    /c2 still sends to g1 .* c2 got it in #\d+/,
    /highest number/,
  ],
  [
    'one lock for a whole shard',
    'G15',
    ['shard.ts', 'queued.id === id', 'true'],
    /r2 began while r1 was open/,
    /Lock single keys/,
  ],
];

test.each(CASES)(
  'transactions: the report names %s in %s',
  async (_, id, edit, sentence, advice) => {
    const [failure] = await failuresWith('transactions', [edit], id);
    expect(failure?.violation.sentence).toMatch(sentence);
    expect(failure?.advice).toMatch(advice);
    const named = failure?.violation.sentence.match(/#\d+/g) ?? [];
    expect(failure?.events.map(({ n }) => `#${n}`)).toEqual(expect.arrayContaining(named));
  },
  120_000,
);
