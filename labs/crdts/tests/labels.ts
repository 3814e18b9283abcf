import type { NodeId } from '@netsplit/simulator';
import { ask, type Replicas, type Request } from './replicas.ts';

/** Makes a request of part F, and returns the label of its answer. */
export async function labelOf(cluster: Replicas, node: NodeId, request: Request): Promise<unknown> {
  const operation = await ask(cluster, node, request);
  const { response } = operation;
  const answer = response?.kind === 'listed' && response.label !== undefined ? response : undefined;
  return cluster.need(answer, `the answer of ${node} has no label`, operation).label;
}
