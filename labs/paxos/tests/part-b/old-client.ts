// Part B: the scene of B63, with far more clients and time.

import { labTest, type LabTest, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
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
} from '../log-cluster.ts';
import { ALONE_MS, lawsWith, runAtMost } from '../steering.ts';

/** More than the usual limits of a table: 64 and 100. */
const OTHERS = 104;
const guide = `First make B63 pass. Here c1 is away for six minutes, and ${OTHERS} other clients come. Keep the last number and result of every client, without a limit on their age or their count.`;

export const oldClient: LabTest = labTest<ReplicatedLog>({
  id: 'B76',
  title: `replicas remember a client after six minutes and ${OTHERS} other clients`,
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
  },
});
