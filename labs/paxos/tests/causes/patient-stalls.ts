// Explains a failure of part F: how the adversary lost, or why patient proposers choose nothing.

import type { Cluster, Finding, LabTest, SentAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { guideOf } from './guides.ts';

type Delayed = Cluster<DelayedSynod>;
type Cause = Finding<DelayedSynod>;

/** Names the arrivals that let a value be chosen in a game against the proposers of part A. */
export function lostGame(cluster: Delayed, violation: Violation, test: LabTest): Cause | undefined {
  const [answer] = cluster.responses();
  if (answer === undefined || cluster.nodesOf('proposer').length === 0) return undefined;
  const [last] = cluster.delivered(({ event }) => event === answer.event);
  if (last?.message.kind !== 'Accepted') return undefined;
  const { ballot } = last.message;
  const votes = cluster.sent(
    ({ message }) => message.kind === 'Accepted' && message.ballot === ballot,
  );
  const arrivals = new Set(votes.map(({ node, event }) => `${node} at #${event}`));
  return {
    sentence: `nextToArrive let Accept for ballot ${ballot} reach ${[...arrivals].join(' and ')}, before they had promised a higher ballot`,
    advice: guideOf(test, violation),
  };
}

/** A proposer that has waited this long has had its time-outs. */
const LONG_MS = 5000;
/** With fewer ballots, a time-out may still be growing. */
const MANY_BALLOTS = 10;

export function whyUndecided(cluster: Delayed, { kind, event }: Violation): Cause | undefined {
  // A test that fails at a message has another cause than a missing answer.
  const isAtAMessage =
    cluster.sent((act) => act.event === event).length > 0 &&
    !cluster.acts.some((act) => act.kind === 'requested' && act.event === event);
  if (kind === 'invariant' || (kind !== 'stalled' && isAtAMessage)) return undefined;
  const waiting = cluster.operations.filter(
    ({ answered, abandoned, invokedAtMs }) =>
      !answered && !abandoned && invokedAtMs < cluster.nowMs - LONG_MS,
  );
  const nodes = [...new Set(waiting.map(({ node }) => node))];
  if (nodes.length === 0 || cluster.nodesOf('patient-proposer').length === 0) return undefined;
  return (
    stillAlive(cluster, nodes) ??
    noBallot(cluster, nodes) ??
    noSuccessor(cluster, nodes) ??
    shortBallots(cluster, nodes)
  );
}

function stillAlive(cluster: Delayed, waiting: readonly NodeId[]): Cause | undefined {
  const recent = cluster.sent(
    ({ message, atMs }) => message.kind === 'Alive' && atMs > cluster.nowMs - 2 * HEARTBEAT_MS,
  );
  for (const { node, event, atMs } of cluster.responses()) {
    if (
      waiting.includes(node) ||
      atMs > cluster.nowMs - LONG_MS ||
      !recent.some((act) => act.node === node)
    )
      continue;
    return {
      sentence: `${node} answered at #${event}, and still says Alive`,
      advice:
        'Alive says that a proposer knows no chosen value yet, so the others wait for it. Stop sending it when you learn the value, and do not begin again for a further request.',
    };
  }
  return undefined;
}

function noBallot(cluster: Delayed, waiting: readonly NodeId[]): Cause | undefined {
  const [node] = waiting;
  if (node === undefined || waiting.some((one) => ballotsOf(cluster, one).length > 0))
    return undefined;
  const alive = cluster
    .delivered((act) => act.node === node && act.message.kind === 'Alive')
    .at(-1);
  if (alive !== undefined && alive.atMs > cluster.nowMs - LONG_MS) {
    return {
      sentence: `${waiting.join(' and ')} began no ballot, and ${node} still hears Alive from ${alive.from}`,
      advice:
        'One of the proposers that are not suspected has to lead: the first, say. Check that the first one takes itself for the leader, and that it begins a ballot when it is asked.',
    };
  }
  return {
    sentence: `${node} has heard no Alive${alive === undefined ? '' : ` since ${Math.round(alive.atMs)} ms`}, and has begun no ballot`,
    advice: `${node} has to suspect the silent proposers, and then lead. Begin a time-out for each other proposer at the first request, and anew only at an Alive of that proposer. When it ends, suspect that proposer. If you are then the first that is not suspected, begin a ballot. If your code does all that, the time-out is too long or does not run. It grows only at an Alive that ends a suspicion, and a further request sets no timer anew.`,
  };
}

/** Finds a proposer that has led before, and does not lead again when it is the last one that waits. */
function noSuccessor(cluster: Delayed, [node, ...others]: readonly NodeId[]): Cause | undefined {
  if (node === undefined || others.length > 0) return undefined;
  const alive = cluster
    .delivered((act) => act.node === node && act.message.kind === 'Alive')
    .at(-1);
  const ballot = ballotsOf(cluster, node).at(-1);
  if (alive === undefined || ballot === undefined || ballot.event >= alive.event) return undefined;
  // After a shorter silence, a time-out that has doubled may still be running.
  if (alive.atMs > cluster.nowMs / 4) return undefined;
  return {
    sentence: `${node} began its last ballot at #${ballot.event}. It heard Alive from ${alive.from} at #${alive.event}, and no Alive since, but did not take the lead again`,
    advice: `Either ${node} does not suspect ${alive.from}: begin the time-out anew at each Alive, also at the one that ends a suspicion. Or it suspects ${alive.from} and does nothing: begin a ballot each time that you become the leader.`,
  };
}

/** Finds a proposer that ends its ballots before their answers arrive, or that has stopped. */
function shortBallots(cluster: Delayed, waiting: readonly NodeId[]): Cause | undefined {
  const halfMs = cluster.nowMs / 2;
  const busy = waiting.filter(
    (node) => ballotsOf(cluster, node).filter(({ atMs }) => atMs > halfMs).length >= MANY_BALLOTS,
  );
  const [node] = busy;
  if (node === undefined) return undefined;
  if (busy.length > 1) {
    return {
      sentence: `${busy.join(' and ')} all went on beginning ballots`,
      advice:
        'Only the first proposer that is not suspected begins ballots. Trust a suspected proposer again when it says Alive, and wait longer for it from then on. The time of a ballot has to grow, too.',
    };
  }
  const ballots = ballotsOf(cluster, node);
  const [before, last] = ballots.slice(-2);
  if (before?.message.kind !== 'Prepare' || last === undefined) return undefined;
  const { ballot } = before.message;
  const tookMs = Math.round(last.atMs - before.atMs);
  const votes = cluster.delivered(
    (act) =>
      act.node === node &&
      act.event < last.event &&
      act.message.kind === 'Accepted' &&
      act.message.ballot === ballot,
  );
  if (votes.length > 0) return undefined;
  return {
    sentence: `${node} has begun ${ballots.length} ballots. It began ballot ${ballot} at #${before.event}, and gave it up after ${tookMs} ms at #${last.event}, before any Accepted had arrived`,
    at: last,
    advice:
      'A ballot takes four messages, one after the other, and nobody tells you the longest delay. If a ballot leads nowhere, give the next one more time, without an upper limit. The tests are too short for steps of less than 20 ms.',
  };
}

/** The first Prepare of each ballot of a proposer. */
export function ballotsOf(cluster: Delayed, proposer: NodeId): readonly SentAct<DelayedSynod>[] {
  const first = new Map<number, SentAct<DelayedSynod>>();
  for (const act of cluster.sent(({ node }) => node === proposer)) {
    if (act.message.kind === 'Prepare' && !first.has(act.message.ballot))
      first.set(act.message.ballot, act);
  }
  return [...first.values()];
}
