// Part F. A reader reaches its stores, and waits there for an earlier writer.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { CUT_MS, ends, isolate } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';

const guide = 'First make F13 pass.';

export const keptTimestamp = labTest<Transactions>({
  id: 'F26',
  title: 'a reader that waits for long keeps its timestamp',
  reading: IN_F.reading,
  guide,
  run: async (subject) => {
    const cluster = longCluster(subject, IN_F, guide);
    isolate(cluster, 's3');
    cluster.request('c1', transact('append x, append z'));
    await cluster.runFor(100);
    const reader = cluster.request('c2', transact('read x, read y'));
    await cluster.runFor(2 * PATIENCE_MS);
    const later = cluster.request('c3', transact('append y'));
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await ends(cluster, reader, 'committed', 'it only reads');
    const { response } = reader;
    cluster.expect(
      !(response !== undefined && 'reads' in response && response.reads.flat().includes(later.id)),
      `${reader.id} read the append of ${later.id}, which began ${2 * PATIENCE_MS} ms after it. So it took a later timestamp, although it could reach both of its stores`,
      reader,
      'A read-only transaction takes its timestamp once, and keeps it in every retry. With a new one, it would have to wait for ever newer writers.',
    );
  },
});
