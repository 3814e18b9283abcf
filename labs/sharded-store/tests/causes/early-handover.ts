// Explains a failure by a server that answered the request for a shard before it had come to that move.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { entriesReadBy, isAbout } from './read-entries.ts';
import { entries, group } from './traffic.ts';

/** Follows the entry on which a group began to serve back to the old group. It needs no key, so it finds an empty copy, too. */
export const earlyHandover: Explainer<ShardedStore> = (cluster, violation) => {
  if (violation.kind === 'stalled') return undefined;
  const last = commandsOf(cluster).findLast(({ answered }) => answered);
  const isBlamed = (act: { event: number; data: { shard: number } }): boolean =>
    violation.sentence.includes('has not stopped')
      ? act.event === violation.event
      : last !== undefined && act.data.shard === shardOf(last.request.key);
  const configurations = cluster.outputs('configuration').map(({ data }) => data);
  for (const at of cluster.outputs('serves').filter(isBlamed)) {
    const { shard, number } = at.data;
    const old = configurations.find((one) => one.number === number - 1)?.shards[shard];
    const read = entriesReadBy(cluster, at.node, at.event).find(
      ({ event, entry }) => event === at.event && isAbout(entry, at.data),
    );
    if (!old || old === groupOf(at.node) || read === undefined) continue;
    const text = JSON.stringify(read.entry);
    const appended = entries(cluster, group(cluster, groupOf(at.node))).find(
      ({ message }) => JSON.stringify((message as { entry: unknown }).entry) === text,
    );
    const [copy] = cluster.delivered(({ event }) => event === appended?.event);
    if (copy === undefined || !group(cluster, old).nodes.includes(copy.from)) continue;
    const hasStopped = cluster
      .outputs('stops')
      .some(
        (act) => act.node === copy.from && act.event <= copy.sentBy && isAbout(act.data, at.data),
      );
    if (hasStopped) continue;
    return {
      sentence: `At #${copy.sentBy}, ${copy.from} sent ${copy.node} a message about shard ${shard}, and had not output 'stops' for it in configuration ${number}. ${copy.node} appended an entry on it (#${copy.event}), and ${at.node} began to serve the shard on that entry (#${at.event})`,
      at,
      advice: `Hand a shard out only after the configuration that moves it has come out of your log. A server that has no copy for this shard and this configuration sends nothing: not the shard that it still serves, not an older copy, and not an empty one. Look at the condition in #${copy.sentBy}.`,
    };
  }
  return undefined;
};
