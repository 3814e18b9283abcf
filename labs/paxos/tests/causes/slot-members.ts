// Parts B and D: the replicas whose votes count for a slot.

import type { OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { FIRST_MEMBERS, replicasOf } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';

/** The first output `applied` of the last change of the members before a slot. */
export function changeBefore(
  cluster: LogCluster,
  slot: number,
): OutputAct<ReplicatedLog, 'applied'> | undefined {
  return cluster
    .outputs('applied')
    .filter(({ data }) => data.command.kind === 'members' && data.slot < slot)
    .toSorted((one, other) => other.data.slot - one.data.slot)[0];
}

export function membersOf(cluster: LogCluster, slot: number): readonly NodeId[] {
  const replicas = replicasOf(cluster.nodes);
  if (cluster.nodesOf('replica-with-members').length === 0) return replicas;
  const change = changeBefore(cluster, slot)?.data.command;
  return change?.kind === 'members' ? change.replicas : replicas.slice(0, FIRST_MEMBERS);
}
