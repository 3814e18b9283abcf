// Part B: a client waits for a command that is chosen. Its retries are harmless, so the events end at that choice.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';

export const endAtTheChoice: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { kind, sentence, advice, noticedAt } = violation;
  const slot = Number(/That command is chosen for slot (\d+)/.exec(sentence)?.[1]);
  if (kind !== 'stalled' || advice === undefined || noticedAt !== undefined) return undefined;
  const chosen = cluster.outputs('chosen');
  const choice = chosen.find(({ data }) => data.slot === slot);
  if (choice === undefined) return undefined;
  const own = chosen.filter(({ node }) => node === choice.node);
  const applied = cluster.outputs('applied').filter(({ node }) => node === choice.node);
  const last = Math.max(0, ...applied.map(({ data }) => data.slot));
  const next = own.findLast(({ data }) => data.slot === last + 1);
  const noOp =
    next?.data.command === null
      ? `. It has applied no command after slot ${last}, and learned at #${next.event} that slot ${last + 1} holds a no-op`
      : '';
  return {
    sentence: `Slot ${slot} was chosen at #${choice.event}, as ${choice.node} knows${noOp}`,
    at: choice,
    advice,
  };
};
