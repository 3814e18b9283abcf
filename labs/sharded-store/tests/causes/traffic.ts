// Describes the messages between groups at the end of a wait. Of a message, it knows only whether it is an entry for the log.

import { type Cluster, nameOf, type SentAct, type StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS, serversOf } from '../../given.ts';

type Store = Cluster<ShardedStore>;
type Sent = SentAct<ShardedStore>;

/** A node that still waits sends again within this time, unless it backs off a long way. */
const RECENT_MS = 1500;

/** A group, or a node by itself. */
export interface Party {
  readonly name: string;
  readonly nodes: readonly NodeId[];
}

export function group(cluster: Store, name: string): Party {
  return { name, nodes: serversOf(name, cluster.nodes) };
}

export function alone(node: NodeId): Party {
  return { name: node, nodes: [node] };
}

export function isRecent(cluster: Store, act: { readonly atMs: number } | undefined): boolean {
  return act !== undefined && act.atMs >= cluster.nowMs - RECENT_MS;
}

/** The messages of one party to another, lost ones too. */
export function messages(cluster: Store, from: Party, to: Party): readonly Sent[] {
  return cluster.sent((act) => from.nodes.includes(act.node) && to.nodes.includes(act.to));
}

/** The messages of one party that have reached another. */
export function arrivals(cluster: Store, from: Party, to: Party): ReturnType<Store['delivered']> {
  return cluster.delivered((act) => from.nodes.includes(act.from) && to.nodes.includes(act.node));
}

/** The entries that a party has sent to its log, lost ones too. */
export function entries(cluster: Store, { nodes }: Party): readonly Sent[] {
  return cluster.sent(
    ({ node, message }) => nodes.includes(node) && nameOf(message) === 'append-to-log',
  );
}

export function isLost(cluster: Store, { lost, event, to }: Sent): boolean {
  return (
    lost ||
    cluster.acts.some((act) => act.kind === 'dropped' && act.sentBy === event && act.node === to)
  );
}

/** ` since #12, and that message was lost`; empty without a last message. */
export function toldSince(cluster: Store, last: Sent | undefined): string {
  if (last === undefined) return '';
  return ` since #${last.event}${isLost(cluster, last) ? ', and that message was lost' : ''}`;
}

/** Finds a party that keeps to one server of a group, although it does not reach that server, or that server is cut off from the log. */
export function keepsToOne(
  cluster: Store,
  from: Party,
  to: Party,
): StallCause<ShardedStore> | undefined {
  const recent = messages(cluster, from, to).filter(
    (act) => isRecent(cluster, act) && isReachable(cluster, act.node),
  );
  const last = recent.at(-1);
  if (last === undefined || recent.length < OFTEN || recent.some((act) => act.to !== last.to))
    return undefined;
  const other = to.nodes.find((node) => node !== last.to && cluster.isUp(node));
  const hasArrived = arrivals(cluster, alone(last.node), to).some((act) => isRecent(cluster, act));
  if (other === undefined) return undefined;
  if (hasArrived && (!isCutFromLog(cluster, last.to) || isCutFromLog(cluster, other)))
    return undefined;
  const trouble = hasArrived ? 'is cut off from the log' : 'it does not reach';
  const whom = to.name === MASTERS ? 'the masters' : `the servers of ${to.name}`;
  return {
    sentence: `${last.node} sends to ${last.to}, which ${trouble}, and not to ${other}`,
    at: last,
    advice: `One server is enough for the work of a group, and any one may be away. Ask ${whom} in turn, or all of them. If other messages advance the same counter, each turn may come to the same server.`,
  };
}

/** Whether no message of a server has reached the log of late, or none of several that the log has sent to it. */
function isCutFromLog(cluster: Store, node: NodeId): boolean {
  const [server, log] = [alone(node), alone(LOG)];
  if (!isRecent(cluster, arrivals(cluster, server, log).at(-1))) return true;
  return (
    isRecent(cluster, messages(cluster, log, server).at(-OFTEN)) &&
    !isRecent(cluster, arrivals(cluster, log, server).at(-1))
  );
}

/** With fewer messages, a node that asks in turn may not have come to the other server yet. */
const OFTEN = 4;

/** Whether a node has got a message of late, or reached the log. What a node sends while it is cut off from all others shows nothing. */
function isReachable(cluster: Store, node: NodeId): boolean {
  const last = cluster.acts.findLast(
    (act) =>
      act.kind === 'delivered' && (act.node === node || (act.from === node && act.node === LOG)),
  );
  return isRecent(cluster, last);
}
