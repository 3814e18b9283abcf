// Explains why a broadcast is not delivered.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { CausalBroadcast, TotalOrderBroadcast } from '../../contract.ts';
import type { Broadcasting } from '../broadcast.ts';
import { vectorText } from '../vectors.ts';
import { broadcastTimeTooSmall } from './broadcast-times.ts';
import { withEarlyWord } from './early-word.ts';
import { linksBypassed } from './link-misuse.ts';
import { type Carried, handedOver, transmitted } from './payloads.ts';
import { timeWentBack } from './went-back.ts';

/** The longest time that the handout allows between two heartbeats. */
const LONGEST_BEAT_MS = 100;
const COUNT_DELIVERIES =
  'The vector of a broadcast counts the broadcasts that its sender has delivered, and itself. So raise the entry of a process at each delivery of one of its broadcasts, and keep the other entries. Count no receipts, and nothing that the sender still holds back.';
const COUNT_ITSELF =
  'The vector of a broadcast counts that broadcast too. In onRequest, add 1 to your own entry, store it, and only then transmit the vector. Keep that entry when you deliver a broadcast of another process.';
const DELIVER_WHAT_IS_SETTLED =
  "Keep each broadcast in the queue, your own too, under the time of its sending and the sender's name. After every message, deliver from the front of the queue until its first is not settled. Keep what you have heard, also when the queue is empty. Wait for a word of each of this.peers, and not for one of yourself. Compare times as numbers: as texts, 10 is smaller than 9.";
const COPY_THE_VECTOR =
  'If a broadcast waits before it is sent, keep a copy of its vector with it: { ...vector }. Your own vector goes on counting meanwhile.';

/** Finds a causal broadcast that its own sender has not delivered, in an earlier event than the latest. */
export function ownNotDelivered({
  acts,
}: Cluster<CausalBroadcast>): StallCause<CausalBroadcast> | undefined {
  const made = new Map<NodeId, number>();
  for (const act of acts) {
    if (act.kind !== 'requested' || act.event === acts.at(-1)?.event) continue;
    const number = (made.get(act.node) ?? 0) + 1;
    made.set(act.node, number);
    if (number <= deliveries(acts, act.node, act.node)) continue;
    return {
      sentence: `${act.node} made its broadcast no. ${number} at #${act.event}, and has not delivered it itself`,
      at: act,
      advice:
        "transmitToAll sends to the others only. Deliver your own broadcast in onRequest, with output('delivered', { from: this.id, number, text }). Do so at once, also while broadcasts of others are held back.",
    };
  }
  return undefined;
}

/** Finds the first broadcast of a process whose vector differs from what that process had delivered. */
export function wrongVector(
  cluster: Cluster<CausalBroadcast>,
):
  | { readonly sentence: string; readonly at: Act<CausalBroadcast>; readonly advice: string }
  | undefined {
  const { acts, nodes } = cluster;
  for (const from of nodes) {
    const peer = nodes.find((other) => other !== from) ?? from;
    for (const [index, sent] of transmitted(acts, from, peer).entries()) {
      const wrong = wrongEntry(cluster, withImpliedEntries(cluster, sent), index + 1);
      if (wrong === undefined) continue;
      const sentence = `The vector that ${from} sent at #${sent.act.event} ${wrong.sentence}`;
      return { sentence, at: sent.act, advice: wrong.advice };
    }
  }
  return undefined;
}

/** Fills in the entries that a vector may leave out, because a broadcast that it names already waits for the same causes. */
function withImpliedEntries(
  { acts, nodes }: Cluster<CausalBroadcast>,
  { act, payload }: Carried<CausalBroadcast>,
): Carried<CausalBroadcast> {
  const named = nodes.flatMap((node) => {
    const number = (payload.vector[node] ?? 0) - (node === act.node ? 1 : 0);
    return acts.filter((one) => one.kind === 'requested' && one.node === node)[number - 1] ?? [];
  });
  const known = ({ node, event }: Act<CausalBroadcast>, process: NodeId): number =>
    deliveries(
      acts.filter((one) => one.event <= event),
      node,
      process,
    );
  const vector = { ...payload.vector };
  for (const process of nodes.filter((node) => vector[node] === undefined)) {
    const causes = known(act, process);
    if (named.some((cause) => known(cause, process) === causes)) vector[process] = causes;
  }
  return { act, payload: { ...payload, vector } };
}

/** Describes the first wrong entry in the vector of a broadcast. `number` counts the broadcasts of its sender. */
function wrongEntry(
  { acts, nodes }: Cluster<CausalBroadcast>,
  { act: { node: from, event }, payload }: Carried<CausalBroadcast>,
  number: number,
): { readonly sentence: string; readonly advice: string } | undefined {
  // A process may send a broadcast later than it makes it. Its causes are those of the making.
  const made =
    acts.filter((act) => act.kind === 'requested' && act.node === from)[number - 1]?.event ?? event;
  const before = acts.filter((act) => act.event <= made);
  for (const process of nodes) {
    const counted = payload.vector[process] ?? 0;
    const causes = process === from ? number : deliveries(before, from, process);
    if (counted === causes) continue;
    const truth =
      process === from ? `it is no. ${number} of ${from}` : `${from} had delivered ${causes}`;
    const sentence = `counts ${counted} of the broadcasts of ${process}, and ${truth}`;
    if (process === from && counted === number - 1) {
      return { sentence, advice: COUNT_ITSELF };
    }
    if (made === event || counted < causes) return { sentence, advice: COUNT_DELIVERIES };
    return {
      sentence: `${sentence}. ${from} made that broadcast at #${made}, and sent it only at #${event}`,
      advice: `${COPY_THE_VECTOR} ${COUNT_DELIVERIES}`,
    };
  }
  return undefined;
}

interface HeldBack extends StallCause<CausalBroadcast> {
  /** The broadcast that had to wait at `node`, and is due now. */
  readonly cameTooEarly?: { readonly node: NodeId; readonly from: NodeId; readonly number: number };
}

/** Finds a broadcast whose vector counts what is no cause of it, or one that waits although its causes are delivered. */
export function whyHeldBack(cluster: Cluster<CausalBroadcast>): HeldBack | undefined {
  const plain = linksBypassed(cluster) ?? ownNotDelivered(cluster);
  if (plain !== undefined) return plain;
  const { acts, nodes } = cluster;
  const held = nodes.flatMap((node) =>
    nodes.flatMap((from) => {
      const number = deliveries(acts, node, from) + 1;
      const next = handedOver(acts, from, node)[number - 1];
      const sent = transmitted(acts, from, node)[number - 1];
      return next === undefined || sent === undefined
        ? []
        : [{ node, from, number, sending: sent.act, ...next }];
    }),
  );
  for (const { node, from, number, sending, payload } of held) {
    const wrong = wrongEntry(cluster, { act: sending, payload }, number);
    if (wrong === undefined) continue;
    const sentence = `${node} has not delivered '${payload.text}' of ${from}. Its vector ${wrong.sentence}`;
    return { sentence, at: sending, advice: wrong.advice };
  }
  const due = held
    .toSorted((a, b) => a.act.event - b.act.event)
    .find(({ node, from, payload }) =>
      nodes.every(
        (process) =>
          process === from || (payload.vector[process] ?? 0) <= deliveries(acts, node, process),
      ),
    );
  if (due === undefined) return undefined;
  const { node, from, act, payload } = due;
  const sentence = `${node} got '${payload.text}' of ${from} at #${act.event}. It has delivered all causes of that broadcast, and not the broadcast itself`;
  const lastCause = cluster
    .outputs('delivered')
    .findLast(
      (one) => one.node === node && one.data.number <= (payload.vector[one.data.from] ?? 0),
    );
  if (lastCause !== undefined && lastCause.event >= act.event) {
    return {
      sentence: `${sentence}. The broadcast came too early, and is due since #${lastCause.event}`,
      at: lastCause,
      cameTooEarly: { node, from, number: due.number },
      advice:
        'Keep a broadcast that comes too early: several of one sender may wait. Take out only the one that you deliver: two senders may use the same number. Each delivery may free any broadcast that waits, also one that you have just passed over. Go through all of them again and again, until a whole pass delivers nothing. Keep the sender with each, and use that sender in the rule, not the sender of the latest message.',
    };
  }
  const before = acts.filter(({ event }) => event < act.event);
  const had = Object.fromEntries(nodes.map((one) => [one, deliveries(before, node, one)]));
  const wasDue = `${sentence}. The broadcast was due when it came: its vector is ${vectorText(payload.vector, nodes)}, and ${node} had delivered ${vectorText(had, nodes)}`;
  const older = held.find((one) => one.node === node && one.act.event < act.event);
  if (older !== undefined) {
    return {
      sentence: `${wasDue}. '${older.payload.text}' had come before it, and was waiting`,
      at: act,
      advice:
        "Look at every waiting broadcast, not only at the oldest: a later one may be the cause that the oldest waits for. If your code does that, try your rule on these two vectors: the sender's entry has to be 1 more than what you have delivered, and each other entry may be equal or smaller. A missing entry is 0.",
    };
  }
  return {
    sentence: wasDue,
    at: act,
    advice:
      "In onDelivery, deliver each broadcast that is due. Try your rule on these two vectors: the sender's entry has to be 1 more than what you have delivered, and each other entry may be equal or smaller. A missing entry is 0. If the rule holds, see whether your own vector counts each delivery, also that of your own broadcast.",
  };
}

/** Takes the earliest broadcast that a process lacks, and finds the word that is missing for it, if one is. */
export function whyNotSettled(
  cluster: Cluster<TotalOrderBroadcast>,
): StallCause<TotalOrderBroadcast> | undefined {
  const bypassed = linksBypassed(cluster);
  if (bypassed !== undefined) return bypassed;
  const { acts, nodes } = cluster;
  const lacking = nodes.flatMap((from) => {
    const peer = nodes.find((other) => other !== from) ?? from;
    const made = transmitted(acts, from, peer).flatMap(({ payload }) =>
      payload.kind === 'broadcast' ? [payload] : [],
    );
    return nodes.flatMap((node) => {
      const next = made[deliveries(acts, node, from)];
      return next === undefined ? [] : [{ node, from, ...next }];
    });
  });
  const [first] = lacking.toSorted((a, b) => a.time - b.time);
  if (first === undefined) return undefined;
  const { node, from, time, text } = first;
  const receiptAt = (receiver: NodeId): Act<TotalOrderBroadcast> | undefined =>
    handedOver(acts, from, receiver).find(
      ({ payload }) => payload.kind === 'broadcast' && payload.time === time,
    )?.act;
  if (nodes.some((other) => other !== from && receiptAt(other) === undefined)) return undefined;
  const lacks = `${node} has not delivered '${text}' of ${from}, which has the time ${time}`;
  const words = nodes
    .filter((peer) => peer !== node)
    .map((peer) => ({ peer, latest: handedOver(acts, peer, node).at(-1) }));
  const silent = words.filter(({ latest }) => (latest?.payload.time ?? 0) <= time);
  const other = silent.find(({ peer }) => peer !== from)?.peer;
  if (other !== undefined) {
    const back = timeWentBack(acts, other, node);
    if (back !== undefined) return { ...back, sentence: `${lacks}. ${back.sentence}` };
    const receipt = receiptAt(other);
    const { sentence, advice } = whyNoWord(cluster, other, node, receipt?.event ?? 0, time);
    return {
      sentence: `${lacks}. ${other} got it at #${receipt?.event}, and ${sentence}`,
      at: receipt,
      advice,
    };
  }
  const at = words
    .flatMap(({ latest }) => (latest === undefined ? [] : [latest.act]))
    .toSorted((a, b) => a.event - b.event)
    .at(-1);
  if (silent.length > 0) {
    const back = timeWentBack(acts, from, node);
    if (back !== undefined) return { ...back, sentence: `${lacks}. ${back.sentence}` };
    return {
      sentence: `${lacks}. ${node} has heard something later from every other process but ${from}, whose last word is the broadcast itself`,
      at,
      advice:
        'That is enough to deliver it, so try your rule on the fields of that process. The broadcast has to be in its queue, under the time in its message. The process needs no later word of the sender, because the link keeps the order, and none of itself. Check for what is settled after every message.',
    };
  }
  const settled = `${lacks}. No broadcast that it lacks has a smaller time, and it has heard something later from every other process`;
  const tooSmall = broadcastTimeTooSmall(cluster);
  if (tooSmall !== undefined) return { ...tooSmall, sentence: `${lacks}. ${tooSmall.sentence}` };
  const missed = missedLook(cluster, node, from, time) ?? tieDelivered(cluster, node, time);
  const cause =
    missed === undefined
      ? { sentence: settled, at, advice: DELIVER_WHAT_IS_SETTLED }
      : { ...missed, sentence: `${settled}. ${missed.sentence}` };
  return withEarlyWord(cause, cluster, node, receiptAt(node)?.event);
}

/** Finds that the last broadcast that a process delivered has this time too. */
function tieDelivered(
  cluster: Cluster<TotalOrderBroadcast>,
  node: NodeId,
  time: number,
): StallCause<TotalOrderBroadcast> | undefined {
  const last = cluster.outputs('delivered').findLast((act) => act.node === node);
  if (last === undefined) return undefined;
  const { from, number, text } = last.data;
  const peer = cluster.nodes.find((other) => other !== from) ?? from;
  const made = transmitted(cluster.acts, from, peer).filter(
    ({ payload }) => payload.kind === 'broadcast',
  );
  if (made[number - 1]?.payload.time !== time) return undefined;
  return {
    sentence: `At #${last.event} it delivered '${text}' of ${from}, which has the same time`,
    at: last,
    advice:
      'A time alone does not name a broadcast. Keep each in the queue, your own too, under its time and its sender, and take out only the one that you deliver. Then look at the next one, until the first is not settled. A delivery keeps what you have heard.',
  };
}

/** Finds where a process should have looked at its queue once more, for the settled broadcast of `from` with this time. */
function missedLook(
  cluster: Cluster<TotalOrderBroadcast>,
  node: NodeId,
  from: NodeId,
  time: number,
): StallCause<TotalOrderBroadcast> | undefined {
  const delivered = cluster.outputs('delivered');
  const links = cluster.nodes
    .filter((peer) => peer !== node)
    .map((peer) =>
      handedOver(cluster.acts, peer, node).filter(({ payload }) =>
        peer === from ? payload.time >= time : payload.time > time,
      ),
    );
  const settledAt = Math.max(...links.map(([word]) => word?.act.event ?? Infinity));
  const since = links
    .flat()
    .filter(({ act }) => act.event >= settledAt)
    .toSorted((a, b) => a.act.event - b.act.event);
  const [first] = since;
  if (first === undefined || delivered.length === 0) return undefined;
  const own = delivered.filter((act) => act.node === node);
  const last = own.at(-1);
  const isOneAtATime = new Set(own.map(({ event }) => event)).size === own.length;
  if (last !== undefined && last.event === since.at(-1)?.act.event && isOneAtATime) {
    return {
      sentence: `At #${last.event} it delivered another broadcast, and stopped`,
      at: last,
      advice:
        'One message may settle several broadcasts. Deliver from the front of the queue in a loop, until its first is not settled. If you have that loop, check that this broadcast is in the queue, and that a delivery keeps what you have heard.',
    };
  }
  if (since.some(({ payload }) => payload.kind !== 'broadcast')) return undefined;
  return {
    sentence: `A broadcast settled it at #${settledAt}, and no acknowledgement has come since`,
    at: first.act,
    advice:
      "A broadcast tells its sender's time, as an acknowledgement does. Note that time and look at the queue after both kinds of message. If your code does that, try your rule on the fields of that process: it needs no acknowledgement of the sender, and none of itself.",
  };
}

/** Tells what `from` has sent since it got a broadcast of this time, while `to` waits for its word. */
function whyNoWord(
  { acts, nodes }: Cluster<TotalOrderBroadcast>,
  from: NodeId,
  to: NodeId,
  since: number,
  time: number,
): Omit<StallCause<TotalOrderBroadcast>, 'at'> {
  const sentTo = (peer: NodeId): Carried<TotalOrderBroadcast> | undefined =>
    transmitted(acts, from, peer).findLast(({ act }) => act.event >= since);
  const word = sentTo(to);
  if (word !== undefined && word.payload.time > time) {
    const sentence = `its word of #${word.act.event} has not reached ${to} yet`;
    const gotMs = acts.find(({ event }) => event === since)?.atMs ?? Infinity;
    const first = transmitted(acts, from, to).find(({ act }) => act.event >= since) ?? word;
    const waitedMs = Math.round(first.act.atMs - gotMs);
    if (waitedMs <= LONGEST_BEAT_MS) return { sentence };
    return {
      sentence: `${sentence}. ${from} sent ${to} nothing for ${waitedMs} ms after that broadcast`,
      advice: `Acknowledge a broadcast at once. If you send heartbeats in place of acknowledgements, leave 50 to ${LONGEST_BEAT_MS} ms between them.`,
    };
  }
  if (word !== undefined) {
    return {
      sentence: `has sent ${to} nothing later than time ${word.payload.time} since`,
      advice:
        'Move the clock by IR2 first, and send its time, so that the acknowledgement has a greater time than the broadcast.',
    };
  }
  const told = nodes.filter((peer) => sentTo(peer) !== undefined);
  if (told.length > 0) {
    return {
      sentence: `has since sent a word to ${told.join(' and ')}, and none to ${to}`,
      advice:
        'Every process delivers the broadcast, so every process needs the acknowledgement. Send it with transmitToAll.',
    };
  }
  return {
    sentence: 'has sent no acknowledgement since, to anybody',
    advice:
      "Acknowledge every broadcast that you get, whatever waits in your queue: transmitToAll({ kind: 'acknowledge', time }). The others cannot deliver it without a later word of yours.",
  };
}

/** How many broadcasts of `from` a process has delivered. */
function deliveries(acts: readonly Act<Broadcasting>[], node: NodeId, from: NodeId): number {
  return acts.filter((act) => act.kind === 'output' && act.node === node && act.data.from === from)
    .length;
}
