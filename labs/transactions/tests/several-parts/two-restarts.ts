// Parts A and E. A node restarts twice, and gets no message in between. The second crash may strike inside onStart.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA, TWO_PHASE } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { noneIsHalfDone, sagaOrder } from '../part-e/saga-rules.ts';
import { BACKWARD_RECOVERY } from '../part-e/sagas.ts';
import { answered, isolate, type Run, WITHIN_MS } from '../run.ts';

const network = { delayMs: 5 };
const KEEP_RECORDS =
  'The second start needs the same records as the first. Check that onStart deletes none, and writes none back with fewer fields.';
const SYNC_WHOLE_RECORDS =
  'A crash may strike inside onStart, so the journal must be whole at each sync. Do not delete or reset a record, sync, and write it again afterwards.';
/** It bounds the cost for an onStart with many effects. */
const MOST_EFFECTS = 30;

/** When the second crash strikes, and what a report says of it. */
interface SecondCrash {
  /** Without it, the crash comes after onStart. */
  readonly afterEffects?: number;
  readonly told: string;
  readonly advice: string;
}

const SECOND_CRASHES: readonly SecondCrash[] = [
  { told: 'restarted twice in a row', advice: KEEP_RECORDS },
  ...Array.from({ length: MOST_EFFECTS }, (_, at) => ({
    afterEffects: at + 1,
    told: `restarted, crashed after effect ${at + 1} of its onStart, and restarted again`,
    advice: SYNC_WHOLE_RECORDS,
  })),
];

/** Returns false if onStart has too few effects for the second crash. */
async function restartTwice(
  cluster: Run,
  node: NodeId,
  { afterEffects }: SecondCrash,
): Promise<boolean> {
  const isInside = afterEffects !== undefined;
  isolate(cluster, node);
  cluster.crash(node);
  await cluster.runFor(10);
  if (isInside) cluster.crash(node, { afterEffects, evenIfDown: true });
  cluster.restart(node);
  await cluster.runFor(isInside ? 0 : 10);
  if (!isInside) cluster.crash(node);
  else if (cluster.isUp(node)) return false;
  await cluster.runFor(10);
  cluster.restart(node);
  await cluster.runFor(10);
  return true;
}

async function expectRecovery(
  cluster: Run,
  { told, advice }: SecondCrash,
  what: string,
  isDone: () => boolean,
): Promise<void> {
  const at = cluster.acts.findLast(({ kind }) => kind === 'started');
  cluster.heal();
  await cluster.runUntil(isDone, {
    withinMs: WITHIN_MS,
    what,
    cause: () => ({
      sentence: `${at?.node} ${told}`,
      at,
      advice: `If the tests with one restart fail, mend those first. ${advice}`,
    }),
  });
}

/** For a while p1 can learn the outcome only from `node`, and c1 cannot collect all votes again. */
async function relyOn(cluster: Run, node: NodeId): Promise<void> {
  cluster.heal();
  isolate(cluster, 'p1', node);
  cluster.request('c1', { kind: 'commit', transaction: 't1' });
  await cluster.runFor(3 * PATIENCE_MS);
}

export const participantTwice: LabTest = labTest<Transactions>({
  id: 'A16',
  title: 'votes and decisions outlast two restarts in a row, and a crash inside onStart',
  reading: ATOMIC_COMMITMENT,
  guide: `First make A4 and A5 pass. ${KEEP_RECORDS}`,
  run: async (subject) => {
    // p1 is in doubt, c1 has decided, and p2 is told the decision.
    for (const node of ['p1', 'c1', 'p2']) {
      for (const crash of SECOND_CRASHES) {
        const invariants = twoPhaseRules.map((rule) => ({
          ...rule,
          advice: `${rule.advice ?? ''} In this scene ${node} ${crash.told}. ${crash.advice}`,
        }));
        const cluster = subject.cluster({ nodes: TWO_PHASE, invariants, network });
        const asked = begin(cluster);
        await untilPrepared(cluster, 'p1');
        cluster.cutOneWay('c1', 'p1');
        await answered(cluster, asked);
        if (node !== 'p1') await cluster.runFor(2 * network.delayMs);
        if (!(await restartTwice(cluster, node, crash))) break;
        if (node !== 'p1') await relyOn(cluster, node);
        await expectRecovery(cluster, crash, "p1 outputs 'decided'", () =>
          cluster.outputs('decided').some((act) => act.node === 'p1'),
        );
      }
    }
  },
});

export const sagaTwice: LabTest = labTest<Transactions>({
  id: 'E9',
  title: 'a saga ends after two restarts of its coordinator in a row, and a crash inside onStart',
  reading: BACKWARD_RECOVERY,
  guide: `First make E4 pass. ${KEEP_RECORDS}`,
  run: async (subject) => {
    for (const crash of SECOND_CRASHES) {
      const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder], network });
      const steps = ['s1', 's2'].map((service) => ({ service, isPossible: true }));
      cluster.request('c1', { kind: 'saga', steps });
      await cluster.runUntil(() => cluster.outputs('performed').length > 0, {
        withinMs: WITHIN_MS,
        what: 's1 performs its step',
      });
      if (!(await restartTwice(cluster, 'c1', crash))) break;
      await expectRecovery(
        cluster,
        crash,
        'the saga ends with all of its steps in effect, or none',
        () => noneIsHalfDone(cluster),
      );
    }
  },
});
