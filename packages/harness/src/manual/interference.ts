import type { PendingDescription, SessionChoice } from '@netsplit/simulator';
import type { Cluster } from '../cluster/cluster.ts';

/**
 * An effect of a choice that the cluster's plan of faults does not show. After `lateness`, an event comes later than it was due. After
 * `overtaking`, the requests to a node, or the messages of a link that keeps their order, may come in another order.
 */
export type Interference = 'loss' | 'duplication' | 'lateness' | 'overtaking';

/** The interference of a choice that is about to be made. */
export function interferenceOf(choice: SessionChoice, cluster: Cluster): readonly Interference[] {
  if (!('event' in choice)) return [];
  const [cause, index] = choice.event.name;
  const pending = cluster.pending();
  const at = pending.findIndex((one) => one.cause === cause && one.index === index);
  const chosen = pending[at];
  if (chosen === undefined) return [];
  const isOrdered =
    chosen.kind === 'request' || (chosen.kind === 'message' && cluster.spec.network?.fifo === true);
  if (choice.do === 'delay') return isOrdered ? ['lateness', 'overtaking'] : ['lateness'];
  const passed = pending.slice(0, at);
  const isInItsQueue = ({ kind, node, from }: PendingDescription): boolean =>
    kind === chosen.kind && node === chosen.node && from === chosen.from;
  const found: Interference[] = [];
  if (choice.do === 'drop') found.push('loss');
  if (choice.do === 'duplicate') found.push('duplication');
  // Time moves on to the chosen event, past the earlier ones.
  if (passed.some(({ atMs }) => atMs < chosen.atMs)) found.push('lateness');
  if (choice.do !== 'drop' && isOrdered && passed.some(isInItsQueue)) found.push('overtaking');
  return found;
}
