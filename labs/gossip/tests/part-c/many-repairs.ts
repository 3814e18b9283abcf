// Part C: a node misses a text again and again, and each is repaired before the next.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { whyMissing } from '../causes/missing-text.ts';

/** A wait of 100 ms that doubles at each repair is longer than a minute by then. */
const REPAIRS = 12;
const CUT_MS = 500;
/** The same time as in C5. */
const CAUGHT_UP_MS = 60_000;
/** A repair that took so many times as long as the first is not slow by chance. */
const MUCH_LONGER = 8;

export async function missOneTextAfterAnother(
  subject: Subject<TreeBroadcast>,
  seed: number,
): Promise<void> {
  const cluster = nodes(subject, 2, { seed });
  const tookMs: number[] = [];
  for (let number = 1; number <= REPAIRS; number++) {
    const text = `text ${number}`;
    cluster.partition(['b1'], ['b2']);
    const asked = broadcast(cluster, 'b1', text);
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await cluster.runUntil(() => reached(cluster, text).includes('b2'), {
      withinMs: CAUGHT_UP_MS,
      what: `short partition number ${number} has healed, and b2 delivers "${text}"`,
      cause: () => {
        const [firstMs = 0] = tookMs;
        if ((tookMs.at(-1) ?? 0) <= MUCH_LONGER * firstMs) {
          return whyMissing(cluster, text, { among: cluster.nodes, withinMs: CAUGHT_UP_MS });
        }
        return {
          sentence: `The repairs got slower: they took ${tookMs.join(', ')} ms`,
          at: cluster.outputs('delivered').findLast(({ node }) => node === 'b2'),
          advice:
            'Look for a wait that grows. If you wait longer after each graft, go back to the short wait when the text has come.',
        };
      },
    });
    tookMs.push(Math.round(cluster.nowMs - asked.invokedAtMs));
  }
}
