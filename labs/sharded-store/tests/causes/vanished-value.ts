// Explains an empty read of a key whose value has come to the new group.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { answerPath, wronglyAnswered } from './answer-path.ts';
import { fieldsIn, valuesIn } from './contents.ts';
import { alone, arrivals, group } from './traffic.ts';

export const vanishedValue: Explainer<ShardedStore> = (cluster, violation) => {
  const read = wronglyAnswered(cluster, violation);
  if (read?.request.kind !== 'get' || read.response?.result !== '') return undefined;
  const path = answerPath(cluster, read);
  if (path === undefined) return undefined;
  const { reply, refusals } = path;
  if (refusals.at(-1)?.event === reply.sentBy) return undefined;
  const { key } = read.request;
  const value = commandsOf(cluster).findLast(
    ({ request }) => request.key === key && request.kind !== 'get',
  )?.response?.result;
  const served = cluster
    .outputs('serves')
    .findLast(
      ({ node, data, event }) =>
        node === reply.from && data.shard === shardOf(key) && event <= reply.sentBy,
    );
  const stops = cluster.outputs('stops').filter(({ data }) => data.shard === shardOf(key));
  const stop = stops.find(({ data }) => data.number === served?.data.number);
  if (!value || served === undefined || stop === undefined) return undefined;
  const owner = group(cluster, groupOf(served.node));
  const entry = arrivals(cluster, owner, alone(LOG)).find(
    ({ event, message }) =>
      event > stop.event && event < served.event && holds(message, key, value),
  );
  if (entry === undefined) return undefined;
  const facts = [
    `The key and its value reached the log of ${owner.name} at #${entry.event}, and ${served.node} began to serve the shard at #${served.event}`,
  ];
  const advice = [
    `So ${groupOf(stop.node)} has kept the data long enough. Check that onEntry takes them over, and that no later entry removes them.`,
  ];
  const earlier = stops.findLast(
    ({ node, data }) => owner.nodes.includes(node) && data.number < served.data.number,
  );
  if (earlier !== undefined) {
    facts.push(
      `${owner.name} had given the same shard away in configuration ${earlier.data.number}`,
    );
    advice.push(
      'If they are gone, look at the deletion: the confirmation of the earlier move may come when the shard is back. Delete only the old copy, and not the shard that the group serves.',
    );
  }
  const refusal = refusals.find(({ node }) => owner.nodes.includes(node));
  if (refusal !== undefined) {
    facts.push(
      `${refusal.node} had replied to ${read.node} at #${refusal.event}, when it did not serve the shard`,
    );
    advice.push(
      'If the data are still there, check that a refusal is not stored as the client’s answer.',
    );
  }
  return { sentence: facts.join('. '), advice: advice.join(' ') };
};

function holds(message: unknown, key: string, value: string): boolean {
  const parts = [...valuesIn(message), ...fieldsIn(message).map(([name]) => name)];
  return parts.includes(key) && parts.includes(value);
}
