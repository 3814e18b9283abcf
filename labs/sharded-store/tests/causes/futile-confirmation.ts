// Explains a copy that stays although its confirmation arrives again and again.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { confirmationsOf, endedMoves, toldMove } from './confirmations.ts';
import { group, isRecent, messages } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** A deletion that goes through the log needs far less time. */
const SETTLED_MS = 500;

/** For scenes without faults. The old group still speaks of the move, so it has kept its record of it. */
export const futileConfirmation: Explainer<ShardedStore> = (cluster, { sentence, advice }) => {
  const keeper = /of (s\d+) has \d+ characters, with the value/.exec(sentence)?.[1];
  if (keeper === undefined || advice !== undefined) return undefined;
  const ended = endedMoves(cluster);
  const sent = confirmationsOf(cluster, ended);
  for (const move of ended.filter(({ from }) => from === groupOf(keeper))) {
    const first = sent.find(({ moves, to }) => to === keeper && moves.includes(move));
    if (first === undefined || first.atMs > cluster.nowMs - SETTLED_MS) continue;
    const question = messages(cluster, group(cluster, move.from), group(cluster, move.to)).findLast(
      ({ message }) => names(message, move),
    );
    const last = sent.findLast(({ moves }) => moves.includes(move));
    if (question === undefined || !isRecent(cluster, question) || !isRecent(cluster, last))
      continue;
    const [at] = cluster.delivered(({ sentBy, node }) => sentBy === first.event && node === keeper);
    if (at === undefined || question.atMs < at.atMs + SETTLED_MS) continue;
    return {
      sentence: `${keeper} got the confirmation of ${toldMove(move)} at #${at.event}, but ${question.node} still sends ${move.to} a message about that move at #${question.event}`,
      at,
      advice: `The confirmation arrives, and has no effect. Follow it from #${at.event} to the line in onEntry that deletes the copy. That line looks for the shard and the configuration that the confirmation names, also if the group has gone on to a later configuration.`,
    };
  }
  return undefined;
};
