// Explains a node that acts before its log allows it, and a write that waits for another shard.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { blamedMove } from './move-steps.ts';
import { arrivals, group, isRecent } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** A master names an old configuration as the latest, and has not read the entry of the newer one yet. */
export const unreadChange: Explainer<ShardedStore> = (cluster, { sentence }) => {
  const number = /a master has answered a change with configuration (\d+)/.exec(sentence)?.[1];
  const answer = cluster.responses().at(-1);
  if (number === undefined || answer === undefined) return undefined;
  // One event may bring several entries, so the order of the acts counts.
  const knows = cluster.acts
    .slice(0, cluster.acts.indexOf(answer))
    .some(
      (act) =>
        act.kind === 'output' && act.node === answer.node && act.data.number === Number(number),
    );
  if (knows) return undefined;
  return {
    sentence: `${answer.node} had not output configuration ${number} yet`,
    advice:
      'A master may be behind its log, and an entry of another request may be older than the query. Answer a query only when the entry with its own id comes out of the log.',
  };
};

/** The new group has acted in a later configuration, and names the awaited shard with such a number only. */
export const leftBehindShard: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (violation.kind !== 'stalled' || !move?.from) return undefined;
  const { shard, number, from, to } = move;
  const later = [...cluster.outputs('serves'), ...cluster.outputs('stops')].filter(
    ({ node, data }) => groupOf(node) === to && data.number > number,
  );
  const requests = arrivals(cluster, group(cluster, to), group(cluster, from)).filter((act) =>
    isRecent(cluster, act),
  );
  if (requests.some(({ message }) => names(message, move))) return undefined;
  for (const { node, event, output, data } of later) {
    const at = requests.findLast(({ message }) => names(message, { shard, number: data.number }));
    if (at === undefined) continue;
    return {
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. Configuration ${number} moves shard ${shard} from ${from} to ${to}, and ${to} has gone on without that shard: ${node} output '${output}' with number ${data.number} at #${event}. Its latest messages to ${from} have the shard with that number (#${at.event}), and none has it with number ${number}`,
      isWhole: true,
      at,
      advice: `${from} keeps the copy under the number of its move. Take the next configuration in onEntry only when all shards of the present one have come, even if the next one leaves them alone.`,
    };
  }
  return undefined;
};

/** For D1, in which the group has served the shard before it gets the write. */
export const heldUpWrite: Explainer<ShardedStore> = (_cluster, { sentence, advice }) =>
  advice === undefined && /g\d has this shard, and (waits for|keeps)/.test(sentence)
    ? {
        advice:
          'The group has answered a get from this shard, so it has the data. Find the condition that holds this write up while another shard is on its way. Only the shard of the command decides whether the group performs it.',
      }
    : undefined;
