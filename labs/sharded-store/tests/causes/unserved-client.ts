// Explains why the first command of a client has no answer, although its shard is served.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { unfinishedMoves } from './moves.ts';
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

/** With fewer messages, a client that asks in turn may not have come to the other server yet. */
const OFTEN = 4;

/** Finds a client that keeps sending to the same master or server, although its messages do not get there. */
export const asksOneOnly: Explainer<ShardedStore> = (cluster, { kind, sentence }) => {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (kind !== 'stalled' || asked === undefined) return undefined;
  // A client also waits while its shard is on its way, whomever it asks.
  const shard = shardOf(asked.request.key);
  if (unfinishedMoves(cluster).some((move) => move.shard === shard)) return undefined;
  const client = alone(asked.node);
  for (const name of new Set([MASTERS, ...cluster.nodesOf('server').map(groupOf)])) {
    const party = group(cluster, name);
    const sent = messages(cluster, client, party);
    const recent = sent.filter((act) => isRecent(cluster, act));
    const at = recent.at(-1);
    const other = party.nodes.find((node) => recent.every(({ to }) => to !== node));
    if (at === undefined || other === undefined || recent.length < OFTEN) continue;
    if (isRecent(cluster, arrivals(cluster, client, party).at(-1))) continue;
    const last = sent.findLast(({ to }) => to === other);
    const [one, all] =
      name === MASTERS ? ['master', 'the masters'] : ['server', `the servers of ${name}`];
    const keeps = `${asked.node} sends to ${at.to}, which it does not reach, and`;
    // The failure may end with a shorter form of this sentence.
    const before = sentence.replace(`. ${keeps} not to ${other}`, '');
    return {
      sentence: `${before}. ${keeps} ${last === undefined ? `never to ${other}` : `not to ${other} since #${last.event}`}`,
      isWhole: true,
      at,
      advice: `Any one ${one} may be away. Ask ${all} in turn, or all of them. After the last one, begin with the first one again. If one counter chooses both the master and the server, advance it once for each retry, not for each message.`,
    };
  }
  return undefined;
};
