// Part C: one message makes the server store several answers.

import { labTest } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ANSWER_WITHIN_MS, exchange, silence } from '../exchange.ts';

export const eachStoredAnswerIsTold = labTest<FirstContact>({
  id: 'C8',
  title: 'the server counts the answers to requests that have waited',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide: 'First make B7, C1 and C2 pass: this test reads the outputs of the server.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence('c1', SERVER, 1)] });
    for (const amount of [1, 2, 3]) {
      cluster.request('c1', { kind: 'add', counter: 'apples', amount });
      await cluster.runFor(2);
    }
    await cluster.runUntil(() => cluster.outputs('added').length > 0, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'the server makes an addition, though the first message was lost',
    });
    // A server that drops early requests has made only one addition.
    const made = cluster.outputs('added');
    const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
    cluster.expect(
      told >= made.length,
      `${SERVER} has made ${made.length} of the three additions, and c1 has no answer yet. By its outputs 'remembers', ${SERVER} keeps only ${told}`,
      made.at(-1),
      "Store the answer to each request, also to one that has waited. Say output('remembers', { answers }) after the last of them is stored.",
    );
  },
});
