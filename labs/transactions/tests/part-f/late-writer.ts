// Part F. A writer chooses its least timestamp, and reaches its store only after another writer has ended.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { skew, SPANNER, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered, isolate } from '../run.ts';
import { externalConsistency } from './timestamp-rules.ts';

const guide =
  'A store proposes a timestamp for each key of a writer, also for one that is only read. At the commit, each of these keys counts as used at the final timestamp.';

export const lateWriter = labTest<Transactions>({
  id: 'F11',
  title: 'a writer that reaches a key late commits above the last writer that used it',
  reading: { work: 'corbett-2012', section: '4.1.2 Assigning Timestamps to RW Transactions' },
  guide,
  run: async (subject) => {
    for (const [late, quick] of [
      ['append x', 'read x, append y'],
      ['read x, append z', 'append x'],
      ['read x, append x', 'append x, append y'],
    ] as const) {
      const cluster = subject.cluster({
        nodes: SPANNER,
        invariants: [externalConsistency, isolation('strict-serializable', guide)],
        network: { delayMs: 2 },
        faults: [skew('c3', 1)],
      });
      isolate(cluster, 'c2');
      const first = cluster.request('c2', transact(late));
      // This read raises the timestamp of the quick writer above the proposal for x.
      cluster.request('c3', transact('read y'), { atMs: 20 });
      await answered(cluster, cluster.request('c1', transact(quick), { atMs: 30 }));
      await cluster.runFor(50);
      cluster.heal();
      await answered(cluster, first);
    }
  },
});
