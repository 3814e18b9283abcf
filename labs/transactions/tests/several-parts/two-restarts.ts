// Parts A and E. A node restarts twice, and gets no message in between.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { SAGA, TWO_PHASE } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { noneIsHalfDone, sagaOrder } from '../part-e/saga-rules.ts';
import { answered, isolate, type Run, WITHIN_MS } from '../run.ts';

const network = { delayMs: 5 };
const KEEP_RECORDS =
  'The second start needs the same records as the first. Check that onStart deletes none, and writes none back with fewer fields.';

async function expectRecovery(
  cluster: Run,
  node: NodeId,
  what: string,
  isDone: () => boolean,
): Promise<void> {
  isolate(cluster, node);
  for (let restarts = 0; restarts < 2; restarts++) {
    cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node, forMs: 10 });
    await cluster.runFor(20);
  }
  cluster.heal();
  await cluster.runUntil(isDone, {
    withinMs: WITHIN_MS,
    what,
    cause: () => ({
      sentence: `${node} restarted twice in a row`,
      at: cluster.acts.findLast(({ kind }) => kind === 'started'),
      advice: `If the tests with one restart fail, mend those first. ${KEEP_RECORDS}`,
    }),
  });
}

export const participantTwice: LabTest = labTest<Transactions>({
  id: 'A16',
  title: 'a participant in doubt still decides after two restarts in a row',
  reading: ATOMIC_COMMITMENT,
  guide: `First make A4 and A5 pass. ${KEEP_RECORDS}`,
  run: async (subject) => {
    const invariants = twoPhaseRules.map((rule) => ({
      ...rule,
      advice: `${rule.advice ?? ''} In this scene p1 restarts twice. ${KEEP_RECORDS}`,
    }));
    const cluster = subject.cluster({ nodes: TWO_PHASE, invariants, network });
    const asked = begin(cluster);
    await untilPrepared(cluster, 'p1');
    cluster.cutOneWay('c1', 'p1');
    await answered(cluster, asked);
    await expectRecovery(cluster, 'p1', "p1 outputs 'decided'", () =>
      cluster.outputs('decided').some(({ node }) => node === 'p1'),
    );
  },
});

export const sagaTwice: LabTest = labTest<Transactions>({
  id: 'E9',
  title: 'a saga ends after two restarts of its coordinator in a row',
  reading: { work: 'garcia-molina-salem-1987', section: '4 Backward Recovery' },
  guide: `First make E4 pass. ${KEEP_RECORDS}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder], network });
    const steps = ['s1', 's2'].map((service) => ({ service, isPossible: true }));
    cluster.request('c1', { kind: 'saga', steps });
    await cluster.runUntil(() => cluster.outputs('performed').length > 0, {
      withinMs: WITHIN_MS,
      what: 's1 performs its step',
    });
    await expectRecovery(
      cluster,
      'c1',
      'the saga ends with all of its steps in effect, or none',
      () => noneIsHalfDone(cluster),
    );
  },
});
