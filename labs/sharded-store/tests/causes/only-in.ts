import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';

/** Limits an explainer to the tests whose scenes it fits. */
export function onlyIn(
  ids: readonly string[],
  explain: Explainer<ShardedStore>,
): Explainer<ShardedStore> {
  return (cluster, violation, test) =>
    ids.includes(test.id) ? explain(cluster, violation, test) : undefined;
}
