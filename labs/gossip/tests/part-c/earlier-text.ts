// Part C: a node has the last text of a crashed node, and must still fetch the first.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached, type Group } from '../broadcasts.ts';
import { ignoredText } from '../causes/ignored-text.ts';

/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;

interface Interruption {
  /** Runs between the two texts, while all links are cut. */
  readonly happen: (cluster: Group) => Promise<void>;
  /** The steps of b1 between the two texts, in words. */
  readonly story: string;
  readonly advice: string;
}

export async function fetchAnEarlierText(
  subject: Subject<TreeBroadcast>,
  seed: number,
  { happen, story, advice }: Interruption,
): Promise<void> {
  const cluster = nodes(subject, 3, { seed, network: { delayMs: 10 } });
  const untilDelivered = (node: NodeId, text: string) =>
    cluster.runUntil(() => reached(cluster, text).includes(node), {
      withinMs: CAUGHT_UP_MS,
      what: `${node} delivers "${text}"`,
    });
  cluster.partition(['b1', 'b2'], ['b3']);
  broadcast(cluster, 'b1', 'first');
  await untilDelivered('b2', 'first');
  cluster.partition(['b1'], ['b2'], ['b3']);
  await happen(cluster);
  cluster.heal();
  cluster.partition(['b2'], ['b3']);
  broadcast(cluster, 'b1', 'last');
  await untilDelivered('b2', 'last');
  await untilDelivered('b3', 'last');
  cluster.crash('b1');
  await cluster.runFor(2000);
  cluster.heal();
  await cluster.runUntil(() => reached(cluster, 'first').includes('b3'), {
    withinMs: CAUGHT_UP_MS,
    what: 'b3 gets "first" from b2',
    cause: () =>
      ignoredText(cluster, 'first') ?? {
        sentence: `b1 broadcast "first", ${story}, broadcast "last" and crashed. b2 has both texts, and b3 has only "last"`,
        at: cluster.delivered(({ node, from }) => node === 'b3' && from === 'b2').at(0),
        advice,
      },
  });
}
