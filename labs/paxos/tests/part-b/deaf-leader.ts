// Part B: a replaced leader hears nobody, and its heartbeats still arrive.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  cutOff,
  except,
  getDone,
  lastHeardBy,
  logCluster,
  put,
  restart,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';

/** A leader that hears nobody may give up. Its new ballots then depose the leaders of the others again and again. */
const WITHIN_MS = 30_000;

export const deafLeader: LabTest = labTest<ReplicatedLog>({
  id: 'B73',
  title: 'the heartbeats of a replaced leader do not keep the others from leading',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'First make B7 pass. A message with a ballot below your promise is no sign of a leader. Compare the ballot first, and only then begin your wait for a leader anew.',
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await getDone(cluster, 'c1', put('x', 'a'));
    const old = lastHeardBy(cluster, 'c1');
    const others = except(cluster, old);
    cutOff(cluster, old);
    await getDone(cluster, 'c1', put('x', 'b'));
    cluster.heal();
    for (const node of [...others, 'c1']) cluster.cutOneWay(node, old);
    await restart(cluster, ...others);
    const asked = cluster.request('c1', put('x', 'c'));
    await runAtMost(cluster, WITHIN_MS, () => asked.answered);
    cluster.expect(
      asked.answered,
      `${others.join(' and ')} have replaced the leader ${old}, and have restarted. They hear ${old}, which hears nobody. They are a majority, but ${WITHIN_MS} ms later c1 has not answered ${told(asked.request)}`,
      asked,
    );
  },
});
