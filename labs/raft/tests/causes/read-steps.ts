// Finds the wrong or missing step of a read by read index (part F2).

import type { NodeId } from '@netsplit/simulator';
import { HEARTBEAT_MS, majority } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, type Got, gotIn, sentIn, type StepCheck, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;
type Reply = Got<'AppendEntriesReply'>;

/** The reads by read index that servers were asked for. */
function readsOf(cluster: RaftCluster): (RaftAct & { readonly id: string })[] {
  return cluster.acts.flatMap((act) =>
    act.kind === 'requested' &&
    act.request.kind === 'read' &&
    act.request.by === 'index' &&
    serversOf(cluster).includes(act.node)
      ? [act]
      : [],
  );
}

/** The reply with which the receiver has heard from a majority, itself included. */
function completing(cluster: RaftCluster, replies: readonly Reply[]): Reply | undefined {
  const heard = new Set<NodeId>();
  return replies.find(
    ({ from }) => heard.add(from).size + 1 >= majority(serversOf(cluster).length),
  );
}

/** A server that answers a read from its store before a majority has replied. */
export function unconfirmedRead(cluster: RaftCluster): StepCheck {
  const reads = new Map(readsOf(cluster).map((act) => [act.id, act]));
  return ({ node, event, acts }) => {
    for (const at of acts) {
      if (at.kind !== 'responded' || at.response.kind !== 'applied') continue;
      const asked = reads.get(at.id);
      if (asked === undefined || serversOf(cluster).length === 1) continue;
      const replies = gotIn(actsOf(cluster, node, asked.event), 'AppendEntriesReply');
      if ((completing(cluster, replies)?.event ?? Infinity) <= event) continue;
      return {
        sentence: `${node} answered the read ${at.id} from its store, and no majority had replied to it since that read arrived (#${asked.event})`,
        at,
        advice:
          "A read by index waits until a majority has answered a round of heartbeats that began after the read arrived. Earlier rounds and leases do not count. A server that steps down, or does not lead, answers { kind: 'not-leader', leader } instead.",
      };
    }
    return undefined;
  };
}

/** The step that the present leader, or its followers, left out for a read that still waits. */
export function missingReadStep(cluster: RaftCluster): Found {
  const reign = Chronicle.of(cluster).latestReign;
  if (reign === undefined) return undefined;
  const { leader, term } = reign;
  const isAnswered = (id: string): boolean =>
    cluster.operations.some((one) => one.id === id && one.answered);
  const reads = readsOf(cluster).filter(
    ({ node, event }) => node === leader && event >= reign.election.event,
  );
  const asked = reads.find(({ id }) => !isAnswered(id));
  if (asked === undefined || asked.atMs > cluster.nowMs - 10 * HEARTBEAT_MS) return undefined;
  const own = actsOf(cluster, leader, reign.election.event);
  const sent = sentIn(own, 'AppendEntries');
  const later = sent.filter(({ event }) => event >= asked.event);
  const [first] = later;
  if (first === undefined) return undefined;
  const roundsBefore = sent.flatMap(({ event, message }) =>
    event < asked.event ? (message.round ?? []) : [],
  );
  const before = Math.max(-1, ...roundsBefore);
  const round = later.find(({ message }) => (message.round ?? -1) > before)?.message.round;
  if (round === undefined || later.every(({ message }) => message.round === round)) {
    return {
      sentence: `${leader} got the read ${asked.id} (#${asked.event}), and its heartbeats since then have ${first.message.round === undefined ? 'no round' : `all had round ${first.message.round}`}`,
      at: first,
      advice:
        'Count the rounds of heartbeats: each one has the next number, and every AppendEntries carries that number as round.',
    };
  }
  const replies = gotIn(own, 'AppendEntriesReply').filter(
    ({ event, message }) => event > asked.event && message.term === term,
  );
  const confirmed = completing(
    cluster,
    replies.filter(({ message }) => (message.round ?? -1) >= round),
  );
  if (confirmed === undefined) return wrongRound(cluster, replies, round);
  const sentence = `a majority has answered round ${round}, which began after the read ${asked.id} arrived (#${asked.event})`;
  const hasOwnEntry = sent.some(({ message }) =>
    message.entries.some((entry) => entry.term === term),
  );
  if (!hasOwnEntry) {
    return {
      sentence: `${sentence}, but ${leader} has appended no entry in term ${term}`,
      at: confirmed,
      advice:
        'A read waits until the leader has committed an entry of its own term. So append a no-op when you are elected.',
    };
  }
  const answered = reads.find(({ id, atMs }) => atMs === asked.atMs && isAnswered(id));
  return {
    sentence: `${sentence}, and ${leader} has ${answered ? `answered only ${answered.id}` : 'not answered it'}`,
    at: confirmed,
    advice:
      'Keep all waiting reads in a list, and the latest round of each follower. Check the list after each reply and each commit. A read is due when a majority, you among them, has its round or a later one, and you have committed an entry of your term.',
  };
}

/** A follower whose reply lacks the round of the heartbeat that it answers. */
function wrongRound(cluster: RaftCluster, replies: readonly Reply[], round: number): Found {
  for (const { from, sentBy, message } of replies) {
    const at = gotIn(actsOf(cluster, from), 'AppendEntries').find(({ event }) => event === sentBy);
    if (at?.message.round !== round || message.round === round) continue;
    return {
      sentence: `${from} got a heartbeat of round ${round}, and replied ${message.round === undefined ? 'without a round' : `with round ${message.round}`}`,
      at,
      advice: 'A follower copies round from each AppendEntries of its term into the reply.',
    };
  }
  return undefined;
}
