// Part B: a leader proposes another value for a chosen slot, and no message has told it of the chosen one.

import type { Explainer, Finding, OutputAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { removalOf } from './lost-slots.ts';
import { crashBetween } from './restarts.ts';

type Said = OutputAct<ReplicatedLog>;

export const uninformedLeader: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes, claims } = failedSlot(cluster, violation);
  const [claim] = claims;
  if (claim === undefined) return undefined;
  const value = valueText(claim.data.command);
  const held = votes.filter(
    (act) => act.event <= claim.event && valueText(act.data.command) === value,
  );
  const holders = new Map(held.map((vote) => [vote.node, vote]));
  if (holders.size < majority(cluster.nodesOf('replica').length)) return undefined;
  // The first vote for another value may be of an old ballot, which does no harm.
  for (const at of votes) {
    if (at.event <= claim.event || valueText(at.data.command) === value || holders.has(at.node))
      continue;
    const found = untoldProposal(cluster, at, claim, holders);
    if (found !== undefined) return found;
  }
  return undefined;
};

/** @param holders the votes that have chosen the value of the claim */
function untoldProposal(
  cluster: LogCluster,
  at: Said,
  claim: Said,
  holders: ReadonlyMap<string, Said>,
): Finding<ReplicatedLog> | undefined {
  const value = valueText(claim.data.command);
  const arrivals = cluster.delivered((act) => act.event <= at.event);
  const causes = new Map(arrivals.map((act) => [act.event, act]));
  // A follower answers only the sender. And a replica that passes a vote on has got its command from another one.
  const receivers = new Set(cluster.sent((act) => act.event === at.event).map(({ to }) => to));
  const cause = causes.get(at.event);
  const isAsked =
    cause !== undefined &&
    cluster.nodesOf('replica').includes(cause.from) &&
    causes.get(cause.sentBy)?.from !== at.node;
  if (receivers.size < 2 || isAsked) return undefined;
  // The client repeats its request, and an earlier slot may hold an equal command. Neither tells of this slot.
  const since = Math.min(...[...holders.values()].map((vote) => vote.event));
  const carriers = arrivals.filter(
    ({ from, sentBy, message }) =>
      cluster.nodesOf('replica').includes(from) &&
      sentBy >= since &&
      partsAround(message, claim.data).length > 0,
  );
  // The code may send commands in another form.
  if (!carriers.some(({ node, from }) => holders.has(node) && holders.has(from))) return undefined;
  if (carriers.some(({ node }) => node === at.node)) return undefined;
  const replies = arrivals.filter(
    ({ node, from, sentBy }) =>
      node === at.node &&
      causes.get(sentBy)?.from === node &&
      sentBy > (holders.get(from)?.event ?? Infinity),
  );
  // A voter that has deleted the slot cannot name it, whatever its promise does.
  const removals = new Map(
    [...holders].map(([node, { data }]) => [node, removalOf(cluster, node, data)]),
  );
  const reply =
    replies.find(({ from, sentBy }) => sentBy >= (removals.get(from)?.event ?? Infinity)) ??
    replies[0];
  const vote = reply && holders.get(reply.from);
  if (reply === undefined || vote === undefined) return undefined;
  if (crashBetween(cluster, vote.node, vote.event - 1, at.event) !== undefined) return undefined;
  const sentence = `${at.node} proposed its value at #${at.event}, and no replica had brought it ${value}. ${vote.node} had accepted that command at #${vote.event}, and has answered ${at.node} since, at #${reply.sentBy}`;
  const name = `A promise names each vote and each chosen value from the first slot that the candidate has not applied, also if ${vote.node} itself has applied that slot. Check that bound on both sides.`;
  const count = `If ${vote.node} has not promised, check that ${at.node} counts only the promises for its present ballot.`;
  const removal = removals.get(vote.node);
  if (removal === undefined || removal.event > reply.sentBy)
    return { sentence, advice: `${name} ${count}` };
  return {
    sentence: `${sentence}. It had taken the command off its disk at #${removal.event}`,
    advice: `A promise cannot name a deleted slot. Delete a slot only when every replica has said that it has applied it. If you delete sooner, say so in your promise: ${at.node} needs your whole store before it proposes.`,
  };
}
