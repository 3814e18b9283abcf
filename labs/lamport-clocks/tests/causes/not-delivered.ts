// Explains why a broadcast is not delivered.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { CausalBroadcast, TotalOrderBroadcast } from '../../contract.ts';
import type { Broadcasting } from '../broadcast.ts';
import { linksBypassed } from './link-misuse.ts';
import { type Carried, handedOver, transmitted } from './payloads.ts';
import { timeWentBack } from './went-back.ts';

const COUNT_DELIVERIES =
  'The vector of a broadcast counts the broadcasts that its sender has delivered, and itself. So raise the entry of a process at each delivery of one of its broadcasts, and keep the other entries. Count no receipts, and nothing that the sender still holds back.';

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
        "transmitToAll sends to the others only. Deliver your own broadcast in onRequest, with output('delivered', { from: this.id, number, text }).",
    };
  }
  return undefined;
}

/** Finds the first broadcast of a process whose vector differs from what that process had delivered. */
export function wrongVector(
  cluster: Cluster<CausalBroadcast>,
): StallCause<CausalBroadcast> | undefined {
  const { acts, nodes } = cluster;
  for (const from of nodes) {
    const peer = nodes.find((other) => other !== from) ?? from;
    for (const [index, sent] of transmitted(acts, from, peer).entries()) {
      const wrong = wrongEntry(cluster, sent, index + 1);
      if (wrong === undefined) continue;
      const sentence = `The vector that ${from} sent at #${sent.act.event} ${wrong}`;
      return { sentence, at: sent.act, advice: COUNT_DELIVERIES };
    }
  }
  return undefined;
}

/** Describes the first wrong entry in the vector of a broadcast. `number` counts the broadcasts of its sender. */
function wrongEntry(
  { acts, nodes }: Cluster<CausalBroadcast>,
  { act: { node: from, event }, payload }: Carried<CausalBroadcast>,
  number: number,
): string | undefined {
  const before = acts.filter((act) => act.event <= event);
  for (const process of nodes) {
    const counted = payload.vector[process] ?? 0;
    const causes = process === from ? number : deliveries(before, from, process);
    if (counted === causes) continue;
    const truth =
      process === from ? `it is no. ${number} of ${from}` : `${from} had delivered ${causes}`;
    return `counts ${counted} of the broadcasts of ${process}, and ${truth}`;
  }
  return undefined;
}

/** Finds a broadcast whose vector counts what is no cause of it, or one that waits although its causes are delivered. */
export function whyHeldBack(
  cluster: Cluster<CausalBroadcast>,
): StallCause<CausalBroadcast> | undefined {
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
    const sentence = `${node} has not delivered '${payload.text}' of ${from}. Its vector ${wrong}`;
    return { sentence, at: sending, advice: COUNT_DELIVERIES };
  }
  const due = held.find(({ node, from, payload }) =>
    nodes.every(
      (process) =>
        process === from || (payload.vector[process] ?? 0) <= deliveries(acts, node, process),
    ),
  );
  if (due === undefined) return undefined;
  const latest = cluster.outputs('delivered').findLast(({ node }) => node === due.node);
  const cameLast = latest === undefined || latest.event < due.act.event;
  return {
    sentence: `${due.node} got '${due.payload.text}' of ${due.from} at #${due.act.event}. It has delivered all causes of that broadcast, and not the broadcast itself`,
    at: cameLast ? due.act : latest,
    advice: cameLast
      ? 'A broadcast is due if it is the next one of its sender, and no other entry of its vector is greater than what you have delivered. A missing entry is 0. Look at every waiting broadcast, not only at the oldest.'
      : 'Each delivery may free any broadcast that waits, also one that you have just passed over. Go through all of them again and again, until a whole pass delivers nothing. And lose none of them: several broadcasts of one sender may wait.',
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
    return {
      sentence: `${lacks}. ${node} has heard something later from every other process but ${from}, whose last word is the broadcast itself`,
      at,
      advice:
        'That is enough to deliver it, so try your rule on the fields of that process. The broadcast has to be in its queue, under the time in its message. The process needs no later word of the sender, because the link keeps the order, and none of itself. Check for what is settled after every message.',
    };
  }
  return {
    sentence: `${lacks}. No broadcast that it lacks has a smaller time, and it has heard something later from every other process`,
    at,
    advice:
      "Keep each broadcast in the queue, your own too, under the time of its sending and the sender's name. After every message, deliver from the front of the queue until its first is not settled. Wait for a word of each of this.peers, and not for one of yourself.",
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
    return { sentence: `its word of #${word.act.event} has not reached ${to} yet` };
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
