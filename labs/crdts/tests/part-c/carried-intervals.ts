// A scene of C4: d2 collects several intervals of d1, and is then the only replica that can bring them to d3.

import type { NodeId } from '@netsplit/simulator';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { ask, type Replicas } from '../replicas.ts';
import { expectSoon } from '../several-parts/shown-soon.ts';
import { add, remove } from '../specifications.ts';

const ANY_LINK = 'Exchange deltas with every peer. Any link may be the only one that works.';

/** Leaves one link until the reader shows the value, and then gives its acknowledgement time. */
async function meet(
  cluster: Replicas,
  [writer, reader]: readonly [NodeId, NodeId],
  value: readonly string[],
  story: string,
  advice = ANY_LINK,
): Promise<void> {
  // A message that is under way must meet the cut links.
  await cluster.runFor(GOSSIP_MS / 2);
  cluster.heal();
  cluster.partition(
    [writer, reader],
    cluster.nodes.filter((node) => node !== writer && node !== reader),
  );
  await expectSoon(cluster, reader, value, `${story}, and ${reader} can reach ${writer}`, advice);
  await cluster.runFor(SETTLE_MS / 6);
  cluster.partition([writer], [reader]);
}

export async function expectIntervalsToBeCarried(cluster: Replicas): Promise<void> {
  for (const element of ['tea', 'jam']) await ask(cluster, 'd1', add(element));
  for (const node of ['d2', 'd3'])
    await expectSoon(cluster, node, ['tea', 'jam'], 'd1 added both', ANY_LINK);
  await cluster.runFor(SETTLE_MS / 6);
  cluster.partition(['d1'], ['d2'], ['d3']);
  await ask(cluster, 'd3', add('milk'));
  await meet(cluster, ['d3', 'd1'], ['tea', 'jam', 'milk'], 'd3 added milk');
  // The only element of the first interval is from d3, which needs that interval for its remove.
  await ask(cluster, 'd1', remove('tea'));
  await meet(cluster, ['d1', 'd2'], ['jam', 'milk'], 'd1 got milk from d3 and removed tea');
  await ask(cluster, 'd1', remove('jam'));
  await ask(cluster, 'd1', add('rice'));
  await meet(cluster, ['d1', 'd2'], ['milk', 'rice'], 'd1 removed jam and added rice');
  await meet(
    cluster,
    ['d2', 'd3'],
    ['milk', 'rice'],
    'd1 removed tea and jam, and added rice. These updates reached d2 in two meetings',
    'A received interval may have adds and removes of several replicas, and its removes are only in its context. Keep each one whole in the buffer, beside the earlier ones. Only its sender surely has all of it.',
  );
}
