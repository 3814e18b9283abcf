// Describes the messages between two nodes at the end of a wait, without looking inside them.

import type { DeliveredAct, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import type { Service } from '../service-types.ts';

/** A node that still waits sends again within this time: it may back off to half of it. */
const RECENT_MS = 1000;

/** The messages of a run up to a moment. */
export class Traffic {
  readonly #cluster: Service;
  readonly #endMs: number;
  /** The verb for sentences about these messages: they may have ended before the run did. */
  readonly has: 'has' | 'had';

  constructor(cluster: Service, endMs = cluster.nowMs) {
    this.#cluster = cluster;
    this.#endMs = endMs;
    this.has = endMs < cluster.nowMs ? 'had' : 'has';
  }

  /** Whether an act was shortly before the end. */
  isRecent(act: { readonly atMs: number } | undefined): boolean {
    return act !== undefined && act.atMs >= this.#endMs - RECENT_MS;
  }

  /** The last message of one node to another, whether it arrived or not. */
  lastSent(from: NodeId, to: NodeId): SentAct<PrimaryBackup> | undefined {
    return this.#cluster
      .sent((act) => act.node === from && act.to === to && act.atMs <= this.#endMs)
      .at(-1);
  }

  /** The messages of one node that reached another after an event. */
  arrivals(from: NodeId, to: NodeId, after = 0): readonly DeliveredAct<PrimaryBackup>[] {
    return this.#cluster.delivered(
      (act) => act.from === from && act.node === to && act.event > after && act.atMs <= this.#endMs,
    );
  }

  /** `s1 has sent nothing to s2 since #12, and that message was lost`. */
  toldSilence(from: NodeId, to: NodeId): string {
    const last = this.lastSent(from, to);
    if (last === undefined) return `${from} ${this.has} sent nothing to ${to}`;
    const isLost =
      last.lost ||
      this.#cluster.acts.some(
        (act) => act.kind === 'dropped' && act.sentBy === last.event && act.node === to,
      );
    return `${from} ${this.has} sent nothing to ${to} since #${last.event}${isLost ? ', and that message was lost' : ''}`;
  }
}
