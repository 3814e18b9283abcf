// Part B: a replica is told the chosen value of a slot, and takes its own old vote for it.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';

export const ownVoteTaken: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const [arrival] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || arrival === undefined) return undefined;
  const chosen = cluster.outputs('chosen');
  for (const at of chosen.filter((act) => act.event === event)) {
    const { slot, command } = at.data;
    const value = valueText(command);
    const first = chosen.find(({ data }) => data.slot === slot);
    const vote = cluster
      .outputs('accepted')
      .findLast(({ node, data }) => node === at.node && data.slot === slot);
    if (first === undefined || valueText(first.data.command) === value) continue;
    if (vote === undefined || vote.event === event || valueText(vote.data.command) !== value)
      continue;
    const names = ({ data }: typeof at): boolean => partsAround(arrival.message, data).length > 0;
    if (!names(first) || names(at)) continue;
    return {
      sentence: `At #${event}, a message of ${arrival.from} named ${valueText(first.data.command)}, and ${at.node} took its own vote of #${vote.event} for chosen`,
      at,
      advice:
        'Your own vote may be of a ballot that has lost. When a message names the chosen value of a slot, take the value of that message.',
    };
  }
  return undefined;
};
