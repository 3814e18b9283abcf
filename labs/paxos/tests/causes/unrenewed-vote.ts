// Part B: a leader counts its own vote of an old ballot, because it proposes the same command again.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';

export const unrenewedVote: Explainer<ReplicatedLog> = (cluster, violation) => {
  const slot = failedSlot(cluster, violation);
  const [at] = slot.claims;
  if (at === undefined) return undefined;
  const value = valueText(at.data.command);
  const votes = slot.votes.filter((act) => act.event <= at.event);
  const own = votes.findLast(({ node }) => node === at.node);
  if (own === undefined || valueText(own.data.command) !== value) return undefined;
  const later = votes.filter((act) => act.event > own.event);
  const rival = later.find(({ data }) => valueText(data.command) !== value);
  if (rival === undefined) return undefined;
  const voters = new Set(
    later
      .filter((act) => act.event > rival.event && valueText(act.data.command) === value)
      .map(({ node }) => node),
  );
  if (voters.size !== majority(cluster.nodesOf('replica').length) - 1) return undefined;
  const isSavedAgain = cluster.acts.some(
    (act) =>
      act.kind === 'wrote' &&
      act.node === at.node &&
      act.event > rival.event &&
      act.event < at.event &&
      partsAround(act.value, at.data).length > 0,
  );
  if (isSavedAgain) return undefined;
  return {
    sentence: `${at.node} took ${value} for chosen at #${at.event}, and needed its own vote of #${own.event} for that. ${rival.node} had accepted ${valueText(rival.data.command)} since (#${rival.event}), and ${at.node} had not saved its vote again`,
    at,
    advice:
      'A leader that counts its own vote has to cast it in the new ballot and save it, also for the same command. With the old ballot, that vote loses against a later one.',
  };
};
