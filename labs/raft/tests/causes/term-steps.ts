// Finds a server that sends the wrong term (§5.1, §5.2).

import type { NodeId } from '@netsplit/simulator';
import { stateLosses } from './evidence.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { gotIn, type Sent, sentIn, type Step, type StepCheck, type WrongStep } from './steps.ts';

/** The first message that a server sent in its latest term. */
interface Term {
  readonly term: number;
  readonly event: number;
}

export function termSteps(cluster: RaftCluster): StepCheck {
  const terms = new Map<NodeId, Term>();
  /** A candidate may repeat the request of its present election. */
  const candidacies = new Map<NodeId, number>();
  return (step) => {
    const { node, event } = step;
    const request = sentIn(step, 'RequestVote').find(({ message }) => !message.preVote);
    const before = terms.get(node);
    if (request !== undefined && request.message.term !== candidacies.get(node)) {
      if (request.message.term <= (before?.term ?? 0)) return oldTerm(cluster, request, before);
      candidacies.set(node, request.message.term);
    }
    for (const act of step.acts) {
      if (act.kind === 'crashed') candidacies.delete(node);
      if (act.kind !== 'sent' || !('term' in act.message) || 'preVote' in act.message) continue;
      const { term } = act.message;
      if (term > (terms.get(node)?.term ?? 0)) terms.set(node, { term, event });
    }
    return termNotTaken(step) ?? unelectedLeader(cluster, step) ?? electedAgain(cluster, step);
  };
}

function oldTerm(cluster: RaftCluster, at: Sent<'RequestVote'>, before?: Term): WrongStep {
  const began = `${at.node} began an election in term ${at.message.term}`;
  const advice = 'A candidate adds one to currentTerm, and then asks for votes in that term.';
  if (before === undefined)
    return { sentence: `${began}, in which every server starts`, at, advice };
  const { snapshot, crash, words } = stateLosses(cluster, at.node, before.event, at.event);
  const kept = [
    crash && 'Write and sync currentTerm before a message names it, and read it in onStart.',
    snapshot && 'currentTerm and votedFor must survive a snapshot, in memory and on the disk.',
  ].filter((one) => one !== undefined);
  return {
    sentence: `${began}, but it had been in term ${before.term} already (#${before.event})${words}`,
    at,
    advice: [...kept, advice].join(' '),
  };
}

/** A server that hears its leader may refuse a vote and keep its term, so only a granted vote is judged. */
function termNotTaken(step: Step): WrongStep | undefined {
  const [got] = [...gotIn(step, 'RequestVote'), ...gotIn(step, 'AppendEntries')];
  if (got === undefined || 'preVote' in got.message) return undefined;
  const [reply] =
    got.message.kind === 'RequestVote'
      ? sentIn(step, 'RequestVoteReply').filter(({ message }) => message.voteGranted)
      : sentIn(step, 'AppendEntriesReply');
  if (reply?.to !== got.from || !(reply.message.term < got.message.term)) return undefined;
  return {
    sentence: `${step.node} got ${got.message.kind} of term ${got.message.term} from ${got.from}, and replied in term ${reply.message.term}`,
    at: reply,
    advice:
      'Look at the term of a message before anything else. If it is later than yours, take it, forget your vote and become a follower. The reply carries the new term.',
  };
}

function electedAgain(cluster: RaftCluster, { node, acts }: Step): WrongStep | undefined {
  const at = acts.find((act) => act.kind === 'output' && act.output === 'elected');
  if (at === undefined) return undefined;
  const first = cluster
    .outputs('elected')
    .find((act) => act.node === node && act.data.term === at.data.term);
  if (first === undefined || first.event === at.event) return undefined;
  if (stateLosses(cluster, node, first.event, at.event).crash !== undefined) return undefined;
  return {
    sentence: `${node} said that it is elected in term ${at.data.term} (#${first.event}), and now says so again`,
    at,
    advice:
      'Count a vote only while you are a candidate. More votes arrive after the majority, and a leader ignores them.',
  };
}

function unelectedLeader(cluster: RaftCluster, step: Step): WrongStep | undefined {
  const [at] = sentIn(step, 'AppendEntries');
  if (at === undefined) return undefined;
  const { node, message } = at;
  // A crash may come between the first heartbeat and the output.
  const isExcused = cluster.acts.some(
    (act) =>
      act.node === node &&
      ((act.kind === 'crashed' && act.event === at.event) ||
        (act.kind === 'output' && act.output === 'elected' && act.data.term === message.term)),
  );
  if (isExcused) return undefined;
  return {
    sentence: `${node} sent AppendEntries in term ${message.term}, and has not said that it is elected in that term`,
    at,
    advice:
      "Only the leader of a term sends AppendEntries in it. A candidate that wins calls output('elected', …) with its term. A leader that learns of a later term becomes a follower, and stops its heartbeats.",
  };
}
