// Part B: a single replica crashes while it replaces old slots with its store.

import type { Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { doneWith, get, getDone, logCluster, put, restart } from '../log-cluster.ts';
import { lawsWith, runAtMost } from '../steering.ts';
import { DELETED_WITHIN_MS } from './catching-up.ts';

const STORE_FIRST =
  'A replica may crash between any two steps on its disk, and a deletion may last without a sync. So save the store and its last slot together, and delete old slots only after that.';

export async function crashWhileDeleting(subject: Subject<ReplicatedLog>): Promise<void> {
  const invariants = lawsWith(STORE_FIRST);
  for (let afterEffects = 1; afterEffects <= 12; afterEffects++) {
    const cluster = logCluster(subject, { replicas: 1, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    cluster.crash('r1', { afterEffects, ignoreTimers: true, disk: 'kept' });
    await runAtMost(cluster, DELETED_WITHIN_MS, () => !cluster.isUp('r1'));
    // No handler has so many effects.
    if (cluster.isUp('r1')) return;
    await restart(cluster, 'r1');
    const asked = cluster.request('c1', get('x'));
    const result = await doneWith(cluster, asked);
    cluster.expect(
      result === 'a',
      `x ← a was answered before r1 crashed, and now x holds '${result}'`,
      asked,
      STORE_FIRST,
    );
  }
}
