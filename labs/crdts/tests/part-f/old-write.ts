// Part F: the write that a device got last has a lower timestamp than its others.

import { GOSSIP_MS } from '../../given.ts';
import { ask, reboot, type Replicas, settle } from '../replicas.ts';
import { plan, uncommitted } from '../todo-rules.ts';

/** The rules of the cluster check that the write after the restart follows all others. */
export async function writeAfterOldWrite(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  await ask(cluster, 't3', plan('call', 8));
  for (const title of ['shop', 'cook', 'wash']) await ask(cluster, 't2', plan(title, 9));
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3']);
  await cluster.runFor(5 * GOSSIP_MS);
  await reboot(cluster, 't2');
  await ask(cluster, 't2', { kind: 'finish', title: 'wash' });
  cluster.heal();
  await settle(cluster, uncommitted);
}
