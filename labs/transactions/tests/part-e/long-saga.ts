// Part E. A saga has more steps than those of the other tests.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { ends } from '../run.ts';
import { sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from './sagas.ts';

const guide = 'First make E1 and E2 pass. A saga may have any number of steps.';

export const longSaga = labTest<Transactions>({
  id: 'E15',
  title: 'a saga of twelve steps commits, or turns back from its last one',
  reading: BACKWARD_RECOVERY,
  guide,
  run: async (subject) => {
    const nodes = nodesOf({ 'coordinator-saga': 1, service: 12 });
    const cluster = subject.cluster({ nodes, invariants: [{ ...sagaOrder, advice: guide }] });
    const ask = (refusedBy?: string) =>
      cluster.request('c1', saga(refusedBy, [...cluster.nodesOf('service')]));
    await ends(cluster, ask(), 'committed', 'all steps were possible');
    await ends(cluster, ask('s12'), 'aborted', 'the last step was not possible');
  },
});
