// Part E. A command reaches a service again after a restart, or after many other sagas.

import { explained, labTest } from '@netsplit/harness';
import type { Saga, Transactions } from '../../contract.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { answered, type Run, WITHIN_MS } from '../run.ts';
import { sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY } from './sagas.ts';
import { deletedStep } from '../causes/spoiled-record.ts';

const spec = { nodes: SAGA, invariants: [sagaOrder], network: { delayMs: 1 } };
const LATER_SAGAS = 24;
const LATE_MS = 2000;

const POSSIBLE: Saga = { kind: 'saga', steps: [{ service: 's1', isPossible: true }] };
const REFUSED: Saga = {
  kind: 'saga',
  steps: [...POSSIBLE.steps, { service: 's2', isPossible: false }],
};

/** The first command of a refused saga arrives long after the end of that saga. */
function beginWithLateStep(cluster: Run) {
  cluster.inject({ kind: 'link', atMs: 0, from: 'c1', to: 's1', delayMs: LATE_MS, forMs: 10 });
  return cluster.request('c1', REFUSED);
}

const scene = labTest<Transactions>({
  id: 'E7',
  title:
    'a service undoes no refused step, and remembers a compensation after a restart and many sagas',
  reading: BACKWARD_RECOVERY,
  guide: 'A service syncs each change of a step, and keeps that record.',
  run: async (subject) => {
    const restarted = subject.cluster(spec);
    const asked = beginWithLateStep(restarted);
    await restarted.runUntil(() => restarted.outputs('compensated').length > 0 || asked.answered, {
      withinMs: WITHIN_MS,
      what: `s1 compensates its step of ${asked.id}`,
    });
    // The reply is lost, so the compensation comes again.
    restarted.inject({ kind: 'cut', atMs: restarted.nowMs, links: [['s1', 'c1']], forMs: 5 });
    restarted.inject({ kind: 'crash', atMs: restarted.nowMs, node: 's1', forMs: 10 });
    await answered(restarted, asked);
    await restarted.runFor(LATE_MS);

    const busy = subject.cluster(spec);
    await answered(busy, beginWithLateStep(busy));
    for (let count = 0; count < LATER_SAGAS; count++)
      await answered(busy, busy.request('c1', POSSIBLE));
    await busy.runFor(LATE_MS);

    // The refusal is lost, so the coordinator sends a compensation for the refused step.
    const unheard = subject.cluster(spec);
    unheard.inject({ kind: 'cut', atMs: 0, links: [['s2', 'c1']], forMs: LATE_MS });
    await answered(unheard, unheard.request('c1', REFUSED));
  },
});

export const serviceMemory = explained([scene], deletedStep);
