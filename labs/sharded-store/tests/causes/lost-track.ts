// Explains a node that has lost track of a request or a move, while it goes on with other work.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, MASTERS } from '../../given.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { sendsUnasked, stopOf, unfinishedMoves } from './moves.ts';
import { alone, entries, group, isRecent, messages, toldSince } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** A master has answered a later request, and does nothing for an earlier one. */
export const passedOverRequest: Explainer<ShardedStore> = (cluster, violation) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || open === undefined) return undefined;
  const later = cluster.operations
    .slice(cluster.operations.indexOf(open))
    .find(({ node, answered }) => node === open.node && answered);
  if (!later || isRecent(cluster, entries(cluster, alone(open.node)).at(-1))) return undefined;
  return {
    sentence: `It has answered ${later.id}, which it got after ${open.id}`,
    advice:
      'Entries come out of the log in any order, so a later request says nothing about an earlier one. Keep each request open under its own id until its own entry comes back, and answer it then.',
  };
};

/** The old group sends a shard to a group that the move does not concern. */
export const sentToAThirdGroup: Explainer<ShardedStore> = (cluster, violation) => {
  // An earlier explainer has found that the old group sends the new one nothing about this move.
  const move = unfinishedMoves(cluster).find(({ shard, number }) =>
    violation.sentence.includes(`for shard ${shard} of configuration ${number}, and`),
  );
  if (violation.kind !== 'stalled' || !move?.from) return undefined;
  const toOwner = messages(cluster, group(cluster, move.from), group(cluster, move.to)).findLast(
    ({ message }) => names(message, move),
  );
  const at = cluster
    .sent(
      (act) =>
        act.to.startsWith('s') &&
        act.node.startsWith('s') &&
        groupOf(act.node) === move.from &&
        act.event > (toOwner?.event ?? Infinity) &&
        names(act.message, move),
    )
    .at(-1);
  if (at === undefined || [move.from, move.to].includes(groupOf(at.to))) return undefined;
  const third = groupOf(at.to);
  const latest = cluster.outputs('configuration').map(({ data }) => data);
  const later = latest.find((one) => one.number > move.number && one.shards[move.shard] === third);
  if (later === undefined) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. Configuration ${move.number} moves shard ${move.shard} from ${move.from} to ${move.to}. ${at.node} sent its last message about that move to ${third} (#${at.event}), which gets the shard only in configuration ${later.number}`,
    isWhole: true,
    at,
    advice:
      'Each move has its own new group, whatever later configurations say. Store that group with the copy when you give the shard away, and send the copy there.',
  };
};

/** The old group has sent other shards unasked, and does not send this one any more. */
export const noLongerSent: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  const stop = move && stopOf(cluster, move);
  if (violation.kind !== 'stalled' || !move?.from || !stop || !sendsUnasked(cluster))
    return undefined;
  const sent = messages(cluster, group(cluster, move.from), group(cluster, move.to));
  if (isRecent(cluster, sent.at(-1))) return undefined;
  return {
    sentence: 'Other moves have worked',
    advice: `Look whether ${stop.node} still has the copy of shard ${move.shard} after #${stop.event}. The entry with the confirmation of another move, or a copy of that entry, may have removed it: such an entry deletes the copy with its shard and its configuration, and nothing if that copy is gone. Another copy may also have replaced it, if both are stored under the same key. If the copy is there, ${move.from} has to send it until it is confirmed, also while it waits for a shard itself.`,
  };
};

/** A group that has left asks for no configuration, although a later one lets it join again. */
export const deafAfterLeaving: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (violation.kind !== 'stalled' || move === undefined) return undefined;
  const [servers, masters] = [group(cluster, move.to), group(cluster, MASTERS)];
  const numbers = messages(cluster, masters, servers).flatMap(({ message }) =>
    configurationsIn(message),
  );
  const known = cluster
    .outputs('configuration')
    .find(({ data }) => data.number === Math.max(...numbers))?.data;
  const question = messages(cluster, servers, masters).at(-1);
  if (!known || known.number >= move.number || known.groups.includes(move.to)) return undefined;
  if (question === undefined || isRecent(cluster, question)) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. The last configuration that a master has sent ${move.to} is number ${known.number}, which does not have that group. ${move.to} has sent nothing to a master${toldSince(cluster, question)}`,
    isWhole: true,
    at: question,
    advice: `A group that has left may join again. So its servers go on asking for the next configuration. Find the condition that keeps ${move.to} from asking.`,
  };
};

/** A client has got a reply of a server, has asked a master, and now waits without a timer. */
export const idleAfterRefusal: Explainer<ShardedStore> = (cluster, violation) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || violation.advice !== undefined || !open) return undefined;
  const heard = cluster.delivered(
    ({ node, atMs }) => node === open.node && atMs > open.invokedAtMs,
  );
  const reply = heard.findLast(({ from }) => from.startsWith('s'));
  const last = heard.at(-1);
  const hasTimer = cluster.pending().some((one) => one.kind === 'timer' && one.node === open.node);
  if (hasTimer || !reply || !last?.from.startsWith('m')) return undefined;
  return {
    sentence: `${open.node} got a reply of ${reply.from} at #${reply.event}, and one of ${last.from} at #${last.event}. It has no timer`,
    at: last,
    advice:
      'A group may refuse a command because it does not have the shard yet. The masters then tell the same configuration again. So keep the timer of the retry after a refusal, and cancel it only when the command has its result.',
  };
};
