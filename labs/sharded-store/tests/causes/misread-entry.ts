// Explains a stall by an entry about a move that had the wrong effect, or came too early.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { valuesIn } from './contents.ts';
import { unfinishedMoves } from './moves.ts';
import { entriesReadBy, isAbout } from './read-entries.ts';
import { hasKey, writtenKeys } from './shard-keys.ts';
import { entries, group, isRecent } from './traffic.ts';

/** A server has taken one shard of a change, and has passed over the data of another one that came later. */
export const onlyFirstShard: Explainer<ShardedStore> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const served = cluster.outputs('serves');
  for (const move of unfinishedMoves(cluster)) {
    const own = served.filter(
      ({ node, data }) => groupOf(node) === move.to && data.number === move.number,
    );
    const [first] = own;
    if (first === undefined || own.some(({ data }) => data.shard !== first.data.shard)) continue;
    const read = entriesReadBy(cluster, first.node, Infinity).find(
      ({ entry }) => isAbout(entry, move) && hasKey(entry, writtenKeys(cluster, move.shard)),
    );
    const [at] = cluster.delivered(({ event }) => event === read?.event);
    if (at === undefined || at.event < first.event) continue;
    return {
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. At #${first.event}, ${first.node} began to serve shard ${first.data.shard}, and it has taken no other shard of configuration ${move.number}. The data of shard ${move.shard} came out of its log at #${at.event}`,
      isWhole: true,
      at,
      advice: `Find the condition in onEntry that drops these data. One change may bring several shards. The entry of one shard ends the wait for that shard only, and the group stays in configuration ${move.number} until it has all of them.`,
    };
  }
  return undefined;
};

/** A server refuses a shard that has come back, since it read an entry about the earlier move away from its group. */
export const returnedShardDeleted: Explainer<ShardedStore> = (cluster, violation) => {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || asked === undefined) return undefined;
  const shard = shardOf(asked.request.key);
  if (unfinishedMoves(cluster).some((move) => move.shard === shard)) return undefined;
  const servers = cluster.nodesOf('server');
  const reply = cluster.sent(({ node, to }) => servers.includes(node) && to === asked.node).at(-1);
  if (reply === undefined || !isRecent(cluster, reply)) return undefined;
  const isOwn = (act: { node: string; data: { shard: number } }): boolean =>
    act.node === reply.node && act.data.shard === shard;
  const served = cluster.outputs('serves').findLast(isOwn);
  const stop = cluster.outputs('stops').findLast(isOwn);
  if (served === undefined || stop === undefined || stop.data.number >= served.data.number)
    return undefined;
  // A reply with the value is no refusal.
  const value = commandsOf(cluster).findLast(
    ({ answered, request }) => answered && request.key === asked.request.key,
  )?.response?.result;
  if (valuesIn(reply.message).some((one) => typeof one === 'string' && one.startsWith(value ?? '')))
    return undefined;
  const read = entriesReadBy(cluster, reply.node, Infinity);
  const data = read.findIndex(({ entry }) => isAbout(entry, served.data));
  const late = read.slice(data + 1).find(({ entry }) => isAbout(entry, stop.data));
  const [at] = cluster.delivered(({ event }) => event === late?.event);
  if (data < 0 || at === undefined) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${reply.node} has served shard ${shard} since #${served.event}, and its replies do not have the value. After the data, at #${at.event}, it read an entry about configuration ${stop.data.number}, in which its group gave that shard away`,
    isWhole: true,
    at,
    advice: `Look at what that entry removes. A shard may be back before its old copy is deleted. So keep the copies apart from the shards that you serve, and delete only the copy of that move. If the shard is still there, find the condition under which ${reply.node} refuses the command.`,
  };
};

/** The old group appends an entry about a move in the very event in which it sends the data. */
export const deletedWhenSent: Explainer<ShardedStore> = (cluster, violation) => {
  if (violation.kind !== 'stalled' || !violation.sentence.includes('nothing comes back'))
    return undefined;
  for (const move of unfinishedMoves(cluster)) {
    if (move.from === null) continue;
    const keys = writtenKeys(cluster, move.shard);
    for (const at of entries(cluster, group(cluster, move.from))) {
      if (!isAbout((at.message as { entry: unknown }).entry, move)) continue;
      const [copy] = cluster.sent(
        ({ event, to, message }) =>
          event === at.event && group(cluster, move.to).nodes.includes(to) && hasKey(message, keys),
      );
      if (copy === undefined) continue;
      return {
        sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${move.to} still asks for shard ${move.shard}, and nothing comes back. At #${at.event}, ${at.node} sent the data to ${copy.to}, and appended an entry about that move in the same event`,
        isWhole: true,
        at,
        advice: `If that entry deletes the copy, it comes too early: the message may be lost, or ${copy.to} may crash. A request is no confirmation. Keep the copy, and send it each time, until ${move.to} says that the data have come out of its log.`,
      };
    }
  }
  return undefined;
};
