// Part E. The coordinator restarts in the middle of a saga, and the service of an earlier step is silent.

import { explained, type Explainer, labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { isolate, WITHIN_MS } from '../run.ts';
import { noneIsHalfDone, sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from './sagas.ts';

/** Other mistakes, such as those of a service, may show before it is the turn of s2. */
const LEFT_IN_EFFECT = /the later step of s2 was in effect|s2 has not output 'compensated'/;

const skippedService: Explainer<Transactions> = (cluster, { sentence }) => {
  const restart = cluster.acts.find((act) => act.kind === 'started' && act.incarnation > 0);
  if (!LEFT_IN_EFFECT.test(sentence) || restart === undefined) return undefined;
  if (cluster.sent(({ to, event }) => to === 's2' && event >= restart.event).length > 0)
    return undefined;
  return {
    sentence: 'Since its restart, c1 has sent nothing to s2',
    advice:
      'Sync each step to the journal before you ask for it. After a restart, the compensations begin at the last step that may have been asked for.',
  };
};

const test = labTest<Transactions>({
  id: 'E11',
  title: 'a restarted coordinator that turns back leaves out no step from before its crash',
  reading: BACKWARD_RECOVERY,
  guide: 'First make E4 and E8 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder] });
    cluster.request('c1', saga());
    await cluster.runUntil(() => cluster.outputs('performed').length >= 2, {
      withinMs: WITHIN_MS,
      what: 's1 and s2 perform their steps',
    });
    isolate(cluster, 's1');
    cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'c1', forMs: 20 });
    await cluster.runFor(4 * PATIENCE_MS);
    cluster.heal();
    await cluster.runUntil(() => noneIsHalfDone(cluster), {
      withinMs: WITHIN_MS,
      what: 'the saga ends with all of its steps in effect, or none',
    });
  },
});

export const silentFirstStep = explained([test], skippedService);
