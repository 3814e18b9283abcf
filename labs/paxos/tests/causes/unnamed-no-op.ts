// Part B: a replica has accepted a command that does nothing, and the next leader does not learn of that vote.

import type { DeliveredAct, Explainer, OutputAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween } from './restarts.ts';

type Said = OutputAct<ReplicatedLog>;

const FIND_THE_CONDITION =
  'Look for a condition that takes such a vote for none, such as a test for null.';

interface Omission {
  readonly vote: Said;
  /** The result of the vote, as a sentence. */
  readonly words: string;
  readonly advice: string;
}

export const unnamedNoOp: Explainer<ReplicatedLog> = (cluster, violation) => {
  const { votes, claims } = failedSlot(cluster, violation);
  const [claim] = claims;
  if (claim?.data.command !== null) return undefined;
  const noOps = votes.filter(({ event, data }) => event <= claim.event && data.command === null);
  const voters = new Set(noOps.map(({ node }) => node));
  if (voters.size < majority(cluster.nodesOf('replica').length)) return undefined;
  const at = votes.find(({ event, data }) => event > claim.event && data.command !== null);
  const [promise] = cluster.delivered(({ event }) => event === at?.event);
  if (at === undefined || promise === undefined || !isProposal(cluster, at, promise))
    return undefined;
  const found = ownVote(noOps, at) ?? foreignVote(cluster, noOps, at, promise);
  if (found === undefined) return undefined;
  const { vote, words, advice } = found;
  const crash = crashBetween(cluster, vote.node, vote.event - 1, at.event);
  const crashed = crash === undefined ? '' : `, and crashed at #${crash.event}`;
  const disk =
    crash === undefined
      ? ''
      : ` It may also be where you save the vote (#${vote.event}), or where onStart loads it with its ballot.`;
  return {
    sentence: `${violation.sentence.split('. ')[0]}. ${vote.node} accepted a no-op at #${vote.event}${crashed}. ${words}`,
    isWhole: true,
    at,
    advice: `${advice} ${FIND_THE_CONDITION}${disk}`,
  };
};

/** The replica has got an answer to its own message, and sends the command to several others. */
function isProposal(cluster: LogCluster, at: Said, answer: DeliveredAct<ReplicatedLog>): boolean {
  const [request] = cluster.delivered(({ event }) => event === answer.sentBy);
  const sent = cluster.sent(
    ({ event, message }) => event === at.event && partsAround(message, at.data).length > 0,
  );
  return request?.from === at.node && new Set(sent.map(({ to }) => to)).size > 1;
}

function ownVote(noOps: readonly Said[], at: Said): Omission | undefined {
  const vote = noOps.findLast(({ node }) => node === at.node);
  return (
    vote && {
      vote,
      words: `As the new leader, it passed over that vote, and proposed a command there (#${at.event})`,
      advice:
        'A new leader’s own promise names its votes, too. Check first that it compares the ballots of all promises. The highest wins, also if that vote is for a command that does nothing.',
    }
  );
}

function foreignVote(
  cluster: LogCluster,
  noOps: readonly Said[],
  at: Said,
  promise: DeliveredAct<ReplicatedLog>,
): Omission | undefined {
  const vote = noOps.findLast(({ node, event }) => node === promise.from && event < promise.sentBy);
  if (vote === undefined || !leavesOut(cluster, promise, vote)) return undefined;
  return {
    vote,
    words: `Its promise of #${promise.sentBy} names another slot, but not slot ${vote.data.slot}, and ${at.node} proposed a command there (#${at.event})`,
    advice:
      'A promise names each vote from the first slot that the candidate asks for, also a vote for a command that does nothing.',
  };
}

/** The promise numbers another vote of its sender. No message since the vote has the number of its slot. */
function leavesOut(cluster: LogCluster, promise: DeliveredAct<ReplicatedLog>, vote: Said): boolean {
  const isNumbered = ({ node, data }: Said): boolean =>
    node === vote.node &&
    partsAround(promise.message, data).some((part) => Object.values(part).includes(data.slot));
  if (!cluster.outputs('accepted').some(isNumbered)) return false;
  // A promise may come in pieces.
  const pieces = cluster.delivered(
    ({ node, from, event, sentBy }) =>
      node === promise.node && from === vote.node && sentBy >= vote.event && event <= promise.event,
  );
  const number = new RegExp(`\\b${vote.data.slot}\\b`);
  return !pieces.some(({ message }) => number.test(JSON.stringify(message)));
}
