// Part B: a replica knows the chosen value of a slot, and tells another replica of its own old vote.

import type { Explainer, OutputAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { crashBetween } from './restarts.ts';

export const oldVoteSentAsChosen: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const [arrival] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || arrival === undefined) return undefined;
  const { from, sentBy, message } = arrival;
  const chosen = cluster.outputs('chosen');
  for (const at of chosen.filter((act) => act.event === event)) {
    const isEarlier = (act: OutputAct<ReplicatedLog>): boolean =>
      act.node === from && act.data.slot === at.data.slot && act.event < sentBy;
    const known = chosen.findLast(isEarlier);
    const vote = cluster.outputs('accepted').findLast(isEarlier);
    const value = valueText(at.data.command);
    if (known === undefined || valueText(known.data.command) === value) continue;
    if (vote === undefined || valueText(vote.data.command) !== value) continue;
    if (partsAround(message, at.data).length === 0) continue;
    if (crashBetween(cluster, from, known.event - 1, sentBy) !== undefined) continue;
    return {
      sentence: `${from} had known since #${known.event} that ${valueText(known.data.command)} is chosen. Its message of #${sentBy} named its own vote of #${vote.event} instead`,
      at,
      advice:
        'Your own vote may be of a ballot that has lost. Keep the chosen value of each slot, and send that to a replica that has missed it. If the message repeats a proposal, drop your open proposals when their ballot ends.',
    };
  }
  return undefined;
};
