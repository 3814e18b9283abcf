// Part D. A scene of D24: each reader has a patience of its own, whatever its client has waited for before.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { changesBy } from '../causes/row-traffic.ts';
import { answered, ends, isolate } from '../run.ts';
import { scene, untilLocked } from './row-changes.ts';

const PAUSE_MS = 300;

export async function waitsAnew(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(subject, 'First make D2 pass.');
  isolate(cluster, 's3');
  cluster.request('c2', transact('read z'));
  for (const before of ['has an older transaction open', 'has waited for another lock before']) {
    await cluster.runFor(3 * PATIENCE_MS);
    const writer = await untilLocked(cluster, 'c1', ['x', 'y']);
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1', forMs: PAUSE_MS });
    await answered(cluster, cluster.request('c2', transact('read x, read y')));
    await ends(
      cluster,
      writer,
      'committed',
      `it paused for only ${PAUSE_MS} ms, and the other transactions only read${changesBy(cluster, 'c2')}`,
      `The run is older than PATIENCE_MS, and c2 ${before}. Count the patience for each transaction or each lock, from a this.now() that you have noted for it. A timestamp of the oracle is a counter, not a time.`,
    );
  }
}
