// Explains a master that makes no change any more once a group has no shard.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';

export const stuckAtShardlessGroup: Explainer<ShardedStore> = (cluster, violation) => {
  if (!violation.sentence.includes('in which that change is not made')) return undefined;
  const made = cluster.outputs('configuration');
  const at = made.find(({ data }) => data.groups.some((group) => !data.shards.includes(group)));
  if (at === undefined || made.some(({ data }) => data.number > at.data.number)) return undefined;
  return {
    sentence: `Configuration ${at.data.number} is the first in which a group has no shard, and the masters have made none since`,
    advice: `Look whether you take the present groups from \`shards\`: that list lacks the groups without a shard, so use \`groups\`. If you do that already: ${violation.advice ?? ''}`,
  };
};
