import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

test.each(['this.random.integer(1, 10)', '3 * Number(this.id[1])', '2 * ROUND_TRIP_MS'])(
  'a refused proposer may wait for %s ms',
  async (wait) => {
    const edit: Edit = [
      'proposer.ts',
      "if (message.kind === 'Refused')",
      `if (message.kind === 'Refused' && message.ballot === this.ballot && this.chosen === null) this.setTimer('retry', ${wait}); $&`,
    ];
    expect(sentencesOf(await failuresWith('paxos', [edit], 'A7'))).toEqual([]);
  },
);
