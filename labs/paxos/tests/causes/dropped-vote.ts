// Part B: a new leader proposes another value for a slot in which it has voted for the chosen one.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';

/** Whether a replica gets a reply in this event, and turns to several others. A candidate does so at its last promise. */
export function takesOver(cluster: LogCluster, event: number): boolean {
  const [reply] = cluster.delivered((act) => act.event === event);
  const [question] = cluster.delivered((act) => act.event === reply?.sentBy);
  const receivers = new Set(cluster.sent((act) => act.event === event).map(({ to }) => to));
  return question !== undefined && question.from === reply?.node && receivers.size > 1;
}

export const droppedVote: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const last = cluster.outputs().find((act) => act.event === event);
  if (kind !== 'invariant' || last === undefined || mayLackEffects(cluster)) return undefined;
  const claim = cluster.outputs('chosen').find(({ data }) => data.slot === last.data.slot);
  if (claim === undefined) return undefined;
  const { slot, command } = claim.data;
  const value = valueText(command);
  const votes = cluster.outputs('accepted').filter(({ data }) => data.slot === slot);
  const at = votes.find((act) => act.event > claim.event && valueText(act.data.command) !== value);
  if (at === undefined || !takesOver(cluster, at.event)) return undefined;
  const own = votes.findLast((act) => act.node === at.node && act.event < at.event);
  if (own === undefined || valueText(own.data.command) !== value) return undefined;
  const saved =
    crashBetween(cluster, at.node, own.event, at.event) === undefined
      ? ''
      : ` It has restarted since that vote, so it needs the vote and its ballot from the disk: look at the writes of #${own.event}, and at onStart.`;
  return {
    sentence: `${at.node} is the new leader at #${at.event}, and has passed over its own vote of #${own.event}`,
    at,
    advice: `A candidate that counts its own promise also counts its own votes. For each slot, compare them with those in the other promises, and propose the value with the highest ballot.${saved}`,
  };
};
