// Part E: only one replica reaches a majority, so no other one can revoke a slot for it.

import { answeredUnderLoad, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, type LogCluster, put, told } from '../log-cluster.ts';
import { connectOnly, runAtMost } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

function threeOfFive(subject: Subject<ReplicatedLog>): LogCluster {
  const cluster = turnCluster(subject, 5);
  for (const replica of ['r1', 'r5']) cluster.crash(replica);
  return cluster;
}

/** These two replicas reach only the third one. */
function keepApart(cluster: LogCluster, one: NodeId, other: NodeId): void {
  cluster.heal();
  cluster.cutOneWay(one, other);
  cluster.cutOneWay(other, one);
}

async function overtakenBallot(cluster: LogCluster, hub: NodeId, rival: NodeId): Promise<void> {
  connectOnly(cluster, hub);
  const asked = cluster.request(hub, put('x', 'a'));
  cluster.request(rival, put('x', 'b'));
  await cluster.runFor(LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
  keepApart(cluster, rival, 'r3');
  await runAtMost(cluster, ANSWER_WITHIN_MS, () => asked.answered);
  cluster.expect(
    asked.answered,
    `${hub} and ${rival} were both alone for more than a time-out. Since then only ${hub} reaches a majority, and it has not answered ${told(asked.request)} after ${ANSWER_WITHIN_MS} ms`,
    asked,
    `A ballot of ${rival} may have overtaken that of ${hub}, and can never end. Each time that the time-out fires, begin a higher ballot in every open slot, and set it again for a new random time.`,
  );
}

export const onlyRevoker: LabTest = labTest<ReplicatedLog>({
  id: 'E54',
  title: 'the only replica that can revoke a slot tries again, also while commands keep coming',
  reading: COORDINATED,
  guide:
    'First make E22 pass. The time-out measures how long the log has stood still. Do not set it anew for a request, or for a slot that is chosen behind an open one.',
  run: async (subject) => {
    await overtakenBallot(threeOfFive(subject), 'r2', 'r4');
    await overtakenBallot(threeOfFive(subject), 'r4', 'r2');
    const cluster = threeOfFive(subject);
    keepApart(cluster, 'r3', 'r4');
    await answeredUnderLoad(cluster, cluster.request('r2', put('x', 'a')), {
      request: (count) => put('y', count),
      everyMs: 2 * HEARTBEAT_MS,
      withinMs: ANSWER_WITHIN_MS,
      situation: 'Only r2 reaches a majority, so it has to revoke slot 1 itself',
    });
  },
});
