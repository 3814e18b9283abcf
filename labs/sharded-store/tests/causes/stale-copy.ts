// Explains a lost append by a copy of the shard that is older than its move. For scenes with one client.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { answerPath, wronglyAnswered } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import { configurationsIn } from './move-steps.ts';
import { hasKey } from './shard-keys.ts';
import { alone, arrivals, group } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** Finds a group that performed the append, stopped, and then handed the key out with the value that the client has read. */
export const staleCopy: Explainer<ShardedStore> = (cluster, violation) => {
  const read = wronglyAnswered(cluster, violation);
  if (read?.request.kind !== 'get') return undefined;
  const { key } = read.request;
  const write = commandsOf(cluster).findLast(
    ({ request }) => request.kind === 'append' && request.key === key,
  );
  const reply = write && answerPath(cluster, write)?.reply;
  if (write?.request.kind !== 'append' || reply === undefined) return undefined;
  const [stale, fresh] = [read.response?.result, write.response?.result];
  if (!stale || fresh !== stale + write.request.value) return undefined;
  const changes = [...cluster.outputs('serves'), ...cluster.outputs('stops')]
    .filter(({ node, data }) => node === reply.from && data.shard === shardOf(key))
    .toSorted((one, other) => cluster.acts.indexOf(one) - cluster.acts.indexOf(other));
  // One event may perform several entries, so only the order of its acts says whether the reply came before the stop.
  const replied = cluster.acts.findIndex(
    (act) => act.kind === 'sent' && act.event === reply.sentBy && act.to === write.node,
  );
  const stop = changes.find((act) => cluster.acts.indexOf(act) > replied);
  if (stop?.output !== 'stops') return undefined;
  const [old, servers] = [groupOf(reply.from), cluster.nodesOf('server')];
  const copies = cluster.sent(
    ({ node, to, message }) =>
      groupOf(node) === old &&
      servers.includes(to) &&
      hasKey(message, [key]) &&
      valuesIn(message).includes(stale) &&
      !valuesIn(message).includes(fresh),
  );
  const at = copies.find(({ event, message }) => event > reply.sentBy && names(message, stop.data));
  if (at === undefined) return undefined;
  const { number } = stop.data;
  const ownStop = cluster
    .outputs('stops')
    .find(({ node, data }) => node === at.node && names(data, stop.data));
  if (ownStop === undefined || ownStop.event > at.event) return undefined;
  const sentence = `${reply.from} had answered '${fresh}' to ${told(write.request)} (#${reply.sentBy}) before it gave the shard away in configuration ${number}. But ${at.node}, which stopped at #${ownStop.event}, sent ${at.to} the key with '${stale}' at #${at.event}`;
  // The group may have mixed up the copies of two moves instead.
  if (copies.some(({ event, message }) => event < at.event && !names(message, stop.data)))
    return undefined;
  const heard = arrivals(cluster, group(cluster, MASTERS), alone(at.node)).findLast(
    ({ event, message }) => event < ownStop.event && configurationsIn(message).includes(number),
  );
  return {
    sentence: `${sentence}${heard === undefined ? '' : `. ${at.node} had got that configuration from a master at #${heard.event}`}`,
    at,
    advice:
      'That copy is older than the stop. Copy a shard in onEntry, when the configuration comes out of the log, and not when a master sends it. Commands that are in the log before the configuration still change the shard.',
  };
};
