// Part B: a replica that leads again takes a value for chosen at an answer to its earlier proposal.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { valueText } from '../vote-count.ts';
import { failedSlot } from './failed-slot.ts';
import { mayLackEffects } from './restarts.ts';

export const oldAnswerCounted: Explainer<ReplicatedLog> = (cluster, violation) => {
  const slot = failedSlot(cluster, violation);
  const [at] = slot.claims;
  if (at === undefined || mayLackEffects(cluster)) return undefined;
  const value = valueText(at.data.command);
  const votes = slot.votes.filter((act) => act.event <= at.event);
  const rival = votes.find(({ data }) => valueText(data.command) !== value);
  if (rival === undefined) return undefined;
  const same = votes.filter(({ data }) => valueText(data.command) === value);
  const earlier = same.filter((act) => act.event < rival.event);
  const later = same.filter((act) => act.event > rival.event);
  const needed = majority(cluster.nodesOf('replica').length);
  if ([earlier, later].some((some) => new Set(some.map(({ node }) => node)).size >= needed))
    return undefined;
  const [answer] = cluster.delivered((act) => act.event === at.event);
  const old = earlier.find((act) => act.event === answer?.sentBy);
  const again = later.find(({ node }) => node === at.node);
  if (old === undefined || again === undefined) return undefined;
  return {
    sentence: `${at.node} took ${value} for chosen at #${at.event}, when an answer arrived that ${old.node} had sent at #${old.event}. Since then ${rival.node} had accepted another value (#${rival.event}), and ${at.node} had proposed anew (#${again.event})`,
    at,
    advice:
      'Votes of different ballots make no majority together, even for the same value. Put the ballot into each answer, and count the answer only if that is your present ballot.',
  };
};
