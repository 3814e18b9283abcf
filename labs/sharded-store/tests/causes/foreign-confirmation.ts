// Explains a stuck move whose old group has asked a wrong group for the confirmation.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { blamedMove } from './move-steps.ts';
import { stopOf } from './moves.ts';
import { arrivals, entries, group } from './traffic.ts';
import { names } from './withheld-shard.ts';

export const foreignConfirmation: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  const stop = move && stopOf(cluster, move);
  if (violation.kind !== 'stalled' || !move?.from || stop === undefined) return undefined;
  const old = group(cluster, move.from);
  const others = {
    name: 'the other servers',
    nodes: cluster.nodesOf('server').filter((node) => groupOf(node) !== move.to),
  };
  const appended = new Set(entries(cluster, old).map(({ event }) => event));
  const questions = arrivals(cluster, old, others).filter(
    ({ sentBy, message }) => sentBy >= stop.event && names(message, move),
  );
  for (const at of arrivals(cluster, others, old)) {
    const question = questions.find(({ event }) => event === at.sentBy);
    if (question === undefined || !appended.has(at.event) || !names(at.message, move)) continue;
    const asked = `${groupOf(at.from) === move.from ? 'its own group ' : ''}${groupOf(at.from)}`;
    return {
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. Configuration ${move.number} moves shard ${move.shard} to ${move.to}, which still waits for it. At #${question.sentBy}, ${question.from} sent a message about that move to ${at.from}, which is of ${asked}. ${at.from} replied at #${at.sentBy}, and ${at.node} appended an entry on the reply at #${at.event}`,
      isWhole: true,
      at,
      advice: `If that entry deletes the copy, ${move.from} has asked the wrong group: only ${move.to} can confirm this move. Store with each copy the group that it is for, and ask that one. An earlier or later owner of the shard may be past configuration ${move.number} while ${move.to} still waits.`,
    };
  }
  return undefined;
};
