import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { skew, SPANNER } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { commits } from '../workloads.ts';

export const singleKeys = labTest<Transactions>({
  id: 'F17',
  title: 'a read of one key sees the commit before it, however the clocks differ',
  reading: { work: 'corbett-2012', section: '4.1.3 Serving Reads at a Timestamp' },
  guide: 'First make F2 pass.',
  run: async (subject) => {
    const invariants = [
      isolation(
        'strict-serializable',
        'The clock of c2 is behind. A transaction of one key also takes its timestamp from latest, and a writer of one key also waits until that is past.',
      ),
    ];
    const faults = Object.keys(SPANNER).map((node) => skew(node, node === 'c2' ? -1 : 1));
    const cluster = subject.cluster({ nodes: SPANNER, invariants, faults });
    await cluster.runFor(200);
    await commits(cluster, 'c1', 'append x');
    await commits(cluster, 'c2', 'read x');
  },
});
