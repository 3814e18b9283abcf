// Ends the report of a doubled append at the first message that has its value twice.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { wronglyAnswered } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import type { Commanded } from './wrong-result.ts';
import { carries, changedRetry, movesOf, readingsOf, valueOf } from './write-trail.ts';

/** A client that hears nothing leaves many entries. The report names the first one and these last ones. */
const LAST_ENTRIES = 4;

export const firstDouble: Explainer<ShardedStore> = (cluster, violation, { guide }) => {
  const wrong = wronglyAnswered(cluster, violation);
  if (wrong === undefined) return undefined;
  const result = String(wrong.response?.result);
  const writes = commandsOf(cluster).filter(
    ({ request }) => request.kind !== 'get' && request.key === wrong.request.key,
  );
  const written = writes.map(valueOf).join(' ');
  const write = writes.findLast(
    (one) =>
      one.request.kind === 'append' && timesIn(written, one) === 1 && timesIn(result, one) > 1,
  );
  if (write === undefined) return undefined;
  const servers = cluster.nodesOf('server');
  const hasTwice = (value: unknown): boolean =>
    typeof value === 'string' && result.startsWith(value) && timesIn(value, write) > 1;
  const at = cluster
    .sent(({ node }) => servers.includes(node))
    .find(({ message }) => valuesIn(message).some(hasTwice));
  if (at === undefined) return undefined;
  const copies = readingsOf(cluster, write, at.event).filter(({ entry }) => carries(entry, write));
  const [first] = copies;
  if (first === undefined) return undefined;

  const events = [
    ...new Set([first, ...copies.slice(-LAST_ENTRIES)].map(({ event }) => `#${event}`)),
  ];
  const packed = copies.find(({ entry }) => commandsIn(entry, write) > 1);
  const [stranger] = cluster.delivered(
    ({ from, event, message }) =>
      from === LOG &&
      event <= at.event &&
      (message as { entries: readonly unknown[] }).entries.some(
        (entry) => carries(entry, write) && !valuesIn(entry).includes(write.node),
      ),
  );
  const changed = changedRetry(cluster, write, at.event);
  const isTakeover = cluster
    .outputs('serves')
    .some(({ event, data }) => event === at.event && data.shard === shardOf(write.request.key));
  const sentence = [
    `The first message that has '${valueOf(write)}' twice left ${at.node} at #${at.event}${isTakeover ? ', when it began to serve the shard' : ''}`,
    `By then, ${told(write.request)} of ${write.node} had come out of a log at ${events.join(', ')}`,
    ...(packed === undefined ? [] : [`The entry of #${packed.event} has it more than once`]),
    ...(stranger === undefined
      ? []
      : [`At #${stranger.event}, it came out without the name of ${write.node}`]),
    ...movesOf(cluster, write, first.event, at.event),
    ...(changed === undefined ? [] : [changed]),
  ].join('. ');

  const advice = [
    isTakeover &&
      'A command that has waited for its shard may be a copy. Compare it with the answers that come with the shard, like any other command.',
    packed !== undefined &&
      'If an entry has several commands, store the answer of each before you look at the next.',
    stranger !== undefined &&
      'A command keeps the name of its client, also if a server passes it on.',
    violation.advice ?? (typeof guide === 'string' && guide),
  ];
  return { sentence, at, advice: advice.filter(Boolean).join(' ') };
};

function timesIn(text: string, write: Commanded): number {
  return text.split(valueOf(write)).length - 1;
}

/** How often an entry has the command itself. */
function commandsIn(entry: unknown, { request }: Commanded): number {
  return valuesIn(entry).filter(
    (part) =>
      typeof part === 'object' &&
      part !== null &&
      Object.values(request).every((value) => Object.values(part).includes(value)),
  ).length;
}
