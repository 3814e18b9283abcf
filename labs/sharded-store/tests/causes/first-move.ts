// Explains why the first move of a run does not end, as with code that lacks a step of it.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import type { Store } from '../store.ts';
import { arrivals, entries, group, isRecent, type Party } from './traffic.ts';

type Step = ReturnType<Explainer<ShardedStore>>;

/** Follows the new group's request for a shard. It judges only runs with one change of owners, no faults, and no shard that has arrived. */
export const firstMove: Explainer<ShardedStore> = (cluster, { kind }) => {
  const [stop] = cluster.outputs('stops');
  if (kind !== 'stalled' || stop === undefined) return undefined;
  const { shard, number } = stop.data;
  const latest = cluster.outputs('configuration').at(-1)?.data;
  const to = latest?.number === number ? latest.shards[shard] : null;
  const hasFaults =
    cluster.acts.some((act) => act.kind === 'crashed' || act.kind === 'dropped') ||
    cluster.sent(({ lost }) => lost).length > 0;
  const hasArrived = cluster.outputs('serves').some(({ data }) => data.number >= number);
  if (!to || hasFaults || hasArrived) return undefined;
  const step = lastStep(
    cluster,
    group(cluster, groupOf(stop.node)),
    group(cluster, to),
    stop.event,
  );
  const state = `no shard has arrived at ${to}. ${stop.node} stopped serving shard ${shard} in configuration ${number} (#${stop.event}), and ${to} has not output 'serves' for it with that number`;
  return step && { ...step, sentence: `${state}. ${step.sentence}`, isWhole: true };
};

/** Goes from a request to its reply and on to its entry. So it passes over the old group's own questions, such as those for a confirmation. */
function lastStep(cluster: Store, old: Party, next: Party, stoppedAt: number): Step {
  const heard = arrivals(cluster, old, next);
  const hearings = eventsOf(heard);
  const requests = arrivals(cluster, next, old).filter(
    ({ event, sentBy }) => event > stoppedAt && !hearings.has(sentBy),
  );
  const request = requests.at(-1);
  if (request === undefined) return undefined;
  const stillAsks = isRecent(cluster, request);
  const askings = eventsOf(requests);
  const replies = heard.filter(({ sentBy }) => askings.has(sentBy));
  const reply = replies.at(-1);
  if (reply === undefined) {
    // A group may also reply through its log. The run does not show which message that reply is.
    if (!stillAsks || cluster.sent(({ event }) => askings.has(event)).length > 0) return undefined;
    return {
      sentence: `${next.name} still sends to ${old.name}. ${request.node} got such a message at #${request.event}, and sent nothing in that event`,
      at: request,
      advice: `If that message asks for a shard, ${old.name} has to send the data that it has kept, each time that it is asked. Write that code, or find the condition that skips it. If ${old.name} sends the data in a later event, follow them into the log of ${next.name}.`,
    };
  }
  const replyings = eventsOf(replies);
  const entry = entries(cluster, next).findLast(({ event }) => replyings.has(event));
  const otherwise = `If it has no data, find out why ${old.name} does not send them.`;
  if (entry === undefined) {
    if (isRecent(cluster, entries(cluster, next).at(-1)) || !stillAsks) return undefined;
    return {
      sentence: `${reply.node} got a reply of ${reply.from} at #${reply.event}, and appended nothing`,
      at: reply,
      advice: `If that reply has the data of a shard, append them to the log of ${next.name}. Write that code, or find the condition that skips it. ${otherwise}`,
    };
  }
  return {
    sentence: `At #${entry.event}, ${entry.node} appended an entry on a reply of ${old.name}. ${next.name} ${stillAsks ? 'still asks' : 'has stopped asking'}`,
    at: entry,
    advice: `If that entry has the data of a shard, onEntry has to take them, and to output 'serves' with the number of the configuration. ${otherwise}`,
  };
}

function eventsOf(acts: readonly { readonly event: number }[]): ReadonlySet<number> {
  return new Set(acts.map(({ event }) => event));
}
