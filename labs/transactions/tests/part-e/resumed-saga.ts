// Part E. The coordinator restarts while a service is silent.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { WITHIN_MS } from '../run.ts';
import { noneIsHalfDone, sagaOrder } from './saga-rules.ts';

export const resumedSaga = labTest<Transactions>({
  id: 'E8',
  title: 'a restarted coordinator still gives up on a silent step',
  reading: { work: 'garcia-molina-salem-1987', section: '4 Backward Recovery' },
  guide: 'First make E3 and E4 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder] });
    const steps = ['s1', 's2', 's3'].map((service) => ({ service, isPossible: true }));
    const stepOf = (service: string) =>
      cluster.outputs('performed').find(({ node }) => node === service);
    cluster.cutOneWay('s2', 'c1');
    cluster.request('c1', { kind: 'saga', steps });
    await cluster.runUntil(() => stepOf('s2') !== undefined, {
      withinMs: WITHIN_MS,
      what: 's2 performs its step',
    });
    cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 10 });
    await cluster.runFor(4 * PATIENCE_MS);
    cluster.heal();
    await cluster.runUntil(() => noneIsHalfDone(cluster), {
      withinMs: WITHIN_MS,
      what: 'the saga ends with all of its steps in effect, or none',
    });
    cluster.expect(
      stepOf('s3') === undefined,
      'c1 went on to the step of s3, although s2 had been silent for four times PATIENCE_MS since the restart of c1',
      stepOf('s3'),
      'A crash erases timers. In onStart, set the timeout of the open step again, or turn back at once.',
    );
  },
});
