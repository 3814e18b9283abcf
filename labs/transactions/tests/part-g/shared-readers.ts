// Part G. A scene for code with shared locks: a writer waits between two readers, and the first reader ends long before the second.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered } from '../run.ts';

const advice =
  'First make G3 pass. The writer r2 came between the readers r1 and r3, and r1 ended first. If readers share a lock, a writer waits for all that have it, also for those that came after the writer.';

export const sharedReaders = labTest<Transactions>({
  id: 'G41',
  title: 'a slow reader sees all or nothing of a writer that waited for another reader',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide: 'First make G3 pass. When a transaction ends, look at all waiting ones again.',
  run: async (subject) => {
    const cluster = longCluster(
      subject,
      { nodes: groups(1, 3), level: 'strict-serializable' },
      advice,
    );
    cluster.inject({ kind: 'pause', node: 's3', atMs: 1, forMs: 300 });
    cluster.inject({ kind: 'pause', node: 's2', atMs: 1, forMs: 900 });
    const texts = ['read x, read z', 'append x, append z', 'read x, read y, read z'];
    const asked = texts.map((text, at) =>
      cluster.request(`c${at + 1}`, transact(text), { atMs: 100 * at }),
    );
    await cluster.runFor(900);
    await answered(cluster, ...asked);
  },
});
