// Part C: a text is lost on a link of the tree, and its sender has news in every second after that.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { whyMissing } from '../causes/missing-text.ts';

const TEXT_EVERY_MS = 400;
const GROWN_MS = 5000;
/** The same time as in C5. A node that draws one of three neighbours in each second misses b4 with a probability below 1e-10. */
const CAUGHT_UP_MS = 60_000;

/** b4 reaches only b1, so their link is of the tree. Among the other three, b1 has a link that is not. */
export async function missATextOnABusyLink(
  subject: Subject<TreeBroadcast>,
  seed: number,
): Promise<void> {
  const cluster = nodes(subject, 4, { seed });
  cluster.partition(['b2', 'b3'], ['b4']);
  broadcast(cluster, 'b2', 'the first');
  await cluster.runFor(GROWN_MS);
  cluster.partition(['b1'], ['b4']);
  broadcast(cluster, 'b1', 'tea');
  await cluster.runFor(TEXT_EVERY_MS / 2);
  const healedAtMs = cluster.nowMs;
  cluster.heal();
  cluster.partition(['b2', 'b3'], ['b4']);
  for (let index = 0; index * TEXT_EVERY_MS < CAUGHT_UP_MS; index++) {
    broadcast(cluster, 'b1', `text ${index + 1}`, { atMs: healedAtMs + index * TEXT_EVERY_MS });
  }
  await cluster.runUntil(() => reached(cluster, 'tea').includes('b4'), {
    withinMs: CAUGHT_UP_MS,
    what: 'b4 gets the "tea" that it missed, while b1 keeps broadcasting',
    cause: () => {
      const heard = cluster.delivered(({ node, atMs }) => node === 'b4' && atMs > healedAtMs);
      const brought = new Set(cluster.outputs('delivered').map(({ event }) => event));
      if (heard.length === 0 || heard.some(({ event }) => !brought.has(event))) {
        return whyMissing(cluster, 'tea', { among: cluster.nodes, withinMs: CAUGHT_UP_MS });
      }
      return {
        sentence:
          'Since then, each message from b1 to b4 has brought a new text, and no other has come',
        at: heard.at(-1),
        advice:
          'A text can get lost on a link of the tree. So send your digest to the next neighbour in turn in every second, also in one in which you announce news. News must not set the turn back, either.',
      };
    },
  });
}
