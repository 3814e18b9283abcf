// The plots measure on the clusters of the tests.

import type { Answer } from '../../given.ts';
import type { Asked } from '../run.ts';

export { nodesOf, SPANNER, transact } from '../../scenarios/clusters.ts';

export function commitOf({ response }: Asked): Extract<Answer, { kind: 'committed' }> | undefined {
  return response?.kind === 'committed' && 'reads' in response ? response : undefined;
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
