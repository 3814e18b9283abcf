// Explains a wrong result by a group that has served the shard without its data.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { arrivals, group } from './traffic.ts';

/** Finds a group that began to serve the shard of a wrong or missing answer before any message of the old group could bring the data. */
export const earlyServes: Explainer<ShardedStore> = (cluster, violation) => {
  const isMissing = violation.kind === 'stalled';
  const event = isMissing ? Infinity : (violation.event ?? 0);
  const [answer] = cluster.responses((act) => act.event === event);
  const command = commandsOf(cluster).find(({ id, answered }) =>
    isMissing ? !answered : id === answer?.id,
  );
  if (violation.kind === 'invariant' || command === undefined) return undefined;
  const shard = shardOf(command.request.key);
  const stops = cluster.outputs('stops').filter(({ data }) => data.shard === shard);
  for (const at of cluster.outputs('serves')) {
    if (at.data.shard !== shard || at.event > event) continue;
    const stop = stops.find(({ data }) => data.number === at.data.number);
    if (stop === undefined) continue;
    const [old, next] = [group(cluster, groupOf(stop.node)), group(cluster, groupOf(at.node))];
    const hasHeard = arrivals(cluster, old, next).some(
      (act) => act.sentBy >= stop.event && act.event <= at.event,
    );
    if (hasHeard) continue;
    return {
      sentence: `${old.name} stopped serving that shard at #${stop.event}. ${at.node} began to serve it at #${at.event}, before any later message of ${old.name} had reached ${next.name}`,
      at,
      advice: isMissing
        ? `Output 'serves' only when the data of the shard have come out of the log, and not when the configuration does. The tests take that output to mean that ${old.name} is needed no more.`
        : 'A shard begins empty only if it had no group before. Otherwise wait for its data from the group that had it, also if that group has left, or if your group has had the shard earlier.',
    };
  }
  return undefined;
};
