// Part D. A scene of D8. A writer has waited for long when its prewrite meets the lock of a committed transaction.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { afterEachSend, answered } from '../run.ts';
import { audit, commits } from '../workloads.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

const ADVICE =
  'c2 locked x and y, committed and crashed while c1 was paused. A prewrite never replaces another lock, however old: its transaction may have committed. Abort, or clean the lock up as its primary row says. If a write-row fails, check that row again, for a lock and for a write after your start.';

export async function prewritesLate(subject: Subject<Transactions>): Promise<void> {
  // Either key may be the primary of c2.
  for (const key of ['x', 'y']) {
    const calm = scene(subject, ADVICE);
    await commits(calm, 'c1', `append ${key}`);
    for (const sentAtMs of afterEachSend(calm, ['c1'], 12).slice(1, 3)) {
      const cluster = scene(subject, ADVICE);
      const asked = cluster.request('c1', transact(`append ${key}`));
      await cluster.runFor(sentAtMs);
      cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1' });
      await untilNextWrite(cluster, await untilLocked(cluster, 'c2', ['x', 'y']));
      cluster.crash('c2');
      await cluster.runFor(3 * PATIENCE_MS);
      cluster.resume('c1');
      await answered(cluster, asked);
      await audit(cluster, 'c3');
    }
  }
}
