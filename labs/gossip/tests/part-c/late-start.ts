// Part C: the nodes have had no text for a long time, and the first one gets lost.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { whyMissing } from '../causes/missing-text.ts';

const QUIET_MS = 600_000;
const CUT_MS = 10_000;
/** The same time as in C5. */
const CAUGHT_UP_MS = 60_000;

export async function missALateFirstText(
  subject: Subject<TreeBroadcast>,
  seed: number,
): Promise<void> {
  const cluster = nodes(subject, 2, { seed });
  await cluster.runFor(QUIET_MS);
  cluster.partition(['b1'], ['b2']);
  const asked = broadcast(cluster, 'b1', 'tea');
  await cluster.runFor(CUT_MS);
  cluster.heal();
  await cluster.runUntil(() => reached(cluster, 'tea').includes('b2'), {
    withinMs: CAUGHT_UP_MS,
    what: 'after ten minutes without a text, b2 gets the "tea" that it missed in a short partition',
    cause: () =>
      cluster.sent(({ node, atMs }) => node === 'b1' && atMs > QUIET_MS + CUT_MS).length > 0
        ? whyMissing(cluster, 'tea', { among: cluster.nodes, withinMs: CAUGHT_UP_MS })
        : {
            sentence: 'Since the partition healed, b1 has sent no message',
            at: asked,
            advice:
              'Keep the timer of the digests running, however long you have had no text. If you stop it while you have none, set it again with the first text.',
          },
  });
}
