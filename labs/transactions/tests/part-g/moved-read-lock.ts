// Part G. A shard moves while an open transaction has only read from it.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { store } from './groups.ts';
import { answered } from '../run.ts';
import { audit } from '../workloads.ts';

const LATE_MS = 1200;

export const movedReadLock = labTest<Transactions>({
  id: 'G22',
  title: 'a key that was only read stays locked when its shard moves',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: 'A move waits for the locks of reads too, or takes them along.',
  run: async (subject) => {
    for (const [read, written, from, to, move] of [
      ['x', 'y', 's1', 's2', 'g3 g2 g3'],
      ['y', 'x', 's2', 's1', 'g1 g3 g3'],
    ] as const) {
      const cluster = store(subject, {
        nodes: groups(1),
        faults: [
          { kind: 'link', atMs: 0, from, to, delayMs: LATE_MS, forMs: LATE_MS },
          // A repeated request would lock the key again at its new group.
          { kind: 'cut', atMs: 0, links: [['c1', 's3']], forMs: LATE_MS + 300 },
        ],
      });
      const first = cluster.request('c1', transact(`read ${read}, append ${written}`));
      await cluster.runFor(200);
      cluster.request(MASTER, assign(move));
      await cluster.runFor(200);
      const second = cluster.request('c2', transact(`read ${written}, append ${read}`));
      await answered(cluster, first, second);
      await audit(cluster);
    }
  },
});
