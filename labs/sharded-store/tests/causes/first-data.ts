// Explains a first move whose data go astray. For scenes without faults of the network.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { wronglyAnswered } from './answer-path.ts';
import { blamedMove } from './move-steps.ts';
import { alone, arrivals, group, isRecent, messages } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** The new group asks its own servers about the shard, and not the old group. */
export const asksItsOwnGroup: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (!move?.from) return undefined;
  const [old, next] = [group(cluster, move.from), group(cluster, move.to)];
  const at = messages(cluster, next, next).findLast(({ message }) => names(message, move));
  if (at === undefined || !isRecent(cluster, at)) return undefined;
  if (messages(cluster, next, old).some(({ event }) => event > move.made.event)) return undefined;
  return {
    sentence: `${at.node} sends a message about that move to ${at.to}, which is of its own group (#${at.event})`,
    at,
    advice: `The data are with ${old.name}, which had the shard in configuration ${move.number - 1}. Look the old group up before you replace the present configuration with the next one.`,
  };
};

/** The old group no longer hands the shard out, and has asked its own servers about the move. */
export const confirmedByItself: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (!move?.from || !violation.sentence.includes('nothing comes back')) return undefined;
  const old = group(cluster, move.from);
  const own = messages(cluster, old, old).find(
    ({ event, message }) => event > move.made.event && names(message, move),
  );
  return (
    own && {
      sentence: `At #${own.event}, ${own.node} sent a message about that move to ${own.to}, which is of its own group`,
      advice: `If that message asks for a confirmation, it has to go to ${move.to}: ${old.name} does not wait for the shard, so it confirms at once. ${old.name} keeps the data until they are in the log of ${move.to}, and sends them each time that it is asked.`,
    }
  );
};

/** The new group began to serve on a message of the old one, and no such message had the key. For keys that are one word. */
export const sentWithoutKey: Explainer<ShardedStore> = (cluster, violation) => {
  const read = wronglyAnswered(cluster, violation);
  if (read?.request.kind !== 'get' || read.response?.result !== '') return undefined;
  const { key } = read.request;
  const stop = cluster.outputs('stops').findLast(({ data }) => data.shard === shardOf(key));
  const served = cluster
    .outputs('serves')
    .find(({ data }) => data.shard === shardOf(key) && data.number === stop?.data.number);
  if (stop === undefined || served === undefined) return undefined;
  const [old, next] = [group(cluster, groupOf(stop.node)), group(cluster, groupOf(served.node))];
  // The data may travel as one text.
  const wordsIn = (message: unknown): string[] => JSON.stringify(message).split(/\W/);
  if (messages(cluster, old, next).some(({ message }) => wordsIn(message).includes(key)))
    return undefined;
  const heard = arrivals(cluster, old, alone(served.node)).findLast(
    ({ event, message }) => event < served.event && names(message, stop.data),
  );
  return (
    heard && {
      sentence: `${served.node} began to serve the shard at #${served.event}, after a message of ${heard.from} about that move (#${heard.event}). No message of ${old.name} to ${next.name} has the key ${key}`,
      advice: `Look at the copy that ${heard.from} sent at #${heard.sentBy}. Take it before you delete the shard, and make it with [...store]: Object.entries, { ...store } and JSON.stringify all find a Map empty.`,
    }
  );
};
