// A scene may catch a mistake that it was not made for. Its report names what the run shows.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

test.each<[id: string, mistake: string, sentence: RegExp, advice: RegExp, edits: Edit[]]>([
  [
    'B10',
    'a helper that is silent while it is in doubt about another transaction',
    /p\d decided t\d in #\d+\. It still gets messages of p2 about t\d/,
    /also while it is in doubt about another transaction/,
    [
      [
        'two-phase.ts',
        "if (state === 'prepared') return;",
        "if ([...this.shares.values()].some((share) => share.state === 'prepared')) return;",
      ],
    ],
  ],
  [
    'D23',
    'a read that goes by the start of a write after a wait',
    /c2 got the row \w in #\d+/,
    /latest write whose commit timestamp is below its start/,
    [
      [
        'percolator.ts',
        '({ commit }) => commit < own.start',
        '({ start, commit }) => (own.mayCleanUp ? start : commit) < own.start',
      ],
    ],
  ],
  [
    'G6',
    'a group that waits for a shard, and asks the master nothing meanwhile',
    /came into its log in #\d+, and gives it shard \d from g\d/,
    /^g\d may still wait for a shard/,
    [
      ['groups.ts', 'override onTick(): void {', '$& if (this.awaited.size === 0)'],
      [
        'groups.ts',
        'this.configuration = next;',
        '$& if (next.number === 1 && this.awaited.size > 0) this.givenAway.clear();',
      ],
    ],
  ],
  [
    'G47',
    'a waiter that looks only at the two transactions before it',
    /read [xy]\d/,
    /^No shard moved in this run/,
    [
      [
        'shard.ts',
        'shard.queue.find(({ steps })',
        'shard.queue.slice(Math.max(0, shard.queue.findIndex(({ id }) => id === transaction.id) - 2)).find(({ steps })',
      ],
    ],
  ],
])('%s explains %s', { timeout: 120_000 }, async (id, _, sentence, advice, edits) => {
  const finding = await findingWith('transactions', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
