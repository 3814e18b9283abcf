// Finds the wrong or missing step of a leadership transfer (part E3).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type Step, type StepCheck, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

/** The first transfer of a run. */
interface Transfer {
  readonly asked: RaftAct & { readonly id: string };
  readonly leader: NodeId;
  readonly target: NodeId;
  readonly term: number;
  /** The last index that the leader had sent when it was asked. */
  readonly lastIndex: number;
  /** The arrival of the first reply in which the target acknowledges that index. */
  readonly caughtUp: RaftAct | undefined;
}

function transferOf(cluster: RaftCluster): Transfer | undefined {
  for (const asked of cluster.acts) {
    if (asked.kind !== 'requested' || asked.request.kind !== 'transfer-leadership') continue;
    const [leader, target] = [asked.node, asked.request.to];
    const reign = Chronicle.of(cluster).reigns.findLast((one) => one.election.event < asked.event);
    if (reign?.leader !== leader) return undefined;
    const own = actsOf(cluster, leader, reign.election.event);
    const ends = sentIn(own, 'AppendEntries')
      .filter(({ event }) => event <= asked.event)
      .map(({ message }) => message.prevLogIndex + message.entries.length);
    const lastIndex = Math.max(0, ...ends);
    const caughtUp = gotIn(own, 'AppendEntriesReply').find(
      ({ from, message }) => from === target && message.success && message.matchIndex >= lastIndex,
    );
    return { asked, leader, target, term: reign.term, lastIndex, caughtUp };
  }
  return undefined;
}

export function transferSteps(cluster: RaftCluster): StepCheck {
  const transfer = transferOf(cluster);
  return (step) =>
    transfer &&
    (wrongOrder(transfer, step) ??
      wrongAnswer(cluster, transfer, step) ??
      wrongElection(transfer, step));
}

function wrongOrder({ leader, target, term, lastIndex, caughtUp }: Transfer, step: Step): Found {
  const orders = sentIn(step, 'TimeoutNow');
  const at = orders.find(({ to }) => to !== target) ?? orders[0];
  if (at?.node !== leader) return undefined;
  if (at.to !== target || at.message.term !== term) {
    return {
      sentence: `${leader} leads term ${term} and hands over to ${target}, and sent TimeoutNow with term ${at.message.term} to ${at.to}`,
      at,
      advice:
        "TimeoutNow goes to the target only, and carries the leader's currentTerm. The target begins the next term itself.",
    };
  }
  if (caughtUp !== undefined && caughtUp.event <= at.event) return undefined;
  return {
    sentence: `${leader} sent TimeoutNow before ${target} had acknowledged index ${lastIndex}, the end of its log`,
    at,
    advice:
      'With an old log the target loses its election. Send TimeoutNow only when its matchIndex is your last index.',
  };
}

function wrongAnswer(cluster: RaftCluster, { asked, leader, target }: Transfer, step: Step): Found {
  const at = step.acts.find((act) => act.kind === 'responded' && act.id === asked.id);
  if (at?.kind !== 'responded') return undefined;
  const isOver = cluster
    .outputs('elected')
    .some(({ event }) => event > asked.event && event <= at.event);
  const tookMs = Math.round(at.atMs - asked.atMs);
  if (isOver) return undefined;
  if (at.response.kind === 'transferred') {
    return {
      sentence: `${leader} answered 'transferred' before ${target} was elected`,
      at,
      advice:
        "The target may still lose. Keep the request, and answer { kind: 'transferred', to } when you hear that the target leads.",
    };
  }
  // A timer that ticks coarsely may end the transfer a little early.
  if (tookMs >= ELECTION_TIMEOUT_MIN_MS - HEARTBEAT_MS) return undefined;
  return {
    sentence: `${leader} answered '${at.response.kind}' to the transfer to ${target}, a member, ${tookMs === 0 ? 'at once' : `after ${tookMs} ms`}`,
    at,
    advice:
      'A leader refuses a transfer at once only if the target is no member, or another transfer is under way. Otherwise it keeps the request, also after it steps down, until it hears the next leader or an election timeout is over.',
  };
}

/** The election that TimeoutNow begins. */
function wrongElection({ target, term, caughtUp }: Transfer, step: Step): Found {
  const [order] = gotIn(step, 'TimeoutNow');
  const [request] = sentIn(step, 'RequestVote');
  if (order && request && (request.message.preVote || !request.message.transfer)) {
    return {
      sentence: `${step.node} got TimeoutNow, and asked for ${request.message.preVote ? 'pre-votes' : 'votes without transfer: true'}`,
      at: request,
      advice:
        'On TimeoutNow, begin the real election at once, without the Pre-Vote phase. Its RequestVote has transfer: true, or servers that hear their leader refuse it.',
    };
  }
  const [got] = gotIn(step, 'RequestVote');
  const [at] = sentIn(step, 'RequestVoteReply');
  if (got?.from !== target || !got.message.transfer || caughtUp === undefined) return undefined;
  if (at === undefined || at.message.voteGranted || at.message.term !== term) return undefined;
  return {
    sentence: `${at.node} got a RequestVote of term ${got.message.term} with transfer: true, refused it, and stayed in term ${term}`,
    at,
    advice:
      'With transfer: true, a voter does not refuse because it hears a leader, or leads. It takes the later term, and votes as in any election.',
  };
}

export function missingTransferStep(cluster: RaftCluster): Found {
  const transfer = transferOf(cluster);
  return transfer && (missingOrder(cluster, transfer) ?? missingAnswer(cluster));
}

function missingOrder(cluster: RaftCluster, transfer: Transfer): Found {
  const { asked, leader, target, lastIndex, caughtUp } = transfer;
  const isOverdue = ({ atMs }: RaftAct): boolean => cluster.nowMs - atMs > HEARTBEAT_MS;
  const [order] = gotIn(actsOf(cluster, target), 'TimeoutNow');
  if (order !== undefined) {
    const stands = sentIn(actsOf(cluster, target, order.event), 'RequestVote').length > 0;
    if (stands || !isOverdue(order)) return undefined;
    return {
      sentence: `${target} got TimeoutNow, and has sent no RequestVote since`,
      at: order,
      advice: 'On a TimeoutNow of your own term, begin an election at once, with transfer: true.',
    };
  }
  if (sentIn(cluster, 'TimeoutNow').length > 0 || !isOverdue(asked)) return undefined;
  const own = actsOf(cluster, leader, asked.event);
  if (caughtUp === undefined) {
    if (sentIn(own, 'AppendEntries').some(({ to }) => to === target)) return undefined;
    return {
      sentence: `${leader} was asked to hand over to ${target}, which lacks entries, and has sent it no AppendEntries since`,
      at: asked,
      advice: 'During a transfer the leader goes on with heartbeats and replication.',
    };
  }
  const at = caughtUp.event > asked.event ? caughtUp : asked;
  if (!isOverdue(at)) return undefined;
  const hasGrown = sentIn(own, 'AppendEntries').some(
    ({ message }) => message.prevLogIndex + message.entries.length > lastIndex,
  );
  const sentence = `${target} has acknowledged index ${lastIndex} (#${caughtUp.event}), the end of the log when the transfer began, and ${leader} has sent no TimeoutNow`;
  return hasGrown
    ? {
        sentence: `${sentence}. It has appended more entries instead`,
        at,
        advice:
          'During a transfer, refuse new commands and append nothing, or the target never catches up.',
      }
    : {
        sentence,
        at,
        advice:
          'Send TimeoutNow as soon as the matchIndex of the target is your last index. Check that when the transfer begins, and after each reply of the target.',
      };
}

/** A request for a transfer that a leader has to refuse. */
function missingAnswer(cluster: RaftCluster): Found {
  const answers = new Set(
    cluster.acts.flatMap((act) => (act.kind === 'responded' ? [act.id] : [])),
  );
  const requests = cluster.acts.flatMap((act) =>
    act.kind === 'requested' && act.request.kind === 'transfer-leadership'
      ? [{ at: act, to: act.request.to }]
      : [],
  );
  const waiting = requests.find(({ at }) => !answers.has(at.id));
  if (waiting === undefined || cluster.nowMs - waiting.at.atMs < 3 * ELECTION_TIMEOUT_MIN_MS) {
    return undefined;
  }
  const { at, to } = waiting;
  const sentence = `${at.node} has not answered ${at.id}, the transfer to ${to}`;
  if (!serversOf(cluster).includes(to)) {
    const advice = "Answer { kind: 'refused', why } if the target is no member.";
    return { sentence, at, advice };
  }
  const twin = requests.find((one) => one.at.atMs === at.atMs && answers.has(one.at.id));
  // A refusal at once leaves the first transfer under way.
  const hasWaited = cluster.operations.some(
    ({ id, answeredAtMs = 0 }) => id === twin?.at.id && answeredAtMs > at.atMs,
  );
  return hasWaited
    ? {
        sentence: `${sentence}. It was asked for two transfers at once, and has answered only ${twin?.at.id}`,
        at,
        advice:
          'Every request gets an answer. While a transfer is under way, keep its request, and refuse another one at once.',
      }
    : {
        sentence,
        at,
        advice:
          "Set a timer when the transfer begins, and keep it when you step down. Answer { kind: 'transferred', to } when you hear that the target leads. If the timer fires first, answer { kind: 'refused', why }.",
      };
}
