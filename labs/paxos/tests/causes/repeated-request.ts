// Part B: a replica goes back to its vote of a lower ballot, because an old leader repeats its request. A report that ends at
// that vote blames the repetition. So this one ends at the vote that should have kept the replica from it.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';

export const endAtTheHigherVote: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { event, sentence, advice } = violation;
  if (advice === undefined || !sentence.includes(`At #${event} it accepted`)) return undefined;
  const votes = cluster.outputs('accepted');
  for (const vote of votes.filter((act) => act.event === event)) {
    const earlier = votes.filter(
      (act) => act.node === vote.node && act.data.slot === vote.data.slot && act.event < vote.event,
    );
    const isSame = ({ data }: typeof vote): boolean =>
      valueText(data.command) === valueText(vote.data.command);
    const at = earlier.at(-1);
    if (at !== undefined && !isSame(at) && earlier.some(isSame)) return { at, advice };
  }
  return undefined;
};
