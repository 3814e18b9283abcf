// Explains a move in which the old group sends its shard unasked, and stops too early.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, TICK_MS } from '../../given.ts';
import { blamedMove } from './move-steps.ts';
import { stopOf } from './moves.ts';
import { alone, arrivals, group, isRecent, messages, type Party } from './traffic.ts';
import { names } from './withheld-shard.ts';

export const endedSending: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  const stop = move && stopOf(cluster, move);
  if (violation.kind !== 'stalled' || !move?.from || !stop) return undefined;
  const [old, next] = [group(cluster, move.from), group(cluster, move.to)];
  const isAboutMove = (act: { event: number; message: unknown }): boolean =>
    act.event >= move.made.event && names(act.message, move);
  const sentBy = (from: Party, to: Party) => messages(cluster, from, to).filter(isAboutMove);
  const [offers, replies] = [sentBy(old, next), sentBy(next, old)];
  const last = offers.at(-1);
  // A new group that speaks first, or that still speaks, asks for its shards.
  const asks = (replies[0]?.event ?? Infinity) < (offers[0]?.event ?? 0);
  if (!last || asks || isRecent(cluster, last) || isRecent(cluster, replies.at(-1)))
    return undefined;
  const state = `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${next.name} has not output 'serves' for shard ${move.shard} of configuration ${move.number}, and ${old.name} has sent nothing about that move since #${last.event}`;

  const offered = new Set(arrivals(cluster, old, next).filter(isAboutMove).map(eventOf));
  const reply = arrivals(cluster, next, old).findLast(
    (act) => isAboutMove(act) && offered.has(act.sentBy),
  );
  if (reply !== undefined && reply.atMs >= last.atMs - 2 * TICK_MS) {
    return {
      sentence: `${state}. At #${reply.sentBy}, ${reply.from} replied to such a message, and ${reply.node} got the reply at #${reply.event}`,
      isWhole: true,
      at: reply,
      advice: `If that reply is a confirmation, look at the condition in #${reply.sentBy}. A group confirms only when the data of this very move have come out of its log, and each server then outputs 'serves'. A server that is behind its log confirms nothing. If the reply is a refusal, ${old.name} has to send the shard again.`,
    };
  }
  const read = arrivals(cluster, alone(LOG), alone(last.node)).find(
    ({ event, message }) =>
      event > last.event && (message as { entries: readonly unknown[] }).entries.length > 0,
  );
  if (read === undefined || read.atMs > last.atMs + TICK_MS) return undefined;
  return {
    sentence: `${state}. Before its next tick, at #${read.event}, ${read.node} got entries from its log`,
    isWhole: true,
    at: read,
    advice: `Look whether onEntry removes the copy at #${read.event}, or sets a field that ends the sending. Only the confirmation of this shard and this configuration may do that. ${old.name} sends the copy to ${next.name} in later configurations too, after it has left, and while it waits for a shard itself.`,
  };
};

function eventOf({ event }: { readonly event: number }): number {
  return event;
}
