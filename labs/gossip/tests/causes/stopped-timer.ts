// Finds a node that has stopped its periodic work, because it has no timer.

import type { Cluster, Explainer, Finding, Protocol } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';

export function nodesWithTimers(cluster: Pick<Cluster, 'pending'>): ReadonlySet<NodeId> {
  return new Set(cluster.pending().flatMap(({ kind, node }) => (kind === 'timer' ? [node] : [])));
}

/** For parts B and D, in which each node acts for ever. */
export const stoppedTimer: Explainer = (cluster, { kind }) =>
  kind === 'invariant' ? undefined : lastTimer(cluster);

/** For part C, in which a design may leave the periodic work to some of the nodes. */
export function noTimerAtAll<P extends Protocol>(cluster: Cluster<P>): Finding<P> | undefined {
  return nodesWithTimers(cluster).size === 0 ? lastTimer(cluster) : undefined;
}

/** A node whose timer never fired has not come to that step yet. */
function lastTimer<P extends Protocol>(cluster: Cluster<P>): Finding<P> | undefined {
  const ticking = nodesWithTimers(cluster);
  const node = cluster.acts.find(
    (act) => act.kind === 'timer' && !ticking.has(act.node) && cluster.isUp(act.node),
  )?.node;
  const at = cluster.acts.findLast(
    (act) => act.node === node && (act.kind === 'timer' || act.kind === 'started'),
  );
  if (at === undefined) return undefined;
  return at.kind === 'timer'
    ? {
        sentence: `${at.node} has no timer: its last one fired at #${at.event}`,
        at,
        advice:
          'A timer fires once. Set the timer of your periodic work again each time it fires, also if there is nothing to send, and before any early return.',
      }
    : {
        sentence: `${at.node} has no timer: it restarted at #${at.event}, and none has fired since`,
        at,
        advice: 'A crash ends all timers. Set yours in every onStart, not only in the first.',
      };
}
