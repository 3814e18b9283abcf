// Parts B and C: a crash must not part an element from its dot in the context.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { crashBetweenSyncs } from '../between-syncs.ts';
import { ask, replicas, type Replicas, settle } from '../replicas.ts';
import { wrongSet } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, remove } from '../specifications.ts';

/** If the context lacks the dot of milk, tea gets the same dot. A remove of one then shows it. */
async function addAnother(cluster: Replicas, restarted: NodeId): Promise<void> {
  await ask(cluster, restarted, add('tea'));
  await settle(cluster, wrongSet);
  for (const node of cluster.nodes.filter((other) => other !== restarted))
    await ask(cluster, node, remove('tea'));
  await settle(cluster, wrongSet);
}

/** If the context lacks the dot of milk, the next message brings milk back. */
async function removeAtOnce(cluster: Replicas, restarted: NodeId): Promise<void> {
  await ask(cluster, restarted, remove('milk'));
  await cluster.runFor(SETTLE_MS / 3);
  await settle(cluster, wrongSet);
}

export async function expectSetToBeSavedWhole(
  subject: Subject<Crdts>,
  role: 'set' | 'delta',
): Promise<void> {
  const begin = (): Replicas => {
    const cluster = replicas(subject, { [role]: 2 }, setRules);
    cluster.request(`${role.charAt(0)}1`, add('milk'), { atMs: 30 });
    return cluster;
  };
  for (const judge of [addAnother, removeAtOnce])
    await crashBetweenSyncs({ begin, untilMs: SETTLE_MS / 2, judge });
}
