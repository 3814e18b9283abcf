// Part G. An append is missing after its shard has moved.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { FIRST_CONFIGURATION, shardOf } from '../../given.ts';

export const movedKey: Explainer<Transactions> = ({ acts }, { sentence }) => {
  const key = /(?:read|both found) ([\w-]+) (?:without|as)/.exec(sentence)?.[1];
  if (key === undefined) return undefined;
  const shard = shardOf(key);
  let group = FIRST_CONFIGURATION.shards[shard];
  const moves: string[] = [];
  for (const act of acts) {
    if (act.kind !== 'requested' || act.request.kind !== 'assign') continue;
    const next = act.request.shards[shard];
    if (next !== group) moves.push(`from ${group} to ${next} in #${act.event}`);
    group = next;
  }
  if (moves.length === 0) return undefined;
  return {
    sentence: `The master moved the shard of ${keyText(key)} ${moves.slice(-3).join(', and ')}`,
    advice:
      'A group takes the configurations one by one, and the next only when it waits for no shard. It serves or hands over a shard only after that shard has arrived, with all its lists and locks. The old group stops serving it at the move. A late copy of a handover changes nothing.',
  };
};
