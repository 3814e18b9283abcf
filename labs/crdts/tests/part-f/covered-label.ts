// Part F: a request has a label that the log covers, and another request is waiting.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { plan, todoRules } from '../todo-rules.ts';

export const coveredLabel = labTest<Crdts>({
  id: 'F30',
  title: 'a request whose label the log covers passes a request that waits',
  reading: LABELS,
  guide: 'First make F5, F10 and F20 pass.',
  run: async (subject) => {
    for (const waiting of [{ kind: 'read' }, plan('cook', 10)] as const) {
      const cluster = replicas(subject, { todo: 2 }, todoRules);
      // No message arrives, so only onRequest or a timer can answer.
      cluster.partition(['t1'], ['t2']);
      const far = await labelOf(cluster, 't1', plan('call', 8));
      const after = await labelOf(cluster, 't2', plan('shop', 9));
      const first = cluster.request('t2', { ...waiting, after: far });
      for (const request of [{ kind: 'read' }, plan('swim', 11)] as const) {
        const later = cluster.request('t2', { ...request, after });
        await cluster.runFor(GOSSIP_MS);
        cluster.expect(
          later.answered,
          `t2 has not answered the ${request.kind} ${later.id}, although its label is from an answer of t2 itself. Only the earlier ${waiting.kind} ${first.id} needs a write that t2 lacks`,
          later,
          'Each request waits only for its own label. Compare that label with the log in onRequest, and answer at once if the log covers it, even while other requests wait.',
        );
      }
    }
  },
});
