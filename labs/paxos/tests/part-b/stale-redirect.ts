// Part B: a client reaches a majority, and also a replica that has missed the change of the leader.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { except, getDone, lastHeardBy, logCluster, put } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';

export const minorityRedirect: LabTest = labTest<ReplicatedLog>({
  id: 'B37',
  title: 'a leader and a follower in a minority do not keep a client from the majority',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: () =>
    'The follower sends the client back to its leader, which cannot answer. Keep the place in the round of replicas apart from the presumed leader, so that a redirect does not move it.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const leader = lastHeardBy(cluster, 'c1');
    const replicas = except(cluster);
    const minority = [leader, replicas[replicas.indexOf(leader) + 1] ?? 'r1'];
    for (const one of minority) {
      for (const other of replicas.filter((replica) => !minority.includes(replica))) {
        cluster.cutOneWay(one, other);
        cluster.cutOneWay(other, one);
      }
    }
    await getDone(cluster, 'c1', put('x', 'b'));
  },
});

export const staleRedirect: LabTest = labTest<ReplicatedLog>({
  id: 'B35',
  title: 'a replica that is cut off does not send a client to a crashed leader for ever',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'A client has to get to each replica in turn. If your replicas name the leader to clients, let them forget a leader that has been silent for a time-out.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const leader = lastHeardBy(cluster, 'c1');
    const replicas = except(cluster);
    const next = replicas[replicas.indexOf(leader) + 1] ?? 'r1';
    cluster.crash(leader);
    for (const other of except(cluster, next)) {
      cluster.cutOneWay(next, other);
      cluster.cutOneWay(other, next);
    }
    await getDone(cluster, 'c1', put('x', 'b'));
  },
});
