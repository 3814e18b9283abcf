// Creates the clusters of this lab's tests, and cuts their networks.

import type { Act, Cluster, ClusterSpec, Operation, OutputAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { stoppedClocksLetServersSync } from './late-sync.ts';

export type RaftCluster = Cluster<Raft>;
export type RaftAct = Act<Raft>;
export type Asked = Operation<Raft>;
export type Election = OutputAct<Raft, 'elected'>;
export type Application = OutputAct<Raft, 'applied'>;

/** Creates a cluster of servers `s1` …, newcomers `n1` … and clients `c1` …. By default, a message takes 5 ms. */
export function raftCluster(
  subject: Subject<Raft>,
  options: { servers?: number; newcomers?: number; clients?: number } & Omit<
    ClusterSpec<Raft>,
    'nodes'
  > = {},
): RaftCluster {
  const { servers = 3, newcomers = 0, clients = 0, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    ...named('s', servers, 'server'),
    ...named('n', newcomers, 'newcomer'),
    ...named('c', clients, 'client'),
  ]);
  const invariants = [...(spec.invariants ?? []), stoppedClocksLetServersSync];
  return subject.cluster({ ...spec, nodes, invariants, network: { delayMs: 5, ...network } });
}

/** The servers of the first configuration. */
export function serversOf(cluster: RaftCluster): readonly NodeId[] {
  return cluster.nodesOf('server');
}

/** Cuts servers off from all others, clients too, both ways, until the network heals. */
export function cutOff(cluster: RaftCluster, ...servers: readonly NodeId[]): void {
  cluster.partition(
    servers,
    cluster.nodes.filter((node) => !servers.includes(node)),
  );
}

/** Cuts every server off from every other. */
export function scatter(cluster: RaftCluster): void {
  cluster.partition(...cluster.nodes.map((node) => [node]));
}

/** All servers of the first configuration except these. */
export function except(cluster: RaftCluster, ...servers: readonly NodeId[]): readonly NodeId[] {
  return serversOf(cluster).filter((server) => !servers.includes(server));
}
