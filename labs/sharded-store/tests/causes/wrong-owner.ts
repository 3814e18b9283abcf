// Explains a failure by a group that acted for a shard that it did not have.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { answeredAfterStop, commandsOf } from '../history.ts';

/** Finds a command on the key of a wrong answer that a server answered after it had given the shard away. */
export const servedAfterStop: Explainer<ShardedStore> = (cluster, { kind, event, atMs = 0 }) => {
  const [answer] = cluster.responses((act) => act.event === event);
  const command = commandsOf(cluster).find(({ id }) => id === answer?.id);
  if (kind !== 'expectation' || command === undefined) return undefined;
  // A report lists the events that its sentence names, and not those of its advice.
  const [sentence, advice] =
    answeredAfterStop(cluster, command.request.key, atMs)?.split(/(?<=#\d+)\. /) ?? [];
  return sentence === undefined || advice === undefined ? undefined : { sentence, advice };
};

/** Finds a group that has given a shard away without serving it since it last got it. */
export const stoppedUnserved: Explainer<ShardedStore> = (cluster, { kind }) => {
  // The rule on serving has this advice itself.
  if (kind === 'invariant') return undefined;
  const configurations = new Map(
    cluster.outputs('configuration').map(({ data }) => [data.number, data.shards]),
  );
  const served = cluster.outputs('serves');
  for (const at of cluster.outputs('stops')) {
    const { shard, number } = at.data;
    const group = groupOf(at.node);
    let since = number;
    while (configurations.get(since - 1)?.[shard] === group) since -= 1;
    const hasServed = served.some(
      ({ node, data, event }) =>
        groupOf(node) === group &&
        data.shard === shard &&
        data.number >= since &&
        event <= at.event,
    );
    if (since === number || hasServed) continue;
    return {
      sentence: `Configuration ${since} gave shard ${shard} to ${group}. At #${at.event}, ${at.node} gave it away for configuration ${number}, and ${group} had not output 'serves' for it`,
      at,
      advice:
        'A group can give away only data that it has. Take the configurations one by one, and the next one only when the shards of the present one have come.',
    };
  }
  return undefined;
};
