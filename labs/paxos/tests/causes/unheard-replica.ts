// Part B: a replica leads without a slot that the others deleted before they had heard from it.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { removalOf } from './lost-slots.ts';

export const deletedUnheard: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const applied = cluster.outputs('applied');
  const [first] = applied;
  if (kind === 'expectation' || first === undefined) return undefined;
  const { slot } = first.data;
  const removals = applied
    .filter(
      ({ data }) => data.slot === slot && valueText(data.command) === valueText(first.data.command),
    )
    .map(({ node, data }) => removalOf(cluster, node, data));
  const [at] = removals;
  if (at === undefined || removals.includes(undefined)) return undefined;
  // The leader is the first to know that a slot is chosen. A follower that is stuck holds up no client.
  const chosen = cluster.outputs('chosen');
  const latest = chosen.find(({ data }) => data.slot === chosen.at(-1)?.data.slot);
  const rival = chosen.find(
    ({ data }) => data.slot === slot && valueText(data.command) !== valueText(first.data.command),
  );
  const leader = (kind === 'stalled' ? latest : rival)?.node;
  if (leader === undefined) return undefined;
  if (kind === 'stalled' && applied.some(({ node }) => node === leader)) return undefined;
  const contacts = cluster.delivered(({ node, from, event, message }) =>
    node === leader
      ? partsAround(message, first.data).length > 0
      : node === at.node && from === leader && event <= at.event,
  );
  if (contacts.length > 0) return undefined;
  return {
    sentence: `${leader} has led, and ${valueText(first.data.command)} of slot ${slot} never reached it. ${at.node} took that command off its disk at #${at.event}, before any message of ${leader} had arrived there`,
    at,
    advice: `Delete a slot only when every replica has said that it has applied it. Count a replica that you have never heard from as one that has applied nothing. If you delete sooner, ${leader} needs your whole store.`,
  };
};
