// Finds the crashes that matter for the explanation of a failure.

import type { Act, Cluster, Protocol } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';

/** The last crash of a node between two events. */
export function crashBetween<P extends Protocol>(
  cluster: Cluster<P>,
  node: NodeId,
  after: number,
  before: number,
): Act<P> | undefined {
  return cluster.acts.findLast(
    (act) => act.kind === 'crashed' && act.node === node && after < act.event && act.event < before,
  );
}

/** Whether a node may have crashed inside a handler. Then a message or an output may be missing for that reason. */
export function mayLackEffects<P extends Protocol>(cluster: Cluster<P>): boolean {
  return cluster.faults.some(
    (fault) => fault.kind === 'crash' && (fault.afterEffects ?? fault.afterWrite) !== undefined,
  );
}
