// Explains a wrong result by a copy of the shard that left its group too early.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { wronglyAnswered } from './answer-path.ts';
import { hasKey } from './shard-keys.ts';
import { alone, arrivals, group } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** Finds a server that sent the key of a wrong answer to the next group, for a move that it had not begun yet. */
export const earlyCopy: Explainer<ShardedStore> = (cluster, violation) => {
  const key = wronglyAnswered(cluster, violation)?.request.key;
  if (key === undefined) return undefined;
  const shard = shardOf(key);
  const served = cluster.outputs('serves').filter(({ data }) => data.shard === shard);
  const stops = cluster.outputs('stops').filter(({ data }) => data.shard === shard);
  for (const stop of stops.toReversed()) {
    // A server that restarts outputs its old moves again.
    const first = stops.find(
      ({ node, data }) => node === stop.node && data.number === stop.data.number,
    );
    if (stop !== first) continue;
    const at = served.find(({ data }) => data.number === stop.data.number);
    const since = served.findLast(({ node, event }) => node === stop.node && event < stop.event);
    if (at === undefined || since === undefined || at.event > (violation.event ?? 0)) continue;
    const copy = arrivals(cluster, alone(stop.node), group(cluster, groupOf(at.node))).find(
      ({ event, sentBy, message }) =>
        sentBy > since.event &&
        sentBy < stop.event &&
        event <= at.event &&
        names(message, stop.data) &&
        hasKey(message, [key]),
    );
    if (copy === undefined) continue;
    return {
      sentence: `${stop.node} had sent the key to ${copy.node} at #${copy.sentBy}, when it still served the shard. It stopped only at #${stop.event}, and ${at.node} began to serve the shard at #${at.event}`,
      at,
      advice:
        'Hand a shard out only after the configuration that moves it has come out of your log. Until then, the group performs commands that such a copy lacks. A server that has not come to that configuration sends nothing.',
    };
  }
  return undefined;
};
