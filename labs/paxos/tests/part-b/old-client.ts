// Part B: the scene of B63, with far more clients and time, or with an empty result.

import {
  explainedStops,
  explainedTest,
  labTest,
  type LabTest,
  LONG_PAUSE,
  pauseAll,
  type Subject,
} from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { nothingSaved } from '../causes/missing-steps.ts';
import { replacedLeaderGoesOn } from '../causes/replaced-leader.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  cutOff,
  doneWith,
  expectResult,
  get,
  getDone,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, lawsWith, runAtMost } from '../steering.ts';

/** More than the usual limits of a table: 64 and 100. */
const OTHERS = 104;
const guide = `First make B63 pass. Here c1 is away for six minutes, and ${OTHERS} other clients come. Keep the last number and result of every client, without a limit on their age or their count.`;

const longAbsence = labTest<ReplicatedLog>({
  id: 'B76',
  title: `replicas remember a client after six minutes and ${OTHERS} other clients, and after a restart`,
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide,
  run: async (subject) => {
    const cluster = logCluster(subject, {
      clients: OTHERS + 1,
      invariants: lawsWith(guide),
      maxEvents: LONG_PAUSE.maxEvents,
    });
    const command = append('x', 'a');
    const asked = cluster.request('c1', command);
    await runAtMost(cluster, ANSWER_WITHIN_MS, () => appliersOf(cluster, command).size > 0);
    cutOff(cluster, 'c1');
    for (const client of cluster.nodesOf('client').slice(1))
      await getDone(cluster, client, put('y', client));
    const gone = cluster.nodesOf('client').slice(2);
    await pauseAll(cluster, { gone });
    await cluster.runFor(ALONE_MS);
    await getDone(cluster, 'c2', put('y', 'later'));
    cluster.heal();
    await doneWith(cluster, asked);
    await expectResult(cluster, 'c2', get('x'), 'a');
    await retryAnEmptyResult(subject);
    await similarNames(subject);
  },
});

export const oldClient: readonly LabTest[] = explainedStops(
  [explainedTest(longAbsence, nothingSaved)],
  replacedLeaderGoesOn,
);

/** The replicas have deleted the slot by then, so only their saved state knows the client. */
const COLLECTED_MS = 2500;

async function retryAnEmptyResult(subject: Subject<ReplicatedLog>): Promise<void> {
  const advice =
    'Save the last number and result of every client with the store, however many clients there are, and also if the result is the empty text.';
  const cluster = logCluster(subject, { clients: OTHERS + 1, invariants: lawsWith(advice) });
  const command = put('x', '');
  const asked = cluster.request('c1', command);
  await runAtMost(cluster, ANSWER_WITHIN_MS, () => appliersOf(cluster, command).size > 0);
  cutOff(cluster, 'c1');
  for (const client of cluster.nodesOf('client').slice(2))
    await getDone(cluster, client, put('y', client));
  await getDone(cluster, 'c2', put('x', 'later'));
  await cluster.runFor(COLLECTED_MS);
  await restart(cluster, ...cluster.nodesOf('replica'));
  cluster.heal();
  await doneWith(cluster, asked);
  const again = cluster.outputs('applied').at(-1);
  const value = await getDone(cluster, 'c2', get('x'));
  cluster.expect(
    value === 'later',
    `c1 wrote the empty text to x, and its answer was lost. Other clients came, c2 wrote 'later', and all replicas restarted. Then c1 asked again, and now x holds '${value}'`,
    again,
    advice,
  );
}

/** Without a separator, c1 with the number 10 or 11 reads like c11 with its first number, 0 or 1. */
async function similarNames(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { clients: 11, invariants: logLaws });
  for (let count = 0; count < 11; count++) await getDone(cluster, 'c1', put('x', count));
  const command = put('x', 'of c11');
  const asked = cluster.request('c11', command);
  await runAtMost(cluster, ANSWER_WITHIN_MS, () => asked.answered);
  cluster.expect(
    asked.answered && appliersOf(cluster, command).size > 0,
    `c1 has got eleven commands done. The first command of c11 was ${asked.answered ? 'answered, and no replica has applied it' : `not answered within ${ANSWER_WITHIN_MS} ms`}`,
    asked,
    'Keep the name of a client and its number apart. Joined into one text, c1 with 11 and c11 with 1 are the same, and a new command is taken for a copy.',
  );
}
