// Two servers of part B or of part C behind one interface, so that one test serves both parts.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { MASTER, PING_EVERY_MS, VIEW_SERVICE } from '../given.ts';
import { chainRules } from './chain-rules.ts';
import { chainOf, leaveTimeToJoin, reachChain } from './chain.ts';
import { leaveTimeToCopy } from './copy.ts';
import { invariants } from './part-b.ts';
import { reachView, service, type Service } from './service.ts';

export interface Pair {
  /** The node that decides which servers serve. */
  readonly decider: NodeId;
  /** The word for one of its decisions. */
  readonly decision: 'view' | 'chain';
  /** The word for the server that orders the writes. */
  readonly leader: 'primary' | 'head';
  readonly reading: { readonly work: string; readonly section: string };
  /** Makes a cluster in which s1 serves alone. The decider does not hear s2 until the network heals. */
  begin(subject: Subject<PrimaryBackup>, clients: number, maxEvents?: number): Promise<Service>;
  /** Runs the cluster until `first` orders the writes and `second` follows it. */
  reach(cluster: Service, first: NodeId, second: NodeId | null, why: string): Promise<void>;
}

const work = 'vanrenesse-schneider-2004';

export const pairOfB: Pair = {
  decider: VIEW_SERVICE,
  decision: 'view',
  leader: 'primary',
  reading: { work, section: 'Primary/Backup Protocols' },
  begin: async (subject, clients, maxEvents) => {
    const cluster = service(subject, { clients, invariants, maxEvents });
    cluster.cutOneWay('s2', VIEW_SERVICE);
    await reachView(cluster, 's1', null, 'it is the only server that pings');
    return cluster;
  },
  reach: reachView,
};

export const pairOfC: Pair = {
  decider: MASTER,
  decision: 'chain',
  leader: 'head',
  reading: { work, section: '3.2, Coping with Server Failures' },
  begin: (subject, clients, maxEvents) =>
    chainOf(subject, { servers: 1, idle: 1, clients, invariants: chainRules, maxEvents }),
  reach: (cluster, first, second, why) =>
    reachChain(cluster, second === null ? [first] : [first, second], why),
};

/** Runs the cluster until `second` follows `first`, and leaves time to copy the state and to report that. */
export async function join(
  pair: Pair,
  cluster: Service,
  first: NodeId,
  second: NodeId,
): Promise<void> {
  await pair.reach(cluster, first, second, `${pair.decider} hears ${second} now`);
  await cluster.runFor(6 * PING_EVERY_MS);
  await leaveTimeToCopy(cluster);
  await leaveTimeToJoin(cluster);
}

/** Makes a cluster in which s1 orders the writes and s2 follows it. */
export async function both(
  pair: Pair,
  subject: Subject<PrimaryBackup>,
  clients: number,
  maxEvents?: number,
): Promise<Service> {
  const cluster = await pair.begin(subject, clients, maxEvents);
  cluster.heal();
  await join(pair, cluster, 's1', 's2');
  return cluster;
}
