// The outcomes of the probes in a group whose periods all last PERIOD_MS.

import type { NodeId } from '@netsplit/simulator';
import { PERIOD_MS } from '../../given.ts';
import type { Group } from '../group.ts';

export interface Outcome {
  /** How often the member pinged the target itself. */
  pings: number;
  /** Whether an ack came before the period was over. */
  isAnswered: boolean;
}

interface Probe extends Outcome {
  readonly to: NodeId;
  readonly untilMs: number;
  /** The numbers of its pings and ping-reqs. */
  readonly numbers: Set<number>;
}

/** The outcome of each probe whose period is over. */
export function outcomes(cluster: Group): readonly Outcome[] {
  const all: Probe[] = [];
  const latest = new Map<NodeId, readonly Probe[]>();
  let lastDelivery = -1;
  for (const act of cluster.acts) {
    if (act.kind !== 'sent' && act.kind !== 'delivered') continue;
    const { node, message, atMs, event } = act;
    const open = (latest.get(node) ?? []).filter(({ untilMs }) => atMs < untilMs);
    if (act.kind === 'delivered') {
      lastDelivery = event;
      if (message.kind !== 'ack') continue;
      for (const probe of open) probe.isAnswered ||= probe.numbers.has(message.number);
    } else if (message.kind === 'ping-req') {
      open.find(({ to }) => to === message.target)?.numbers.add(message.number);
    } else if (message.kind === 'ping' && event !== lastDelivery) {
      // A ping that a message caused is for another member, and no probe.
      const repeated = open.find(({ to }) => to === act.to);
      if (repeated !== undefined) {
        repeated.pings += 1;
        repeated.numbers.add(message.number);
      } else if (atMs % PERIOD_MS === 0) {
        const numbers = new Set([message.number]);
        const probe = {
          to: act.to,
          untilMs: atMs + PERIOD_MS,
          numbers,
          pings: 1,
          isAnswered: false,
        };
        all.push(probe);
        latest.set(node, [...open, probe]);
      }
    }
  }
  return all.filter(({ untilMs }) => untilMs <= cluster.nowMs);
}
