// Part B: a client reaches a majority, and also two replicas that take turns as candidates.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { except, getDone, lastHeardBy, logCluster, put, restart } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';

export const redirectCircle: LabTest = labTest<ReplicatedLog>({
  id: 'B38',
  title: 'two candidates in a minority do not send a client to each other for ever',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'Each of the two has made a promise to the other. Let a replica forget its leader when it begins a ballot, or let the client try the next replica in spite of redirects.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const leader = lastHeardBy(cluster, 'c1');
    const [rival = '', ...majority] = except(cluster, leader);
    cluster.partition([leader, rival], majority);
    // Each is down for a while, so that the other one begins a ballot.
    for (const replica of [leader, rival]) {
      cluster.crash(replica);
      await cluster.runFor(2 * LEADER_TIMEOUT_MAX_MS);
      await restart(cluster, replica);
      await cluster.runFor(LEADER_TIMEOUT_MAX_MS);
    }
    await getDone(cluster, 'c1', put('x', 'b'));
  },
});
