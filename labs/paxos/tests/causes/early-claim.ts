// Part B: the first replica that calls a value chosen cannot have heard of a majority of votes.

import type { Act, Explainer, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { mayLackEffects } from './restarts.ts';

const COUNT =
  'Count the votes of each slot and ballot in a new set of names, and compare with majority(…) of all replicas, the leader included.';

const TOLD =
  'A leader tells others only of slots that it knows to be chosen. If a heartbeat says how far the log is chosen, it names the last such slot before a gap, not the last one proposed. A request to accept says nothing about that.';

const NO_VOTE =
  "A replica that says it has accepted replaces its older vote for the slot, and says output('accepted', …). A refusal is no vote.";

/** A request with the value that has reached another replica than the voters, whose reply came before the claim. */
function answerWithoutVote(
  cluster: LogCluster,
  claim: OutputAct<ReplicatedLog>,
  voters: ReadonlySet<NodeId>,
  proposedAt: number,
): Act<ReplicatedLog> | undefined {
  const replies = cluster.delivered(
    ({ node, event }) => node === claim.node && event <= claim.event,
  );
  const answered = new Set(replies.map(({ sentBy }) => sentBy));
  return cluster
    .delivered(
      ({ node, from, event, message }) =>
        event > proposedAt &&
        from === claim.node &&
        !voters.has(node) &&
        answered.has(event) &&
        partsAround(message, claim.data).length > 0,
    )
    .at(-1);
}

export const earlyClaim: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (mayLackEffects(cluster)) return undefined;
  const replicas = cluster.nodesOf('replica').length;
  const { votes, claims } = failedSlot(cluster, violation);
  for (const at of claims) {
    const value = valueText(at.data.command);
    // A replica that knows the chosen value may confirm another one without the output `accepted`.
    if (claims.some((one) => one.event < at.event && cluster.happenedBefore(one, at))) continue;
    const heard = votes.filter(
      (vote) => valueText(vote.data.command) === value && cluster.happenedBefore(vote, at),
    );
    const voters = new Set([...heard.map(({ node }) => node), at.node]);
    const [first] = heard;
    if (first === undefined || voters.size >= majority(replicas)) continue;
    const [arrival] = cluster.delivered((act) => act.event === at.event);
    const answer = answerWithoutVote(cluster, at, voters, first.event);
    // The first voter may be an old leader, which answers the request of the present one.
    const isAsked = cluster
      .delivered((act) => act.event === arrival?.sentBy && act.from === at.node)
      .some(({ message }) => partsAround(message, at.data).length > 0);
    const isTold = arrival?.from === first.node && first.node !== at.node && !isAsked;
    const took = `${at.node} took ${value} for chosen at #${at.event}`;
    const needs = `That needs ${majority(replicas)} of ${replicas} votes, and it can have known only of ${[...voters].join(' and ')}`;
    if (answer !== undefined && !isTold) {
      return {
        sentence: `${took}. ${needs}. ${answer.node} answered its request at #${answer.event} without accepting that value`,
        at,
        advice: `${NO_VOTE} ${COUNT}`,
      };
    }
    return {
      sentence: isTold
        ? `${took}, at a message of ${first.node}, which had not done so itself. ${needs}`
        : `${took}. ${needs}`,
      at,
      advice: `${isTold ? TOLD : COUNT} The tests see a vote by its output('accepted', …).`,
    };
  }
  return undefined;
};
