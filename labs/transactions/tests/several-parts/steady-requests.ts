// Parts A, D, F and G. A node has to repeat lost messages while further transactions begin.

import { answeredUnderLoad, labTest, type LabTest, type Reading } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { groups, PERCOLATOR, SPANNER, transact, TWO_PHASE } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, twoPhaseRules } from '../commit-rules.ts';
import { isolate, WITHIN_MS } from '../run.ts';
import { commits } from '../workloads.ts';

const LOAD = { everyMs: 0.8 * RETRY_MS, withinMs: WITHIN_MS };
const network = { delayMs: 1 };
const KEEP_TIMER =
  'Give each transaction its own timer, or let a shared timer keep its pace when a further transaction begins.';

export const busyCoordinator: LabTest = labTest<Transactions>({
  id: 'A15',
  title: 'the coordinator gives up on a vote while further transactions keep coming',
  reading: ATOMIC_COMMITMENT,
  guide: `First make A3 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: TWO_PHASE, invariants: twoPhaseRules, network });
    isolate(cluster, 'p3');
    await answeredUnderLoad(cluster, begin(cluster), {
      ...LOAD,
      request: (count) => ({ kind: 'commit', transaction: `t${count + 1}` }),
      situation: 'p3 is cut off',
    });
  },
});

function busyClient(
  id: string,
  nodes: Readonly<Record<string, string>>,
  reading: Reading,
): LabTest {
  return labTest<Transactions>({
    id,
    title: 'a client repeats a lost message while further transactions keep coming',
    reading,
    guide: `Repeat each message until it has its reply. ${KEEP_TIMER}`,
    run: async (subject) => {
      const cluster = subject.cluster({ nodes, network });
      await commits(cluster, 'c1', 'read x');
      isolate(cluster, 'c1');
      const asked = cluster.request('c1', transact('append x'));
      await cluster.runFor(2 * network.delayMs);
      cluster.heal();
      await answeredUnderLoad(cluster, asked, {
        ...LOAD,
        request: () => transact('read y'),
        situation: 'Its first messages were lost',
      });
    },
  });
}

export const busyClientOfD: LabTest = busyClient('D20', PERCOLATOR, {
  work: 'peng-dabek-2010',
  section: '2.2 Transactions',
});
export const busyClientOfF: LabTest = busyClient('F16', SPANNER, {
  work: 'corbett-2012',
  section: '4.2.1 Read-Write Transactions',
});
export const busyClientOfG: LabTest = busyClient('G34', groups(1), {
  work: 'corbett-2012',
  section: '2.1 Spanserver Software Stack',
});
