// Part B: a slot gets a second value from a replica that had not applied it when the others deleted it.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { failedSlot } from './failed-slot.ts';
import { removalOf } from './lost-slots.ts';
import { mayLackEffects } from './restarts.ts';

export const deletedBeforeApplied: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (mayLackEffects(cluster)) return undefined;
  const claims = failedSlot(cluster, violation).said.filter(({ output }) => output !== 'accepted');
  const [claim] = claims;
  if (claim === undefined) return undefined;
  const value = valueText(claim.data.command);
  const rival = claims.find(({ data }) => valueText(data.command) !== value);
  if (rival === undefined) return undefined;
  const knowers = claims.filter((act) => act.event < rival.event);
  if (knowers.some(({ node }) => node === rival.node)) return undefined;
  for (const { node, output, data, event: appliedAt } of knowers) {
    const at = output === 'applied' ? removalOf(cluster, node, data) : undefined;
    if (at === undefined || at.event < appliedAt || at.event > rival.event) continue;
    return {
      sentence: `${node} took ${value} off its disk at #${at.event}, and ${rival.node} had not applied slot ${data.slot} by then`,
      at,
      advice: `A promise cannot name a deleted slot. Delete a slot only when every replica has said that it has applied it. Check the number that stands for ${rival.node}: it is its last slot before a gap, not the highest that it has accepted or knows to be chosen. If you delete sooner, ${rival.node} needs your whole store before it proposes.`,
    };
  }
  return undefined;
};
