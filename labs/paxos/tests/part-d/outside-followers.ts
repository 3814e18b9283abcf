// Part D: a replica that is no member follows the leader like any other.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import { doneWith, getDone, lastHeardBy, type LogCluster, put, told } from '../log-cluster.ts';
import { logLaws as invariants } from '../log-laws.ts';
import { FIVE, nodesWith, OLD } from './nodes.ts';

const NEW: readonly NodeId[] = ['r3', 'r4', 'r5'];
const SETTLED_MS = 1000;
const IDLE_MS = LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS;

/** The time limit of a command in part B. A command that keeps it has not searched for a leader, whoever answers. */
const COMMAND_MS = 28;

async function expectSteadyLeader(cluster: LogCluster, members: readonly NodeId[]): Promise<void> {
  const outside = FIVE.filter((replica) => !members.includes(replica));
  const next = (): ReturnType<typeof put> => put('x', cluster.operations.length);
  await cluster.runFor(SETTLED_MS);
  // The client finds the leader.
  for (let count = 0; count < 2; count++) await getDone(cluster, 'c1', next());
  for (let count = 0; count < 3; count++) {
    const before = lastHeardBy(cluster, 'c1');
    await cluster.runFor(IDLE_MS);
    const asked = cluster.request('c1', next());
    await doneWith(cluster, asked);
    const tookMs = cluster.nowMs - asked.invokedAtMs;
    const after = lastHeardBy(cluster, 'c1');
    // Part D sets no time limit: a leader may treat each command like a change of the members.
    cluster.expect(
      after === before || tookMs < COMMAND_MS,
      `nothing has failed, and ${outside.join(' and ')} are no members. After ${IDLE_MS} ms without a command, ${told(asked.request)} took ${Math.round(tookMs)} ms. Its answer came from ${after}, and the one before from ${before}`,
      asked,
    );
  }
}

export const outsideFollowers: LabTest = labTest<ReplicatedLog>({
  id: 'D28',
  title: 'replicas that are no members do not replace the leader while nothing fails',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'First make B31 and D2 pass. Send heartbeats to all replicas, members or not. A replica that hears no leader prepares a higher ballot, and the members promise it.',
  run: async (subject) => {
    const nodes = nodesWith({ clients: 1 });
    const cluster = subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
    await expectSteadyLeader(cluster, OLD);
    await doneWith(cluster, cluster.request('c1', { kind: 'members', replicas: NEW }));
    await expectSteadyLeader(cluster, NEW);
  },
});
