// Explains a failure by a server that has left a configuration out.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { stopOf, unfinishedMoves } from './moves.ts';

/** A group that skips a configuration may also give away a shard that it never got. The skip is the cause then. */
export const skippedConfiguration: Explainer<ShardedStore> = (cluster, violation) => {
  if (!violation.sentence.includes('gave it away for configuration')) return undefined;
  const at = cluster.outputs('stops').find(({ event }) => event === violation.event);
  if (at === undefined) return undefined;
  const skipped = unfinishedMoves(cluster).find(
    (move) =>
      move.from === groupOf(at.node) &&
      move.number < at.data.number &&
      stopOf(cluster, move) === undefined,
  );
  return (
    skipped && {
      sentence: `So ${at.node} has come to configuration ${at.data.number} without the move of configuration ${skipped.number}`,
      advice:
        'Ask the masters for the configuration after your own, not for the latest, and take only that one in onEntry. A group that skips one does not know who has the data.',
    }
  );
};
