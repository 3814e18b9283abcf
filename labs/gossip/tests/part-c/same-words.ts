// Part C: nodes broadcast words that they have delivered already.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { FIRST_TEXT_AT_MS } from './first-text.ts';

/** The same time as C3 gives a text. */
const WITHIN_MS = 10_000;

export async function broadcastKnownWords(subject: Subject<TreeBroadcast>): Promise<void> {
  const cluster = nodes(subject, 2);
  await cluster.runFor(FIRST_TEXT_AT_MS);
  for (const [before, node] of ['b1', 'b1', 'b2'].entries()) {
    const at = broadcast(cluster, node, 'tea');
    await cluster.runUntil(() => reached(cluster, 'tea').length >= 2 * (before + 1), {
      withinMs: WITHIN_MS,
      what: `both nodes deliver the "tea" that ${node} broadcasts`,
      cause: () =>
        before === 0
          ? undefined
          : {
              sentence: `${node} had delivered the same words before`,
              at,
              advice:
                'Each request is a new broadcast, also if its words are known. Give it the next number of your source, and tell texts apart by source and number only.',
            },
    });
  }
}
