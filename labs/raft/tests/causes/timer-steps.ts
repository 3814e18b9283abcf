// Finds a server whose timers break the times of the handout (§5.2). Each check ends at the first fault that could excuse it.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { whoHearsOrVotesWaits } from '../election-timers.ts';
import { type Election, except, type RaftAct, type RaftCluster } from '../raft-cluster.ts';
import { gotIn, sentIn, type StepCheck, type WrongStep } from './steps.ts';

export function timerSteps(cluster: RaftCluster): readonly StepCheck[] {
  const firstFaultMs = Math.min(...cluster.faults.map(({ atMs }) => atMs));
  const checks = [earlyCandidate(cluster), firstLeader(cluster)].map(
    (check): StepCheck =>
      (step) =>
        step.atMs < firstFaultMs ? check(step) : undefined,
  );
  return [...checks, lateCandidate(cluster)];
}

function earlyCandidate(cluster: RaftCluster): StepCheck {
  const { watch, advice = '' } = whoHearsOrVotesWaits;
  let sentence: string | undefined;
  const see = watch((said) => void (sentence = said), cluster);
  return ({ acts }) => {
    for (const at of acts) {
      see(at);
      if (sentence !== undefined) return { sentence, at, advice };
    }
    return undefined;
  };
}

/** A server whose first timer after its last activity fires too late. */
function lateCandidate(cluster: RaftCluster): StepCheck {
  const lastMs = new Map<NodeId, number>();
  return (step) => {
    const { node, atMs } = step;
    const waitedMs = Math.floor(atMs - (lastMs.get(node) ?? atMs));
    lastMs.set(node, atMs);
    const [at] = sentIn(step, 'RequestVote');
    if (at === undefined || waitedMs <= ELECTION_TIMEOUT_MAX_MS) return undefined;
    const isExcused = cluster.faults.some((fault) => 'node' in fault && fault.node === node);
    if (isExcused || !step.acts.some(({ kind }) => kind === 'timer')) return undefined;
    return {
      sentence: `${node} waited ${waitedMs} ms for its election timer, and ELECTION_TIMEOUT_MAX_MS is ${ELECTION_TIMEOUT_MAX_MS}`,
      at,
      advice:
        'Draw each election timeout with this.random.integer(ELECTION_TIMEOUT_MIN_MS, ELECTION_TIMEOUT_MAX_MS).',
    };
  };
}

/** The first leader, until another server stands for election: it sends heartbeats, and does not stand itself. */
function firstLeader(cluster: RaftCluster): StepCheck {
  const [election] = cluster.outputs('elected');
  if (election === undefined) return () => undefined;
  const { node: leader, data } = election;
  const heartbeats = new Map<NodeId, RaftAct>(except(cluster, leader).map((to) => [to, election]));
  let isChallenged = false;
  return (step) => {
    const request = sentIn(step, 'RequestVote').find(({ message }) => message.term > data.term);
    if (isChallenged) return undefined;
    isChallenged = request !== undefined && !request.message.preVote;
    if (step.event < election.event) return undefined;
    for (const [follower, last] of heartbeats) {
      if (step.atMs - last.atMs < ELECTION_TIMEOUT_MIN_MS) continue;
      return silence(cluster, election, follower, last);
    }
    if (step.node !== leader) return undefined;
    for (const act of sentIn(step, 'AppendEntries')) heartbeats.set(act.to, act);
    return (
      request && {
        sentence: `${leader} stood for election while it led term ${data.term} (#${election.event})`,
        at: request,
        advice:
          'A leader starts no election. Cancel the election timer when you win, or ignore it while you lead.',
      }
    );
  };
}

function silence(
  cluster: RaftCluster,
  { node: leader, data }: Election,
  follower: NodeId,
  at: RaftAct,
): WrongStep {
  const sentence = `${leader} led term ${data.term}, and then sent ${follower} no AppendEntries for ${ELECTION_TIMEOUT_MIN_MS} ms`;
  const advice =
    'A leader sends AppendEntries to all others at once, and then every HEARTBEAT_MS: set the heartbeat timer anew each time it fires. Only a later term makes it a follower, or CheckQuorum in part E1.';
  const sent = sentIn(cluster, 'AppendEntries').filter(({ node }) => node === leader);
  const hasRepeated = sent.some(({ atMs }) => atMs > (sent[0]?.atMs ?? atMs));
  const hasReplies = gotIn(cluster, 'AppendEntriesReply').some(
    ({ message }) => message.term <= data.term,
  );
  if (!hasRepeated || hasReplies) return { sentence, at, advice };
  return {
    sentence: `${sentence}. No follower has replied to any of its heartbeats`,
    at,
    advice: `A follower replies to every AppendEntries: with CheckQuorum (part E1), a leader without replies steps down. ${advice}`,
  };
}
