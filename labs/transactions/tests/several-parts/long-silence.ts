// Parts A, D, E, F and G. A long cut ends right after a try, so the next try has to come within the bound on every wait.

import { labTest, type LabTest, type StallCause, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA, transact, TWO_PHASE } from '../../scenarios/clusters.ts';
import {
  ATOMIC_COMMITMENT,
  begin,
  termination,
  twoPhaseRules,
  untilPrepared,
} from '../commit-rules.ts';
import { longCluster } from '../long-cluster.ts';
import { owedDecisions } from '../owed-decisions.ts';
import { staysInDoubt } from '../part-a/long-doubt.ts';
import { lateRestart, stuckCompensation } from '../part-e/old-saga.ts';
import { sagaOrder } from '../part-e/saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from '../part-e/sagas.ts';
import { allAnswered, isolate, type Run, WITHIN_MS } from '../run.ts';
import { commits } from '../workloads.ts';
import { IN_F, type Part } from './designs.ts';
import { whileIntervalsGrow } from './growing-intervals.ts';

/** After this long, an interval that grows by half at each try is above `WITHIN_MS`. */
const SILENCE_MS = 2.5 * WITHIN_MS;
const KEEP_TRYING =
  'Repeat each message until it has its reply, with no limit on the tries. If the interval grows, stop its growth at half a second.';

/** The cause of a stall if no message to or from the node has been sent since the end of the cut. */
function noFurtherTry(
  cluster: Run,
  cutOff: NodeId,
  healedAtMs: number,
): StallCause<Transactions> | undefined {
  const tries = cluster.sent(({ node, to }) => node === cutOff || to === cutOff);
  const last = tries.at(-1);
  if (last === undefined || last.atMs > healedAtMs) return undefined;
  const times = tries.filter(({ node }) => node === last.node).map(({ atMs }) => Math.round(atMs));
  return {
    sentence: `${cutOff} was cut off until ${Math.round(healedAtMs)} ms. The last tries of ${last.node} were at ${[...new Set(times)].slice(-4).join(', ')} ms, and none followed`,
    at: last,
    advice: KEEP_TRYING,
  };
}

async function outlastsSilence(
  cluster: Run,
  cutOff: NodeId,
  what: string,
  goal: (cluster: Run) => boolean,
): Promise<void> {
  const cutAtMs = cluster.nowMs;
  isolate(cluster, cutOff);
  await cluster.runFor(SILENCE_MS);
  const seen = cluster.acts.length;
  const hasTried = () => cluster.acts.slice(seen).some(({ kind }) => kind === 'dropped');
  for (let ms = 0; ms < SILENCE_MS && !hasTried(); ms += PATIENCE_MS)
    await cluster.runFor(PATIENCE_MS);
  await whileIntervalsGrow(cluster, cutAtMs, ({ node, to }) => node === cutOff || to === cutOff);
  cluster.heal();
  const healedAtMs = cluster.nowMs;
  await cluster.runUntil(() => goal(cluster), {
    withinMs: WITHIN_MS,
    what,
    cause: () => noFurtherTry(cluster, cutOff, healedAtMs),
  });
}

export const silentParticipant: LabTest = labTest<Transactions>({
  id: 'A17',
  title: 'a participant in doubt learns the decision soon after a very long cut',
  reading: ATOMIC_COMMITMENT,
  guide: `First make A4 pass. ${KEEP_TRYING}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: TWO_PHASE, invariants: twoPhaseRules });
    begin(cluster);
    await untilPrepared(cluster, 'p2');
    await outlastsSilence(
      cluster,
      'p2',
      termination.what,
      () => allAnswered(cluster) && owedDecisions(cluster).length === 0,
    );
    await staysInDoubt(subject);
  },
});

export const silentService: LabTest = labTest<Transactions>({
  id: 'E10',
  title: 'a saga ends soon after a very long cut',
  reading: BACKWARD_RECOVERY,
  guide: `First make E3 pass. ${KEEP_TRYING}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, invariants: [sagaOrder] });
    cluster.request('c1', saga());
    await outlastsSilence(cluster, 's2', 'c1 answers r1', allAnswered);
    await stuckCompensation(subject);
    await lateRestart(subject);
  },
});

export const silentRelease: LabTest = labTest<Transactions>({
  id: 'F22',
  title: 'the locks of a committed writer are released soon after a very long cut',
  reading: IN_F.reading,
  guide: `First make F13 pass. ${KEEP_TRYING}`,
  run: async (subject) => {
    const cluster = longCluster(
      subject,
      IN_F,
      'First make F13 pass. A lock never expires, and a read waits for it without a limit: its writer may have committed.',
    );
    await commits(cluster, 'c1', 'append x');
    cluster.request('c2', transact('read x'));
    await outlastsSilence(cluster, 'c1', 'c2 answers r2, which reads the key of r1', allAnswered);
  },
});

/** A scene of D17, F13 and G25. */
export async function silentStores(subject: Subject<Transactions>, part: Part): Promise<void> {
  const cluster = longCluster(subject, part, KEEP_TRYING);
  cluster.request('c1', transact('read x'));
  await outlastsSilence(cluster, 'c1', 'c1 answers r1 (read x)', allAnswered);
}
