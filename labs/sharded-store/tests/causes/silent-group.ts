// Explains a stuck move in which the new group does not ask for the shard: it lacks the configuration, or the old group sends shards unasked.

import type { Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS } from '../../given.ts';
import type { Store } from '../store.ts';
import { firstOfChain, type Move, stopOf, stuckMove, unfinishedMoves } from './stuck-move.ts';
import { arrivals, group, isRecent, messages, type Party, toldSince } from './traffic.ts';

/** Replaces the cause that `stuckMove` has given, if the run shows a better one. */
export const silentGroup: Explainer<ShardedStore> = (cluster, { sentence }) => {
  const open = unfinishedMoves(cluster);
  for (const wanted of open) {
    const given = stuckMove(cluster, wanted.shard);
    if (given === undefined || given.isCertain || !sentence.includes(given.sentence)) continue;
    const move = firstOfChain(cluster, wanted, open);
    const stop = stopOf(cluster, move);
    if (stop === undefined) return undefined;
    const [old, next] = [group(cluster, groupOf(stop.node)), group(cluster, move.to)];
    const found = uninformed(cluster, next, move) ?? notSent(cluster, old, next, move);
    if (found === undefined) return undefined;
    const cause = `${stop.node} stopped serving shard ${move.shard} in configuration ${move.number} (#${stop.event}), and ${move.to} has not output 'serves' for it with that number. ${found.sentence}`;
    return {
      sentence: sentence.replace(given.sentence, () => cause),
      isWhole: true,
      at: found.at !== undefined && found.at.event > stop.event ? found.at : stop,
      advice: found.advice,
    };
  }
  return undefined;
};

/** Finds a group that has stopped asking the masters before they made the configuration of a move. */
function uninformed(cluster: Store, next: Party, move: Move): Finding<ShardedStore> | undefined {
  const masters = group(cluster, MASTERS);
  const question = messages(cluster, next, masters).at(-1);
  const heard = arrivals(cluster, masters, next).at(-1);
  if (Math.max(question?.event ?? 0, heard?.sentBy ?? 0) >= move.made.event) return undefined;
  return {
    sentence: `${next.name} does not know that configuration: it has sent nothing to a master${toldSince(cluster, question)}`,
    advice:
      'A server that waits for no shard asks the masters for the next configuration, also if it has no shards or its group has left. Find the condition that keeps it from asking.',
  };
}

/** Follows a shard from the old group, in code in which the new group does not ask for it. */
function notSent(
  cluster: Store,
  old: Party,
  next: Party,
  { shard, number }: Move,
): Finding<ShardedStore> | undefined {
  if (!sendsUnasked(cluster)) return undefined;
  const duty = `${old.name} has to keep each shard that it gave away, and to send it to the group of that move until that group has it in its log. This holds in later configurations, too, and while ${old.name} waits for a shard itself.`;
  const last = messages(cluster, old, next).at(-1);
  if (last === undefined || !isRecent(cluster, last)) {
    const sentence = `${old.name} has sent nothing to ${next.name}${toldSince(cluster, last)}`;
    return { sentence, advice: duty, ...(last && { at: last }) };
  }
  return {
    sentence: `${old.name} still sends to ${next.name} (#${last.event})`,
    at: last,
    advice: `Look whether such a message has shard ${shard} of configuration ${number}. If so, find out why ${next.name} does not take it. If not: ${duty}`,
  };
}

/** Whether some group has got a shard without any message to the old group since the change. */
function sendsUnasked(cluster: Store): boolean {
  const [made, served] = [cluster.outputs('configuration'), cluster.outputs('serves')];
  return cluster.outputs('stops').some(({ node, data: { shard, number } }) => {
    const change = made.find(({ data }) => data.number === number);
    const end = served.find(({ data }) => data.shard === shard && data.number === number);
    if (change === undefined || end === undefined) return false;
    const [old, next] = [group(cluster, groupOf(node)), group(cluster, groupOf(end.node))];
    const isDuring = ({ event }: { event: number }): boolean =>
      event > change.event && event < end.event;
    return (
      arrivals(cluster, old, next).some(isDuring) && !messages(cluster, next, old).some(isDuring)
    );
  });
}
