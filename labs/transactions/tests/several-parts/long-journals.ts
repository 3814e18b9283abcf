// Parts A and E. Nodes restart between many transactions. That tries a journal with numbered records, batches or checkpoints.

import {
  explainedTest,
  labTest,
  type LabTest,
  type StallCause,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, PATIENCE_MS } from '../../given.ts';
import { nodesOf, SAGA } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, settle, twoPhaseRules } from '../commit-rules.ts';
import { noneIsHalfDone, sagaOrder } from '../part-e/saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from '../part-e/sagas.ts';
import { answered, isolate, type Run, WITHIN_MS } from '../run.ts';

const network = { delayMs: 1 };
const SILENCE_MS = 3 * PATIENCE_MS;

/** The numbers of transactions between restarts. Short lives end right after a checkpoint. Long ones reach it if its counter is a field. */
const LIVES = [Array.from({ length: 18 }, () => 1), [2, 33, 2]];

const REBUILD =
  "Compare the fields before and after each restart. If you number the records of a journal, go on from the greatest number, and read them in the order of their numbers: as texts, '10' is less than '2'. A checkpoint holds all records that it replaces, and their last number.";

/** A failure before the first restart has another cause, so it gets no advice on journals. */
function journalTest(spec: Parameters<typeof labTest<Transactions>>[0]): LabTest {
  return explainedTest<Transactions>(labTest(spec), ({ acts }) =>
    acts.some(({ kind }) => kind === 'crashed')
      ? { advice: `${spec.guide} ${REBUILD}` }
      : undefined,
  );
}

/** Messages that are under way to the nodes are lost. */
async function restart(cluster: Run, nodes: readonly NodeId[]): Promise<void> {
  for (const node of nodes) cluster.crash(node);
  await cluster.runFor(2 * network.delayMs);
  for (const node of nodes) cluster.restart(node);
  await cluster.runFor(network.delayMs);
}

export const longJournalOfA = journalTest({
  id: 'A22',
  title: 'votes and decisions outlast restarts between many transactions',
  reading: ATOMIC_COMMITMENT,
  guide: 'First make A5, A6, A12 and A16 pass.',
  run: async (subject) => {
    const nodes = nodesOf({ coordinator: 1, participant: 2 });
    for (const lives of LIVES) {
      const cluster = subject.cluster({ nodes, invariants: twoPhaseRules, network });
      const transactions: string[] = [];
      for (const length of lives) {
        for (let count = 0; count < length; count++) {
          const transaction = `t${transactions.length + 1}`;
          transactions.push(transaction);
          await answered(cluster, begin(cluster, transaction));
        }
        await restart(cluster, cluster.nodes);
      }
      await settle(cluster);
      // A coordinator that has lost a decision cannot collect the votes again.
      isolate(cluster, COORDINATOR);
      for (const transaction of transactions)
        cluster.request(COORDINATOR, { kind: 'commit', transaction });
      await cluster.runFor(SILENCE_MS);
      cluster.heal();
      await settle(cluster);
    }
  },
});

async function untilPerformed(cluster: Run, service: NodeId, id: string): Promise<void> {
  await cluster.runUntil(
    () => cluster.outputs('performed').some((act) => act.node === service && act.data.saga === id),
    { withinMs: WITHIN_MS, what: `${service} performs its step of ${id}` },
  );
}

/** No saga of these scenes can commit. The report ends at the first restart after a step that is still in effect. */
function stepLeftInEffect(cluster: Run): StallCause<Transactions> | undefined {
  const undone = cluster.outputs('compensated');
  const step = cluster
    .outputs('performed')
    .find(
      ({ node, data }) => !undone.some((act) => act.node === node && act.data.saga === data.saga),
    );
  if (step === undefined) return undefined;
  return {
    sentence: `${step.node} performed its step of ${step.data.saga} in #${step.event}, and has not compensated it`,
    at: cluster.acts.find(({ kind, event }) => kind === 'started' && event > step.event) ?? step,
  };
}

async function endAfterSilence(cluster: Run): Promise<void> {
  await cluster.runFor(SILENCE_MS);
  cluster.heal();
  await cluster.runUntil(() => noneIsHalfDone(cluster), {
    withinMs: WITHIN_MS,
    what: 'every saga ends with all of its steps in effect, or none',
    cause: () => stepLeftInEffect(cluster),
  });
}

/** All sagas wait for s2, so c1 and s1 still need the record of each at the end. */
async function manyOpenSagas(subject: Subject<Transactions>): Promise<void> {
  for (const lives of LIVES) {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder], network });
    isolate(cluster, 's2');
    for (const length of lives) {
      for (let count = 0; count < length; count++)
        await untilPerformed(cluster, 's1', cluster.request(COORDINATOR, saga('s2')).id);
      await restart(cluster, [COORDINATOR, 's1']);
    }
    await endAfterSilence(cluster);
  }
}

/** One saga has more than ten records, and has to turn back from the last of them. */
async function manySteps(subject: Subject<Transactions>): Promise<void> {
  const nodes = nodesOf({ 'coordinator-saga': 1, service: 12 });
  const cluster = subject.cluster({ nodes, invariants: [sagaOrder], network });
  const { id } = cluster.request(COORDINATOR, saga('s12', [...cluster.nodesOf('service')]));
  await untilPerformed(cluster, 's11', id);
  isolate(cluster, COORDINATOR);
  await restart(cluster, [COORDINATOR]);
  await endAfterSilence(cluster);
}

export const longJournalOfE = journalTest({
  id: 'E17',
  title: 'open sagas outlast restarts between many steps',
  reading: BACKWARD_RECOVERY,
  guide: 'First make E4, E7 to E9, E11 and E13 pass.',
  run: async (subject) => {
    await manySteps(subject);
    await manyOpenSagas(subject);
  },
});
