// Follows the confirmations of a run, if they name their shard and their configuration.

import { type Explainer, type Finding, nameOf, type SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, TICK_MS } from '../../given.ts';
import { SHARD } from '../one-shard.ts';
import type { Store } from '../store.ts';
import { alone, arrivals, group, isLost, isRecent } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** A move that has ended. */
interface Arrival {
  readonly shard: number;
  readonly number: number;
  readonly from: string;
  readonly to: string;
  /** Server of the new group → the event in which it first served the shard. */
  readonly served: ReadonlyMap<NodeId, number>;
}

interface Confirmation extends SentAct<ShardedStore> {
  readonly moves: readonly Arrival[];
}

export function endedMoves(cluster: Store): readonly Arrival[] {
  const stops = new Map(
    cluster.outputs('stops').map((act) => [`${act.data.shard} ${act.data.number}`, act]),
  );
  return [...stops.values()].flatMap(({ node, data: { shard, number } }) => {
    const begins = cluster
      .outputs('serves')
      .filter(({ data }) => data.shard === shard && data.number === number);
    const served = new Map(begins.toReversed().map((act) => [act.node, act.event]));
    return begins[0]
      ? { shard, number, from: groupOf(node), to: groupOf(begins[0].node), served }
      : [];
  });
}

/** A kind of message confirms if each one of the run goes back to the old group of a move that it names, from a server that has got the shard. */
export function confirmationsOf(
  cluster: Store,
  ended: readonly Arrival[],
): readonly Confirmation[] {
  const servers = cluster.nodesOf('server');
  const all = cluster
    .sent(({ node, to }) => servers.includes(node) && servers.includes(to))
    .map((act) => ({
      ...act,
      moves: ended.filter(
        (move) =>
          groupOf(act.to) === move.from &&
          (move.served.get(act.node) ?? Infinity) <= act.event &&
          names(act.message, move),
      ),
    }));
  const others = new Set(
    all.flatMap(({ moves, message }) => (moves.length > 0 ? [] : [nameOf(message)])),
  );
  return all.filter(({ message }) => !others.has(nameOf(message)));
}

export function toldMove({ shard, number }: Arrival): string {
  return `shard ${shard} of configuration ${number}`;
}

/** Finds a move without any confirmation, among those of the shards whose values a server still keeps. */
export const unconfirmedMove: Explainer<ShardedStore> = (cluster, { sentence }) => {
  const [, keeper = '', shards = ''] =
    /of (s\d+) has \d+ characters, with the values? of shards? ([\d, ]+), which/.exec(sentence) ??
    [];
  const ended = endedMoves(cluster);
  const sent = confirmationsOf(cluster, ended);
  const confirmed = new Set(sent.flatMap(({ moves }) => moves));
  const move = ended.find(
    (one) =>
      one.from === groupOf(keeper) &&
      shards.split(', ').includes(String(one.shard)) &&
      !confirmed.has(one),
  );
  const [server, since = 0] = [...(move?.served ?? [])].at(-1) ?? [];
  const last = sent.findLast(({ node }) => groupOf(node) === move?.to);
  if (move === undefined || last?.moves[0] === undefined) return undefined;
  const never = `${server} began to serve ${toldMove(move)} at #${since}, and ${move.to} has never confirmed that move to ${move.from}`;
  const isBusy = last.atMs >= cluster.nowMs - 2 * TICK_MS;
  if (isBusy && last.moves.every(({ number }) => number <= move.number)) {
    return {
      sentence: `${never}. At the end, it is still busy with other moves: ${last.node} confirms ${toldMove(last.moves[0])} at #${last.event}`,
      at: last,
      advice:
        'Look whether a confirmation waits until others have ended. Then they queue up, and the test measures one second after the last move. In each tick, send the messages for all open confirmations, not only for the oldest.',
    };
  }
  const question = arrivals(cluster, group(cluster, move.from), group(cluster, move.to)).find(
    ({ node, event, message }) =>
      event > (move.served.get(node) ?? Infinity) && names(message, move),
  );
  if (question !== undefined) {
    return {
      sentence: `${never}, although ${question.node} got a message about it at #${question.event}`,
      at: question,
      advice: `Look at the conditions in the handler of #${question.event}. A group confirms a move each time it is asked: also if it is past that configuration, has passed the shard on, or has left.`,
    };
  }
  // Slow groups have confirmed no later move either.
  const isLater = (one: Arrival): boolean =>
    one.from === move.from && one.to === move.to && Math.min(...one.served.values()) >= since;
  const at = sent.find(({ moves }) => moves.some(isLater));
  const later = at?.moves.find(isLater);
  if (at === undefined || later === undefined) return undefined;
  return {
    sentence: `${never}. Nor has ${move.from} asked about it since. But ${at.node} confirmed ${toldMove(later)} at #${at.event}`,
    at,
    advice:
      'Each shard of each move needs its own confirmation. Look at the record that makes a server ask for one, or send one: keep a record for each shard and configuration, and go through all of them. That of another move must not replace it, even between the same groups.',
  };
};

/** Finds a group that has repeated a confirmation of `SHARD` in vain, and stopped on the reply to another confirmation. */
export const endedByAnotherReply: Explainer<ShardedStore> = (cluster, violation) => {
  if (!violation.sentence.includes('of g1 still keeps')) return undefined;
  const ended = endedMoves(cluster);
  const sent = confirmationsOf(cluster, ended);
  for (const move of ended.filter(({ shard, from }) => shard === SHARD && from === 'g1')) {
    const tries = sent.filter(({ moves }) => moves.includes(move));
    const last = tries.at(-1);
    if (last === undefined || isRecent(cluster, last)) continue;
    if (!tries.every((act) => isLost(cluster, act))) continue;
    const found = replyAfter(cluster, last, move, sent);
    if (found !== undefined) return found;
  }
  return undefined;
};

function replyAfter(
  cluster: Store,
  last: Confirmation,
  move: Arrival,
  sent: readonly Confirmation[],
): Finding<ShardedStore> | undefined {
  // A group that is asked for each confirmation keeps no record that a reply could remove.
  if (cluster.delivered(({ event }) => event === last.event).length > 0) return undefined;
  for (const other of sent
    .filter(({ event }) => event === last.event)
    .flatMap((act) => act.moves)) {
    const at = arrivals(cluster, group(cluster, other.from), alone(last.node)).find(
      ({ event, atMs, message }) =>
        event > last.event && atMs < last.atMs + TICK_MS && names(message, other),
    );
    if (at === undefined || other === move) continue;
    return {
      sentence: `All confirmations of ${toldMove(move)} were lost, and ${last.node} sent the last one at #${last.event}. Before its next tick, at #${at.event}, it got a reply of ${at.from} about another move: ${toldMove(other)}`,
      at,
      advice: `Look whether #${at.event} removes both confirmations. A reply ends only that of its own shard and configuration, so compare both. If it removes only that one, find the limit that ends the other: repeat a confirmation until it has its own reply.`,
    };
  }
  return undefined;
}
