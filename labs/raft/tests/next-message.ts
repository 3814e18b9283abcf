// Steps that wait for one message of a server, or lose its messages.

import type { SentAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import type { Message } from '../given.ts';
import { LEADER_WITHIN_MS } from './cluster-scenes.ts';
import { runUntilSeen } from './entries.ts';
import type { RaftAct, RaftCluster } from './raft-cluster.ts';

type Sent<Kind> = SentAct<Raft> & { readonly message: Extract<Message, { kind: Kind }> };

/** Lets time pass until a server sends a message of this kind, and returns that act. */
export async function nextSent<Kind extends Message['kind']>(
  cluster: RaftCluster,
  server: NodeId,
  kind: Kind,
  what: string,
  cause?: () => StallCause<Raft> | undefined,
): Promise<Sent<Kind>> {
  const isWanted = (act: RaftAct): act is Sent<Kind> =>
    act.kind === 'sent' && act.node === server && act.message.kind === kind;
  await runUntilSeen(cluster, isWanted, { withinMs: LEADER_WITHIN_MS, what, cause });
  return cluster.need(cluster.acts.findLast(isWanted), what);
}

/** Loses the matching messages that are sent until the network heals. Those under way still arrive. */
export function lose(
  cluster: RaftCluster,
  path: { from?: NodeId; to?: NodeId; message?: Message['kind'] },
): void {
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...path, verdict: 'drop' });
}

/** Holds the messages of one link back until the network heals. */
export function holdLink(cluster: RaftCluster, from: NodeId, to: NodeId): void {
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[from, to]] });
}
