// Part G. A writer comes while a reader waits for a slow group. With shared locks, it may wait between two readers.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered } from '../run.ts';

const advice =
  'First make G3 pass. The writer r2 came between the readers r1 and r3, and r1 ended first. If readers share a lock, a writer waits for all that have it, also for those that came after the writer.';

/** The slow key is the middle one, so the reader has passed x or z in either order of the shards. */
async function overtakenReader(subject: Subject<Transactions>): Promise<void> {
  const cluster = longCluster(
    subject,
    { nodes: groups(1), level: 'strict-serializable' },
    'The writer r2 came while the reader r1 waited for the group of y. A transaction that only reads keeps each key locked until it has read all of them, or checks its reads again at the end. A wait for the locks of writers is not enough.',
  );
  cluster.inject({ kind: 'pause', node: 's2', atMs: 1, forMs: 900 });
  const reader = cluster.request('c1', transact('read x, read y, read z'), { atMs: 10 });
  const writer = cluster.request('c2', transact('append x, append z'), { atMs: 200 });
  await cluster.runFor(900);
  await answered(cluster, reader, writer);
}

export const sharedReaders = labTest<Transactions>({
  id: 'G41',
  title: 'a slow reader sees all or nothing of a writer that waited for another reader',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide: 'First make G3 pass. When a transaction ends, look at all waiting ones again.',
  run: async (subject) => {
    await overtakenReader(subject);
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
