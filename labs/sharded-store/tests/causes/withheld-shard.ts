// Explains a move in which the new group keeps asking, and the old group does not react.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import type { Store } from '../store.ts';
import { valuesIn } from './contents.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { type Move, sendsUnasked, stopOf, unfinishedMoves } from './moves.ts';
import { hasKey, writtenKeys } from './shard-keys.ts';
import { alone, arrivals, entries, group, isRecent, messages, type Party } from './traffic.ts';

export const withheldShard: Explainer<ShardedStore> = (cluster, violation) => {
  // Such a report ends at the entry that may have deleted the copy, which says more.
  if (violation.sentence.includes('appended an entry on a message')) return undefined;
  const move = blamedMove(cluster, violation);
  const stop = move && stopOf(cluster, move);
  if (violation.kind !== 'stalled' || !move?.from || !stop || sendsUnasked(cluster))
    return undefined;
  const [old, next] = [group(cluster, move.from), group(cluster, move.to)];
  const isOpen = (act: { atMs: number; message: unknown }): boolean =>
    isRecent(cluster, act) && names(act.message, move);
  const requests = arrivals(cluster, next, old).filter(isOpen);
  const at = requests.findLast(({ node }) => node === stop.node);
  const active = new Set(cluster.sent().map(({ event }) => event));
  if (at === undefined || at.event < stop.event) return undefined;
  if (requests.some(({ event }) => active.has(event))) return undefined;
  // The old group may send the data in onTick.
  const other = messages(cluster, old, next).findLast(isOpen);
  if (other !== undefined && !lacksData(cluster, old, next, move)) return undefined;
  const withoutKeys =
    other === undefined ? '' : '. Of its own messages about the move, none has a key of that shard';
  const entry = toldEntry(cluster, old, next, move);
  const progress = entry === '' ? toldProgress(cluster, at.node, move) : '';
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${next.name} still waits for shard ${move.shard}, which ${stop.node} stopped serving in configuration ${move.number} (#${stop.event}). ${entry}${old.name} sends nothing on the latest messages of ${next.name} about that move, such as #${at.event}${withoutKeys}${progress}`,
    isWhole: true,
    at,
    advice: `Look whether ${at.node} still has the copy at #${at.event}. If so, find the condition that keeps it back: a group hands out every copy, however old, whoever has the shard now, and also while it waits for a shard. If not, find the event that removed it. A copy stays until ${next.name} confirms this shard and this configuration, and ${next.name} confirms only after the data have come out of its log.`,
  };
};

/** Says what has changed for a server of the old group since the move. Empty if its entries show no later configuration. */
function toldProgress(cluster: Store, server: NodeId, { shard, number, from, to }: Move): string {
  const read = new Set(
    arrivals(cluster, alone(LOG), alone(server)).flatMap(({ message }) =>
      configurationsIn(message),
    ),
  );
  const now = cluster.outputs('configuration').findLast(({ data }) => read.has(data.number))?.data;
  if (now === undefined || now.number <= number) return '';
  const waits = unfinishedMoves(cluster).some((one) => one.to === from && one.number <= now.number);
  const owner = now.shards[shard] === to ? '' : `, which gives the shard to ${now.shards[shard]}`;
  return `. ${server} has since read configuration ${now.number}${owner}${waits ? `, and ${from} waits for a shard itself` : ''}`;
}

/** Whether the latest messages of the old group lack the keys of the shard. False if no message between groups shows any key. */
function lacksData(cluster: Store, old: Party, next: Party, { shard }: Move): boolean {
  const [all, own] = [writtenKeys(cluster), writtenKeys(cluster, shard)];
  const servers = { name: 'the servers', nodes: cluster.nodesOf('server') };
  return (
    own.length > 0 &&
    messages(cluster, servers, servers).some(({ message }) => hasKey(message, all)) &&
    !messages(cluster, old, next).some((act) => isRecent(cluster, act) && hasKey(act.message, own))
  );
}

/** Whether a message has both the shard and the number of the configuration. */
export function names(
  message: unknown,
  { shard, number }: Pick<Move, 'shard' | 'number'>,
): boolean {
  const values = valuesIn(message);
  const place = values.indexOf(shard);
  return place >= 0 && values.some((value, at) => value === number && at !== place);
}

/** Names an entry that may be an early confirmation. Empty if there is none. */
function toldEntry(cluster: Store, old: Party, next: Party, move: Move): string {
  const stored = new Set(arrivals(cluster, old, alone(LOG)).map(({ sentBy }) => sentBy));
  const appended = new Set(entries(cluster, old).map(({ event }) => event));
  const cause = arrivals(cluster, next, old).find(
    ({ event, message }) =>
      event > move.made.event && appended.has(event) && stored.has(event) && names(message, move),
  );
  return cause === undefined
    ? ''
    : `At #${cause.event}, ${cause.node} appended an entry on a message that ${cause.from} had sent at #${cause.sentBy}. `;
}
