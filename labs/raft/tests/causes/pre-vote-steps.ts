// Finds a server that breaks a rule of PreVote, or that is wrong about a leader that it has heard (part E1).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, majority } from '../../given.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, type Got, gotIn, type Sent, sentIn } from './steps.ts';
import type { Step, StepCheck, WrongStep } from './steps.ts';
import { isBehind } from '../vote-rules.ts';

export function preVoteSteps(cluster: RaftCluster): StepCheck {
  /** The latest term that each server has a reason to be in. */
  const terms = new Map<NodeId, number>();
  return (step) => {
    const wrong = wrongReply(step) ?? electedByPreVotes(step);
    if (wrong !== undefined) return wrong;
    for (const act of step.acts) {
      if ((act.kind !== 'sent' && act.kind !== 'delivered') || !('term' in act.message)) continue;
      const { kind, term } = act.message;
      const known = terms.get(act.node) ?? 0;
      const isFuture = namesAFutureTerm(act);
      if (act.kind === 'delivered' || (kind === 'RequestVote' && !isFuture)) {
        if (!isFuture) terms.set(act.node, Math.max(known, term));
      } else if (kind === 'RequestVote' && term === 0) return wrongQuestion(act, term, known);
      else if (kind === 'RequestVote' || !isFuture) {
        const own = isFuture ? term - 1 : term;
        const taken = own > known ? tookTheTerm(cluster, own, act) : undefined;
        if (taken !== undefined) return taken;
        if (isFuture && own > known) return wrongQuestion(act, term, known);
      }
    }
    return undefined;
  };
}

/** A pre-vote, or a reply that grants one. */
function namesAFutureTerm(act: RaftAct): boolean {
  if (act.kind !== 'sent' && act.kind !== 'delivered') return false;
  const { message } = act;
  if (message.kind === 'RequestVote') return message.preVote === true;
  return message.kind === 'RequestVoteReply' && message.preVote === true && message.voteGranted;
}

function wrongQuestion(at: RaftAct, term: number, known: number): WrongStep {
  return {
    sentence: `${at.node} asked for pre-votes for term ${term}, and the latest term that it knows to have begun is ${known}`,
    at,
    advice:
      'A pre-vote names the term that the election would have: currentTerm + 1. currentTerm stays as it is until the real election begins.',
  };
}

function electedByPreVotes(step: Step): WrongStep | undefined {
  const at = step.acts.find((act) => act.kind === 'output' && act.output === 'elected');
  const [got] = gotIn(step, 'RequestVoteReply');
  if (at === undefined || got?.message.preVote !== true) return undefined;
  return {
    sentence: `${at.node} became leader when it got a reply with preVote: true from ${got.from}`,
    at,
    advice:
      'A majority of pre-votes only begins the real election. Count its votes anew, and only replies without preVote: true.',
  };
}

/** @param at a message which shows that its sender is in this term */
function tookTheTerm(cluster: RaftCluster, term: number, at: RaftAct): WrongStep | undefined {
  const own = actsOf(cluster, at.node);
  const sources = (['RequestVoteReply', 'RequestVote'] as const).flatMap((kind) => {
    const got = gotIn(own, kind).find(
      (act) => act.event <= at.event && namesAFutureTerm(act) && act.message.term === term,
    );
    const what = kind === 'RequestVote' ? 'a request for a pre-vote' : 'a granted pre-vote';
    return got === undefined ? [] : [`${what} (#${got.event})`];
  });
  if (sources.length === 0) return undefined;
  return {
    sentence: `${at.node} has gone over to term ${term}, which it knows only from ${sources.join(' and ')}`,
    at,
    advice:
      'A request for a pre-vote, and a reply that grants it, name a term that has not begun. Leave both out of the rule that takes a later term. currentTerm grows when the real election begins. A refusal has the currentTerm of the voter, and not the term of the question.',
  };
}

function wrongReply(step: Step): WrongStep | undefined {
  const [question] = gotIn(step, 'RequestVote');
  const at = sentIn(step, 'RequestVoteReply').find(({ to }) => to === question?.from);
  if (question?.message.preVote !== true || at?.message.voteGranted !== true) return undefined;
  const { term } = question.message;
  if (at.message.preVote && at.message.term === term) return undefined;
  const how = at.message.preVote ? `with term ${at.message.term}` : 'without preVote: true';
  return {
    sentence: `${at.node} was asked for a pre-vote for term ${term}, and granted it ${how}`,
    at,
    advice:
      'A reply that grants a pre-vote has preVote: true and the term of the question. It changes neither currentTerm nor votedFor.',
  };
}

/** A candidate that raises its term before a majority has granted it a pre-vote. */
export function unaskedElection(cluster: RaftCluster): StepCheck {
  return (step) => {
    const at = sentIn(step, 'RequestVote').find(({ message }) => !message.preVote);
    if (at === undefined) return undefined;
    const grants = gotIn(actsOf(cluster, at.node), 'RequestVoteReply').filter(
      (act) =>
        act.event <= at.event && namesAFutureTerm(act) && act.message.term === at.message.term,
    );
    const voters = new Set([at.node, ...grants.map(({ from }) => from)]);
    if (voters.size >= majority(serversOf(cluster).length)) return undefined;
    return {
      sentence: `${at.node} began an election in term ${at.message.term} without the pre-votes of a majority`,
      at,
      advice:
        'At every election timeout, first send RequestVote with preVote: true and currentTerm + 1. Raise currentTerm only when a majority, you among them, has granted that.',
    };
  };
}

/** A server that leads, or hears its leader, and grants a vote or takes the term of the candidate. */
export function heardLeaderSteps(): StepCheck {
  const heard = new Map<NodeId, Got<'AppendEntries'>>();
  const leading = new Map<NodeId, number>();
  return (step) => {
    const { node, atMs } = step;
    const [request] = gotIn(step, 'RequestVote');
    const [at] = sentIn(step, 'RequestVoteReply');
    const last = heard.get(node);
    const isHeard = last !== undefined && atMs - last.atMs < ELECTION_TIMEOUT_MIN_MS;
    const term = leading.get(node) ?? (isHeard ? last.message.term : Infinity);
    if (at !== undefined && request?.message.transfer !== true && at.message.term > term) {
      const what = leading.has(node)
        ? `led term ${term}`
        : `had just heard the leader of term ${term} (#${last?.event})`;
      return {
        sentence: `${node} ${what}, and ${at.message.voteGranted ? 'granted' : 'refused'} the RequestVote of ${at.to} with term ${at.message.term}`,
        at,
        advice:
          'A leader, and a server that has heard its leader within ELECTION_TIMEOUT_MIN_MS, refuses every RequestVote and keeps its own term. Check this before the rule that takes a later term.',
      };
    }
    // Any timer may be the one at which a leader steps down.
    const hasLaterTerm = step.acts.some(
      (act) =>
        act.kind === 'delivered' &&
        act !== request &&
        'term' in act.message &&
        act.message.term > term,
    );
    if (hasLaterTerm || step.acts.some(({ kind }) => kind === 'timer' || kind === 'crashed')) {
      leading.delete(node);
      heard.delete(node);
    }
    for (const { message } of sentIn(step, 'AppendEntries')) leading.set(node, message.term);
    const [got] = gotIn(step, 'AppendEntries');
    const [reply] = sentIn(step, 'AppendEntriesReply');
    if (got !== undefined && reply?.message.term === got.message.term) heard.set(node, got);
    return undefined;
  };
}

/** A server that refuses a pre-vote to a good log at the end of the run, long after it has heard a leader. */
export function endlessPatience(cluster: RaftCluster): WrongStep | undefined {
  const replies = sentIn(cluster, 'RequestVoteReply');
  // The very last reply may go to a server that cannot win.
  return replies
    .filter(({ atMs }) => atMs > (replies.at(-1)?.atMs ?? 0) - ELECTION_TIMEOUT_MAX_MS)
    .map((reply) => lateRefusal(cluster, reply))
    .findLast((step) => step !== undefined);
}

function lateRefusal(cluster: RaftCluster, at: Sent<'RequestVoteReply'>): WrongStep | undefined {
  if (at.message.voteGranted) return undefined;
  const own = actsOf(cluster, at.node);
  const request = gotIn(own, 'RequestVote').find(({ event }) => event === at.event)?.message;
  const contact = own.acts.findLast(
    (act) => 'message' in act && act.kind !== 'dropped' && act.message.kind === 'AppendEntries',
  );
  // The voter's own request shows its log.
  const asked = sentIn(own, 'RequestVote').at(-1);
  if (request?.preVote !== true || contact === undefined || asked === undefined) return undefined;
  const agoMs = Math.round(at.atMs - contact.atMs);
  if (agoMs < 2 * ELECTION_TIMEOUT_MAX_MS || asked.event < contact.event) return undefined;
  if (request.term <= at.message.term || isBehind(request, asked.message)) return undefined;
  return {
    sentence: `${at.node} refused a pre-vote to ${at.to}, whose log is as up-to-date as its own. It had heard no leader for ${agoMs} ms`,
    at,
    advice:
      'A server refuses because of its leader for ELECTION_TIMEOUT_MIN_MS only. After that it grants a pre-vote for a later term to a log that is at least as up-to-date, whatever votedFor is.',
  };
}
