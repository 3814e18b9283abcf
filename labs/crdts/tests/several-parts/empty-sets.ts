// Parts B and C: a state without elements is news, because its context has a remove.

import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { ask, reboot, type Replicas } from '../replicas.ts';
import { add, remove } from '../specifications.ts';
import { expectSoon } from './shown-soon.ts';

/** The second of three replicas never shows the element, and has to carry its remove to the third. */
export async function expectEmptySetToTravel(cluster: Replicas): Promise<void> {
  const [writer = '', carrier = '', reader = ''] = cluster.nodes;
  cluster.partition([writer, reader], [carrier]);
  await ask(cluster, writer, add('milk'));
  await expectSoon(
    cluster,
    reader,
    ['milk'],
    `${writer} added it, and can reach only ${reader}`,
    'Exchange updates with every peer. Any link may be the only one that works.',
  );
  cluster.partition([writer], [reader]);
  await ask(cluster, writer, remove('milk'));
  await reboot(cluster, writer);
  // A message with the add may be under way. It must meet the cut link.
  await cluster.runFor(GOSSIP_MS / 2);
  cluster.heal();
  cluster.partition([writer, carrier], [reader]);
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
  cluster.partition([writer], [carrier, reader]);
  await expectSoon(
    cluster,
    reader,
    [],
    `${writer} removed milk and restarted. Then ${carrier} was connected with ${writer}, and after that with ${reader}, each time for ${SETTLE_MS} ms`,
    `Follow the remove from ${writer} through ${carrier}. A state without elements still needs its whole context: keep it in a merge, save it and send it. A message that changes only the context is news, too: merge it and pass it on.`,
  );
}
