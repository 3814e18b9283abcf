// Part B: two sites whose messages follow a timetable. Each has only one partner, and both retain each certificate.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import type { ReplicaMessage } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { replicas, type Replicas } from '../replicas.ts';

/** The messages of one kind that are sent in a span of time, by one site or by both. */
interface Messages {
  readonly message: ReplicaMessage['kind'];
  readonly from?: NodeId;
  readonly forMs: number;
}

export function pair(subject: Subject<AntiEntropy>): Replicas {
  return replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
}

/** Delays these messages, from now on. */
export function delay(cluster: Replicas, messages: Messages, byMs: number): void {
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...messages, verdict: 'delay', byMs });
}

/** Drops these messages, from now on. */
export function drop(cluster: Replicas, messages: Messages): void {
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...messages, verdict: 'drop' });
}
