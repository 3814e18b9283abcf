// Explains a copy that g1 keeps because the groups have stopped talking about its move.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { SHARD } from '../one-shard.ts';
import { arrivals, entries, group, isLost, isRecent, messages } from './traffic.ts';

/** For scenes in which the move of `SHARD` from g1 to g2 is the last one, and the network has healed. */
export const lastConfirmation: Explainer<ShardedStore> = (cluster, violation, { guide }) => {
  const begin = cluster.outputs('serves').findLast(({ data }) => data.shard === SHARD);
  if (!violation.sentence.includes('still keeps') || begin === undefined) return undefined;
  const [old, next] = [group(cluster, 'g1'), group(cluster, 'g2')];
  const [question, word] = [
    messages(cluster, old, next).at(-1),
    messages(cluster, next, old).at(-1),
  ];
  const first = cluster
    .outputs('serves')
    .find(({ data }) => data.shard === SHARD && data.number === begin.data.number);
  if (groupOf(begin.node) !== 'g2' || word === undefined || word.event < (first?.event ?? 0))
    return undefined;
  if (isRecent(cluster, word) || isRecent(cluster, question)) return undefined;
  const silence = `The groups send each other nothing any more. ${word.node} sent the last message of g2 at #${word.event}`;
  const advice = violation.advice ?? String(guide);
  if (isLost(cluster, word)) return { sentence: `${silence}, and it was lost`, at: word, advice };
  const at = arrivals(cluster, next, old).at(-1);
  const entry = entries(cluster, old).find(({ event }) => event === at?.event);
  // If the entry has reached the log, the confirmation has worked, and another field keeps the value.
  if (at === undefined || (entry !== undefined && !isLost(cluster, entry))) return undefined;
  const reaction = entry === undefined ? 'appended nothing' : 'appended an entry, which was lost';
  const reply = messages(cluster, old, next).find(({ event }) => event >= (first?.event ?? 0));
  return {
    sentence: `${silence}. ${at.node} got one at #${at.event}, and ${reaction}${reply === undefined || question === undefined ? '' : `. ${question.node} last sent g2 a message at #${question.event}`}`,
    at: question !== undefined && question.event > at.event ? question : at,
    advice,
  };
};
