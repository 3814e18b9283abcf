// Explains a command that its group refuses, although it serves the shard.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { servesIn } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import { stopOf, unfinishedMoves } from './moves.ts';
import { isRecent } from './traffic.ts';

/** A reply counts as a refusal if a server without the shard has sent the very same one. */
export const lastingRefusal: Explainer<ShardedStore> = (cluster, violation) => {
  const asked = commandsOf(cluster).find(({ answered }) => !answered);
  if (violation.kind !== 'stalled' || asked === undefined) return undefined;
  const [shard, open] = [shardOf(asked.request.key), unfinishedMoves(cluster)];
  if (open.some((move) => move.shard === shard)) return undefined;
  const owner = cluster.outputs('configuration').at(-1)?.data.shards[shard];
  const servers = cluster.nodesOf('server');
  const replies = cluster.sent(
    ({ node, to, atMs }) => servers.includes(node) && to === asked.node && atMs > asked.invokedAtMs,
  );
  const served = replies.filter(({ node, event }) => servesIn(cluster, node, shard, event));
  const [at] = served;
  if (at === undefined || groupOf(at.node) !== owner || !isRecent(cluster, served.at(-1)))
    return undefined;
  // A reply with an empty text may be a result, too.
  if (valuesIn(at.message).includes('')) return undefined;
  if (!served.every(({ message }) => isSame(message, at.message))) return undefined;
  const refusals = replies.filter(
    (act) => act.event < at.event && !served.includes(act) && isSame(act.message, at.message),
  );
  const own = refusals.find(({ node }) => groupOf(node) === owner);
  const refusal = own ?? refusals[0];
  const waiting = open.find(
    (move) =>
      [move.from, move.to].includes(owner) &&
      (move.to === owner || stopOf(cluster, move) !== undefined),
  );
  if (refusal === undefined || (own ?? waiting) === undefined) return undefined;
  const facts = [
    `this did not happen within ${violation.withinMs} ms: ${violation.goal}`,
    `At #${at.event}, ${at.node} serves shard ${shard} and refuses the command, and ${owner} does so on every later try`,
    `${refusal.node} had sent the same reply at #${refusal.event}, when it did not serve the shard`,
  ];
  const advice = [];
  if (waiting !== undefined) {
    facts.push(`Shard ${waiting.shard} is still on its way from ${waiting.from} to ${waiting.to}`);
    advice.push(
      `Look whether that move keeps ${owner} from performing the command. A shard is served, or it is awaited: that is a state of each shard, and not of the whole group.`,
    );
  }
  if (own !== undefined) {
    advice.push(
      `A refusal holds for one try only: the shard may come before the next one. Look whether ${own.node} stored the refusal at #${own.event}, as the client’s answer or in another field. Store nothing when you refuse, and decide anew each time.`,
    );
  }
  return { sentence: facts.join('. '), isWhole: true, at, advice: advice.join(' ') };
};

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(valuesIn(one)) === JSON.stringify(valuesIn(other));
}
