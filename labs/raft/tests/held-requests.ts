// Steps that let several servers stand for election in one term, and bring their requests to one voter at chosen times.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MIN_MS, type Message } from '../given.ts';
import { except, type RaftCluster } from './raft-cluster.ts';
import { stopClock, untilItStands } from './stopped-clocks.ts';

/** Enough for one server to stand for election, also after two pre-votes that fail. */
export const STANDING_MS = 1500;

/**
 * Lets a server with a stopped clock stand for election, and stops its clock again.
 *
 * @param stopped the servers that may have to grant it a pre-vote
 */
export async function stand(
  cluster: RaftCluster,
  candidate: NodeId,
  stopped: readonly NodeId[],
): Promise<void> {
  cluster.resume(candidate);
  await untilItStands(cluster, candidate, stopped);
  stopClock(cluster, candidate);
}

/** The messages of a candidate reach only the voter, and not before `untilMs`. */
export function holdRequest(
  cluster: RaftCluster,
  candidate: NodeId,
  voter: NodeId,
  untilMs: number,
): void {
  for (const to of except(cluster, candidate, voter)) cluster.cutOneWay(candidate, to);
  const forMs = msUntil(cluster, untilMs);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs, links: [[candidate, voter]] });
}

export function msUntil(cluster: RaftCluster, atMs: number): number {
  return Math.max(1, atMs - cluster.nowMs);
}

/** A server may refuse all votes for a while after it starts or hears a leader. Runs its stopped clock for so long. */
export async function outwaitRefusals(cluster: RaftCluster, voter: NodeId): Promise<void> {
  cluster.resume(voter);
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 10);
  stopClock(cluster, voter);
}

/** Lets time pass until a message of `from` and of this kind reaches `to`, or `withinMs` is over. It never fails. */
export async function waitForMessage(
  cluster: RaftCluster,
  {
    from,
    to,
    kind,
  }: { readonly from: NodeId; readonly to: NodeId; readonly kind: Message['kind'] },
  withinMs: number,
): Promise<void> {
  const untilMs = cluster.nowMs + withinMs;
  while (cluster.nowMs < untilMs) {
    const seen = cluster.acts.length;
    await cluster.runFor(4);
    for (const act of cluster.acts.slice(seen)) {
      if (act.kind !== 'delivered' || act.node !== to) continue;
      if (act.from === from && act.message.kind === kind) return;
    }
  }
}

export function endFaults(cluster: RaftCluster): void {
  cluster.heal();
  for (const node of cluster.nodes) cluster.resume(node);
}
