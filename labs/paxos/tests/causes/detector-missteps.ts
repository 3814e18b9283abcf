// Part F: explains a failure by a wrong or missing Alive or Learn, or by a ballot that a trusting proposer begins.

import type { Cluster, Explainer, Finding, SentAct, StopExplainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS, majority } from '../../given.ts';
import { ballotsOf } from './patient-stalls.ts';

type Delayed = Cluster<DelayedSynod>;

/** Many heartbeats fit into this time. */
const SILENT_MS = 2000;

const aliveOf = (cluster: Delayed, proposer: NodeId): readonly SentAct<DelayedSynod>[] =>
  cluster.sent(({ node, message }) => node === proposer && message.kind === 'Alive');

export const wrongLearn: Explainer<DelayedSynod> = (cluster, { kind, event }) => {
  const [told] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || told?.message.kind !== 'Learn') return undefined;
  const { value } = told.message;
  const [at] = cluster.sent(({ message }) => message.kind === 'Learn' && message.value === value);
  if (at === undefined) return undefined;
  const votes = cluster.sent(
    ({ message }) => message.kind === 'Accepted' && message.value === value,
  );
  const answer = cluster.responses().find(({ node }) => node === at.node);
  const isWrong = answer === undefined ? votes.length === 0 : answer.response.value !== value;
  if (!isWrong) return earlyLearn(cluster, at, value);
  const though =
    answer === undefined
      ? 'no acceptor has accepted that value'
      : `it answered '${answer.response.value}' itself at #${answer.event}`;
  return {
    sentence: `${at.node} sent Learn with '${value}' at #${at.event}, though ${though}`,
    advice:
      'Learn has to name the chosen value. That may be neither the value of your request nor that of your last ballot. Check each place that sends Learn.',
  };
};

/** A proposer sent Learn before a majority had accepted the value in one ballot. */
function earlyLearn(
  cluster: Delayed,
  at: SentAct<DelayedSynod>,
  value: string,
): Finding<DelayedSynod> | undefined {
  const voters = new Map<number, Set<NodeId>>();
  for (const { node, message } of cluster.sent(({ event }) => event < at.event)) {
    if (message.kind !== 'Accepted' || message.value !== value) continue;
    voters.set(message.ballot, (voters.get(message.ballot) ?? new Set<NodeId>()).add(node));
  }
  const needed = majority(cluster.nodesOf('acceptor').length);
  if ([...voters.values()].some(({ size }) => size >= needed)) return undefined;
  return {
    sentence: `${at.node} sent Learn with '${value}' at #${at.event}, before a majority had accepted that value in one ballot`,
    advice:
      'The others believe a Learn. Send it only when you know the chosen value: from the acceptances of a majority in one ballot, or from another Learn.',
  };
}

export const aliveUnasked: Explainer<DelayedSynod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const proposer of cluster.nodesOf('patient-proposer')) {
    const last = aliveOf(cluster, proposer).at(-1);
    if (last === undefined || last.atMs < cluster.nowMs - SILENT_MS) continue;
    const isAsked = cluster.operations.some(({ node }) => node === proposer);
    if (isAsked || ballotsOf(cluster, proposer).length > 0) continue;
    return {
      sentence: `${proposer} was asked nothing and begins no ballot, but it says Alive`,
      advice:
        'The others wait for a proposer that says Alive. So say it only while one of your requests waits for a value.',
    };
  }
  return undefined;
};

/** Explains why two proposers both go on beginning ballots. */
export const twoLeaders: Explainer<DelayedSynod> = (cluster, { kind, event }) => {
  const [late] = cluster.sent((act) => act.event === event && act.message.kind === 'Prepare');
  if (kind !== 'expectation' || late === undefined) return undefined;
  const waiting = cluster.operations.filter(({ answered, abandoned }) => !answered && !abandoned);
  const rivals = [...new Set(waiting.map(({ node }) => node))];
  if (rivals.filter((node) => ballotsOf(cluster, node).length > 0).length < 2) return undefined;
  for (const node of rivals) {
    const ballot = ballotsOf(cluster, node).at(-1);
    const alive = aliveOf(cluster, node).at(-1);
    if (ballot === undefined || (alive?.atMs ?? 0) > ballot.atMs - SILENT_MS) continue;
    return {
      sentence: `${node} still waits for a value, and has ${alive === undefined ? 'never said Alive' : `not said Alive since #${alive.event}`}`,
      advice: `The others suspect a silent proposer, and one of them leads. Call sayAlive(this) every HEARTBEAT_MS while you wait, and set that timer again each time.`,
    };
  }
  for (const [at, one] of rivals.entries()) {
    for (const other of rivals.slice(at + 1)) {
      const first = ballotInTrust(cluster, one, other);
      const second = first && ballotInTrust(cluster, other, one);
      if (second === undefined) continue;
      return {
        sentence: `${first}, and ${second}`,
        advice:
          'No time-out of two heartbeats can have ended that soon, so one of the two had to leave it to the other. Ask before each ballot whether you lead, also when your last ballot has timed out. At each Alive, end the suspicion and begin the time-out anew. You lead if you suspect every proposer before you.',
      };
    }
  }
  return undefined;
};

/** A ballot that a proposer began less than a heartbeat after an Alive of its rival, in words. */
function ballotInTrust(cluster: Delayed, proposer: NodeId, rival: NodeId): string | undefined {
  const heard = cluster.delivered(
    ({ node, from, message }) => node === proposer && from === rival && message.kind === 'Alive',
  );
  for (const { event, atMs } of ballotsOf(cluster, proposer).slice(1).toReversed()) {
    const alive = heard.findLast((act) => act.event < event);
    if (alive !== undefined && atMs - alive.atMs < HEARTBEAT_MS)
      return `${proposer} began a ballot at #${event}, ${Math.floor(atMs - alive.atMs)} ms after an Alive of ${rival}`;
  }
  return undefined;
}

/** A time-out that doubles only when it has ended cannot overflow within a test. */
export const overflowAtAlive: StopExplainer<DelayedSynod> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.handler !== 'onMessage') return undefined;
  if (!/delayMs is (\d{13}|Infinity)/.test(violation.sentence)) return undefined;
  const heard = cluster.delivered(({ node }) => node === violation.node);
  const alive = heard.filter(({ message }) => message.kind === 'Alive');
  const at = alive.findLast(({ event }) => event < (violation.event ?? 0));
  if (at === undefined || heard.at(-1) !== alive.at(-1)) return undefined;
  return {
    sentence: `${at.node} had heard Alive ${alive.length} times, and a time-out has grown far beyond the length of the run`,
    at,
    advice:
      'Let a time-out grow once for each mistake: when Alive comes from a suspected proposer. End the suspicion then, or the next Alive counts as another mistake.',
  };
};
