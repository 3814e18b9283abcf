// Adds to the report of a stuck move the step that has most to do with it.

import type { Explainer, Violation } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, MASTERS } from '../../given.ts';
import type { Store } from '../store.ts';
import { valuesIn } from './contents.ts';
import { firstOfChain, type Move, stopOf, unfinishedMoves } from './moves.ts';
import { stuckMove } from './stuck-move.ts';
import { alone, arrivals, entries, group } from './traffic.ts';

/** The move that the sentence of a stall is about. */
export function blamedMove(cluster: Store, { kind, sentence }: Violation): Move | undefined {
  if (kind !== 'stalled') return undefined;
  const open = unfinishedMoves(cluster);
  const move = open.find(({ shard }) => {
    const found = stuckMove(cluster, shard);
    return found !== undefined && sentence.includes(found.sentence);
  });
  return move && firstOfChain(cluster, move, open);
}

/** The numbers of the configurations in a message. */
export function configurationsIn(message: unknown): readonly number[] {
  return valuesIn(message).flatMap((value) =>
    typeof value === 'object' && value !== null && 'shards' in value && 'number' in value
      ? [Number(value.number)]
      : [],
  );
}

/** The group that has to act never got the configuration of the move, but a later one. */
export const missedConfiguration: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (move === undefined) return undefined;
  const due = stopOf(cluster, move) === undefined ? (move.from ?? move.to) : move.to;
  const heard = arrivals(cluster, group(cluster, MASTERS), group(cluster, due));
  if (heard.some(({ message }) => configurationsIn(message).includes(move.number)))
    return undefined;
  const at = heard.find(({ message }) =>
    configurationsIn(message).some((number) => number > move.number),
  );
  return (
    at && {
      sentence: `configuration ${move.number} gives shard ${move.shard} to ${move.to}, and that move does not end. ${due} never got that configuration from a master. At #${at.sentBy}, ${at.from} sent it configuration ${Math.max(...configurationsIn(at.message))}`,
      isWhole: true,
      at,
      advice:
        'A server asks for the configuration after its own, not for the latest. A master answers with the one that was asked for, so it keeps all of them.',
    }
  );
};

/** A later configuration came out of the new group's log before that of the move. */
export const overtakenConfiguration: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (move === undefined) return undefined;
  const read = arrivals(cluster, alone(LOG), group(cluster, move.to));
  // The messages of the log may overtake each other, so the order is that in which it got the entries.
  const number = arrivals(cluster, group(cluster, move.to), alone(LOG))
    .flatMap(({ message }) => configurationsIn(message))
    .find((one) => one >= move.number);
  if (number === undefined || number === move.number) return undefined;
  const at = read.find(({ message }) => configurationsIn(message).includes(number));
  return (
    at && {
      sentence: `configuration ${move.number} gives shard ${move.shard} to ${move.to}, and that move does not end. The log of ${move.to} has configuration ${number} (#${at.event}), and no configuration ${move.number} before it`,
      isWhole: true,
      at,
      advice:
        'Ask the masters for the configuration after your own, not for the latest, and take only that one in onEntry. A group that skips one does not know who has the data.',
    }
  );
};

/** The old group no longer answers, and has appended an entry on a message of another group. Its effect shows when it comes out of the log. */
export const possibleDeletion: Explainer<ShardedStore> = (cluster, violation, { guide }) => {
  const move = blamedMove(cluster, violation);
  if (
    move === undefined ||
    move.from === null ||
    !violation.sentence.includes('nothing comes back')
  )
    return undefined;
  const old = group(cluster, move.from);
  const own = new Map(entries(cluster, old).map((act) => [act.event, act]));
  const causes = cluster.delivered(
    ({ event, from }) =>
      event > move.made.event && own.has(event) && cluster.nodesOf('server').includes(from),
  );
  const named = causes.find(({ event }) => event === violation.event);
  const cause = named ?? causes[0];
  const appended = own.get(cause?.event ?? 0);
  if (cause === undefined || appended === undefined) return undefined;
  const origin =
    named === undefined
      ? `At #${cause.event}, ${cause.node} appended an entry on a message of ${groupOf(cause.from)}`
      : `${cause.from} sent that message at #${cause.sentBy}`;
  const { entry } = appended.message as { entry: unknown };
  const out = arrivals(cluster, alone(LOG), old).find(
    ({ event, message }) =>
      event > move.made.event &&
      valuesIn(message).some((one) => JSON.stringify(one) === JSON.stringify(entry)),
  );
  return (
    out && {
      sentence: `${origin}, and such an entry came out of the log at #${out.event}`,
      ...(out.event > (violation.event ?? 0) && { at: out }),
      advice:
        violation.advice ??
        `If that entry deletes the copy for ${move.to}, check that ${move.to} had shard ${move.shard} in its log by then. ${String(guide)}`,
    }
  );
};

/** For scenes that many mistakes stall. The advice on the stuck step says more than that of the test. */
export const stuckStep: Explainer<ShardedStore> = (cluster, violation, test) => {
  const move = blamedMove(cluster, violation);
  const advice = move && stuckMove(cluster, move.shard)?.advice;
  return advice === undefined
    ? undefined
    : { ...possibleDeletion(cluster, violation, test), advice };
};
