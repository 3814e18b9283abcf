// Explains a failure of B71 that has nothing to do with the ballots of its scene.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { logLaws } from '../log-laws.ts';
import { valueText, votesAreCounted } from '../vote-count.ts';

/** A command took effect twice, or out of its order, while each slot has a single value. */
export const besideTheVotes: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule === votesAreCounted.rule) return undefined;
  const values = new Map<number, string>();
  for (const { data } of [...cluster.outputs('chosen'), ...cluster.outputs('applied')]) {
    const value = valueText(data.command);
    if ((values.get(data.slot) ?? value) !== value) return undefined;
    values.set(data.slot, value);
  }
  const advice = logLaws.find(({ rule }) => rule === violation.rule)?.advice;
  return advice === undefined ? undefined : { advice };
};

/** Too few replicas have ever voted for a value. An overtaken ballot does not explain that: its votes are cast, and then replaced. */
export const tooFewVotes: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const votes = cluster.outputs('accepted');
  if (kind !== 'invariant' || votes.length === 0) return undefined;
  const needed = majority(cluster.nodesOf('replica').length);
  for (const at of cluster.outputs('chosen')) {
    const { slot, command } = at.data;
    const voters = votes
      .filter(({ data }) => data.slot === slot && valueText(data.command) === valueText(command))
      .map(({ node }) => node);
    if (new Set([at.node, ...voters]).size >= needed) continue;
    return {
      sentence: `Fewer than ${needed} replicas have ever accepted the value that ${at.node} took for chosen at #${at.event}`,
      at,
      advice: `Look at the message that arrived at #${at.event}, if any. If it is a vote, count each replica once, for its slot and ballot, and wait for a majority. If it says that the slot is chosen, the own vote of ${at.node} may be for another value: it tells the chosen one only if it is of the ballot that chose it. And a leader that has learned another value than it proposed must not vouch for its proposal any more.`,
    };
  }
  return undefined;
};
