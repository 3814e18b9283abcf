// Clusters that have grown or shrunk, each with its smallest majority and its largest group that is none.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { majority } from '../given.ts';
import { contractInvariants as invariants } from './append-rules.ts';
import { agreeOn } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { except, raftCluster, type RaftCluster } from './raft-cluster.ts';
import { changeMembers } from './reconfiguration.ts';

type Sizes = readonly [first: number, last: number];

export const RESIZINGS: readonly Sizes[] = [
  [1, 3],
  [3, 5],
  [5, 3],
];

interface Resized {
  readonly cluster: RaftCluster;
  readonly leader: NodeId;
  /** The leader and just enough members, newcomers first. */
  readonly enough: readonly NodeId[];
  /** The leader, one member too few, and all removed servers. */
  readonly tooFew: readonly NodeId[];
  /** A sentence about the change. */
  readonly story: string;
}

/** Changes the members, and lets all of them apply x ← 2. */
export async function resized(subject: Subject<Raft>, [first, last]: Sizes): Promise<Resized> {
  const newcomers = Math.max(0, last - first);
  const cluster = raftCluster(subject, { servers: first, newcomers, invariants });
  const removed = except(cluster, await agreeOn(cluster, put('x', 1))).slice(last - 1);
  const added = cluster.nodesOf('newcomer');
  for (const server of removed) await changeMembers(cluster, { kind: 'remove-server', server });
  for (const server of added) await changeMembers(cluster, { kind: 'add-server', server });
  const members = [...except(cluster, ...removed), ...added];
  const leader = await agreeOn(cluster, put('x', 2), { by: members });
  const followers = members.filter((member) => member !== leader);
  const needed = majority(last) - 1;
  return {
    cluster,
    leader,
    enough: [leader, ...followers.slice(-needed)],
    tooFew: [leader, ...followers.slice(0, needed - 1), ...removed],
    story: `The members are ${members.join(', ')}, and at first were ${except(cluster).join(', ')}`,
  };
}

/** The other servers of a group, as the object of "reaches". */
export function reachOf([, ...others]: readonly NodeId[]): string {
  return others.length === 0 ? 'nobody' : `only ${others.join(' and ')}`;
}
