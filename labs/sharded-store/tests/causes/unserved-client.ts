// Explains why the first command of a client has no answer, although its shard is served.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { alone, arrivals, group, isRecent, messages } from './traffic.ts';

/** Finds a client that has sent its command only before the group had the shard. */
export const askedTooEarly: Explainer<ShardedStore> = (cluster, { kind }) => {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (kind !== 'stalled' || asked === undefined) return undefined;
  const shard = shardOf(asked.request.key);
  const at = cluster.outputs('serves').find(({ data }) => data.shard === shard);
  if (at === undefined) return undefined;
  const [client, owner] = [alone(asked.node), group(cluster, groupOf(at.node))];
  const command = arrivals(cluster, client, owner).at(-1);
  const since = [
    ...messages(cluster, client, owner),
    ...messages(cluster, owner, client),
    ...arrivals(cluster, client, owner),
  ].filter(({ event }) => event >= at.event);
  if (command === undefined || since.length > 0) return undefined;
  return {
    sentence: `The last message of ${asked.node} reached ${owner.name} at #${command.event}, and ${owner.name} began to serve shard ${shard} only at #${at.event}`,
    at,
    advice:
      'A client may know a configuration before the group does. Let it set a timer, and send its command again until it has a result.',
  };
};

/** Finds a client that keeps asking the same master, although none of its messages has got there. */
export const asksOneMaster: Explainer<ShardedStore> = (cluster, { kind }) => {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (kind !== 'stalled' || asked === undefined) return undefined;
  const [client, masters] = [alone(asked.node), group(cluster, MASTERS)];
  const questions = messages(cluster, client, masters);
  const at = questions.at(-1);
  const other = masters.nodes.find((node) => questions.every(({ to }) => to !== node));
  if (at === undefined || other === undefined || !isRecent(cluster, at)) return undefined;
  if (arrivals(cluster, client, masters).length > 0) return undefined;
  return {
    sentence: `${asked.node} sends to ${at.to}, which it does not reach, and never to ${other}`,
    at,
    advice: 'Any one master may be away. Ask the masters in turn, or all of them.',
  };
};
