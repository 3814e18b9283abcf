// Makes clusters of part C, brings them into a chain, and describes chains in sentences.

import type { ClusterSpec, OutputAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { MASTER, PING_EVERY_MS } from '../given.ts';
import { lineUpOf, toldLineUp } from './causes/line-up.ts';
import { NEXT_VIEW_WITHIN_MS, type Service } from './service.ts';
import { whyNoChange } from './causes/stall.ts';

export type ChainAct = OutputAct<PrimaryBackup, 'chain'>;

/** The longest time from a failure until the next chain serves. A change of view takes as long. */
export const NEXT_CHAIN_WITHIN_MS: number = NEXT_VIEW_WITHIN_MS;

/**
 * Makes a cluster with the chain `s1` to `s<servers>`, clients `c1` …, and the master. The master does not hear the `idle` servers
 * until the network heals. A message takes 5 ms unless `network` says otherwise.
 */
export async function chainOf(
  subject: Subject<PrimaryBackup>,
  options: { servers: number; clients: number; idle?: number } & Omit<
    ClusterSpec<PrimaryBackup>,
    'nodes'
  >,
): Promise<Service> {
  const { servers, clients, idle = 0, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    [MASTER, 'master'],
    ...named('s', servers + idle, 'server-in-chain'),
    ...named('c', clients, 'client-of-chain'),
  ]);
  const cluster = subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
  const all = cluster.nodesOf('server-in-chain');
  for (let length = 1; length <= servers; length++) {
    cluster.heal();
    for (const server of all.slice(length)) cluster.cutOneWay(server, MASTER);
    const members = all.slice(0, length);
    await reachChain(cluster, members, `these are the servers that ${MASTER} hears`);
    await cluster.runFor(4 * PING_EVERY_MS);
  }
  if (idle === 0) cluster.heal();
  return cluster;
}

/** The chain that the master began last. */
export function latestChain(cluster: Service): ChainAct | undefined {
  return cluster.outputs('chain').at(-1);
}

/** A chain in a sentence: `chain 3 (s1 → s2)`. */
export function toldChain(chain: ChainAct | undefined): string {
  return chain === undefined ? 'no chain' : toldLineUp(lineUpOf(chain));
}

/** Runs the cluster until the latest chain has these servers, from head to tail. */
export async function reachChain(
  cluster: Service,
  servers: readonly NodeId[],
  why: string,
): Promise<void> {
  await cluster.runUntil(() => latestChain(cluster)?.data.servers.join() === servers.join(), {
    withinMs: NEXT_CHAIN_WITHIN_MS,
    what: `${MASTER} begins the chain ${servers.join(' → ')}: ${why}`,
    cause: () => whyNoChange(cluster),
  });
}

/**
 * Leaves the new tail of the latest chain, if there is a chain, time to copy the state and to report that. It may ask for the state
 * only every half second. A missing copy is no failure here.
 */
export async function leaveTimeToJoin(cluster: Service): Promise<void> {
  const chain = latestChain(cluster);
  if (chain === undefined) return;
  const isReported = (): boolean =>
    cluster
      .outputs('joined')
      .some(({ event, atMs }) => event > chain.event && atMs <= cluster.nowMs - 2 * PING_EVERY_MS);
  const untilMs = chain.atMs + NEXT_CHAIN_WITHIN_MS;
  while (!isReported() && cluster.nowMs < untilMs) await cluster.runFor(PING_EVERY_MS);
}
