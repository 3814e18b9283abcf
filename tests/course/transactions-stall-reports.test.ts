// Many mistakes end in the same silence. These reports have to say which node or key holds the others up.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const ACKNOWLEDGES_WITHOUT_THE_SHARD: Edit = [
  'groups.ts',
  'if (shard !== undefined) this.post(repliesTo(shard, message));',
  "$& else if (message.kind === 'commit') this.post([toCoordinator('acknowledge', message.transaction, message.to)]);",
];

test.each<[id: string, mistake: string, sentence: RegExp, advice: RegExp, edits: Edit[]]>([
  [
    'A4',
    'a decision that no node repeats after a restart',
    /No participant has asked for the outcome, and c1 has sent nothing about t1 since its restart/,
    /^If the coordinator repeats its decisions, onStart has to go on/,
    [
      ['two-phase.ts', "this.broadcast({ kind: 'which-outcome', transaction });", ''],
      ['two-phase.ts', 'this.cancelTimer(transaction);', ''],
      [
        'two-phase.ts',
        'if (voting === undefined) return;',
        'if (voting === undefined) { this.broadcast({ kind: this.outcomeOf(transaction), transaction }); return this.setTimer(transaction, PATIENCE_MS); }',
      ],
    ],
  ],
  [
    'G6',
    'a group that waits for the receipt of a shard',
    /gives a shard to (g\d)\. g\d still sends handover to \1/,
    /^If g\d waits until g\d acknowledges its shard/,
    [
      ['groups.ts', 'this.awaited.size === 0', '$& && this.givenAway.size === 0'],
      [
        'groups.ts',
        'override onTick(): void {',
        "$& for (const [move, shard] of this.givenAway) this.sendToGroup(this.configuration.shards[shard.number], { kind: 'handover', move, shard });",
      ],
    ],
  ],
  [
    'G7',
    'a key that stays locked',
    /on y waits too, but one on a new key of the same shard does not/,
    /^No shard is missing: y is still locked/,
    [ACKNOWLEDGES_WITHOUT_THE_SHARD],
  ],
  [
    'G7',
    'a shard that never arrives',
    /on a new key in the shard of y gets no answer either/,
    /^No group serves the shard of y/,
    [['groups.ts', 'this.givenAway.set(move, shard);', '']],
  ],
  [
    'G7',
    'an answer that is given only once',
    /on any key of r1 gets its answer/,
    /a message of r1 itself is missing/,
    [['shard.ts', "kind === 'begin' ? answerOf(shard.coordinated[transaction.id]) : []", '[]']],
  ],
])('the report of %s names %s', { timeout: 120_000 }, async (id, _, sentence, advice, edits) => {
  const finding = await findingWith('transactions', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
