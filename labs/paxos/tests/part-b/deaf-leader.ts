// Part B: a replaced leader hears nobody, and its heartbeats still arrive.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  ANSWER_WITHIN_MS,
  cutOff,
  doneWith,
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
    const since = cluster.acts.length;
    await runAtMost(cluster, ANSWER_WITHIN_MS, () => asked.answered);
    // A leader that hears nobody may give up. Its new ballots may then hold the others up for ever (§2.4).
    // They save a promise for such a ballot, and nothing for an old heartbeat.
    const haveSaved = cluster.acts
      .slice(since)
      .some((act) => act.kind === 'wrote' && others.includes(act.node));
    if (!asked.answered && haveSaved) {
      cutOff(cluster, old);
      await doneWith(cluster, asked);
    }
    cluster.expect(
      asked.answered,
      `${others.join(' and ')} have replaced the leader ${old}, and have restarted. They hear ${old}, which hears nobody. They are a majority, but ${ANSWER_WITHIN_MS} ms later c1 has not answered ${told(asked.request)}`,
      asked,
    );
  },
});
