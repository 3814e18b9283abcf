// Part B: explains why a text is not delivered, by what became of the messages that were sent for it.

import type { Cluster, DeliveredAct, RequestedAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';

const DUE_AND_IGNORED =
  "In onMessage, a text that is due gets output('delivered', { from, text }). If your code has that call, compare the number in that message with the one that the receiver waits for. Both ends begin with the same number. The sender counts for each receiver, and never uses a number twice. The receiver counts for each sender, apart from the texts that it sends itself. It keeps that count for good, also when its own texts are confirmed.";
const SAME_NUMBER =
  'The receiver cannot tell this message from a copy. A link never uses a number twice: keep a count for each receiver, add 1, and store it. Keep it also when all texts are confirmed. The number of waiting texts will not do, because it shrinks. And `count ?? 0 + 1` needs brackets: `(count ?? 0) + 1`.';
const PASSED_OVER =
  'Compare the number in that message with the one that the receiver waited for. Both ends have to begin with the same number. The sender counts for each receiver. The receiver counts for each sender, apart from the texts that it sends itself.';
const COUNT_DELIVERIES =
  'The receiver seems to have counted a text that it did not deliver. Change its count only when you deliver: a text that comes early leaves the count as it is, and so does a copy. If your code does that, compare the numbers in the two messages: each text of a link needs a number of its own.';
const EARLY_AND_FORGOTTEN =
  'If the receiver keeps texts that come early: after each delivery, look for the next number among them, in a loop, and keep those behind the next gap. As texts, 10 sorts before 2. If it throws them away, it must not confirm them, and the sender has to keep each text until its own number is confirmed.';
const KEEP_A_TIMER =
  'If the sender still has the text, it needs a timer: cancel the timer only when no text is left, and set it again for the rest.';
const CONFIRMED_EARLY =
  'A sender forgets a text that is confirmed, so a receiver must not confirm an early text that it throws away. If your receiver keeps early texts: after each delivery, look for the next number among them, in a loop, and keep those behind the next gap. As texts, 10 sorts before 2.';
const NEVER_CONFIRMED =
  'Nothing has confirmed this text, so the sender has to send it again. Keep each text, and set a timer for its receiver. When that fires, send what is not confirmed, and set it again.';
const RETRY_IGNORED =
  "If that message is a retry of this text, it needs the same number as the first attempt: a number cut out of a timer's name is a string, and '1' !== 1. If it is not, the sender dropped the text too soon: it keeps each text until the receiver has confirmed that number.";

/**
 * Follows the first message for a text. The result ends a sentence that names the text.
 * @param dueSince the event in which the link delivered the text before this one
 * @param hasStopped whether the sender has stopped sending to this receiver
 */
export function whatBecameOf(
  cluster: Cluster<FifoLinks>,
  { node: from, request: { to }, event }: RequestedAct<FifoLinks>,
  dueSince: number,
  hasStopped: boolean,
): StallCause<FifoLinks> | undefined {
  const [first] = cluster.sent((act) => act.event === event && act.to === to);
  if (first === undefined) return undefined;
  const arrivals = cluster.delivered((act) => act.node === to && act.from === from);
  const arrival = arrivals.find(({ sentBy }) => sentBy === event);
  const message = `The message that ${from} sent for it at #${event}`;
  if (arrival !== undefined && arrival.event > dueSince) {
    const sentence = `${message} arrived at #${arrival.event}, when all earlier texts were delivered`;
    const twin = equalButForItsText(cluster, from, to, event);
    if (twin === undefined || dueSince === 0)
      return { sentence, at: arrival, advice: DUE_AND_IGNORED };
    return {
      sentence: `${sentence}. Only its text differs from the message of #${twin}`,
      at: arrival,
      advice: SAME_NUMBER,
    };
  }
  if (!hasStopped) return undefined;
  if (arrival !== undefined) {
    const sentence = `${message} arrived early, at #${arrival.event}. The text is due since #${dueSince}, and ${from} has stopped sending`;
    if (cluster.sent((act) => act.node === to && act.to === from).length === 0) {
      return {
        sentence: `${sentence}. ${to} has never replied`,
        at: arrival,
        advice: NEVER_CONFIRMED,
      };
    }
    const confirmed = replyWithItsNumber(cluster, arrival);
    if (confirmed === undefined) {
      const hasFired = cluster.acts.some(
        (act) => act.kind === 'timer' && act.node === from && act.event > dueSince,
      );
      const advice = hasFired ? EARLY_AND_FORGOTTEN : `${EARLY_AND_FORGOTTEN} ${KEEP_A_TIMER}`;
      return { sentence, at: arrival, advice };
    }
    return {
      sentence: `${sentence}. ${to} replied with the number of that text, and ${from} got that reply at #${confirmed.event}`,
      at: arrival,
      advice: CONFIRMED_EARLY,
    };
  }
  const timers = new Set(cluster.acts.flatMap((act) => (act.kind === 'timer' ? [act.event] : [])));
  const retry = arrivals.find(
    (act) => act.event > dueSince && act.sentBy > event && timers.has(act.sentBy),
  );
  if (retry === undefined) return undefined;
  const sentence = `${message} was lost. What it sent when a timer fired arrived at #${retry.event}, and ${from} has stopped sending`;
  return { sentence, at: retry, advice: RETRY_IGNORED };
}

/** Finds that the first message for a text arrived while the text was due, and before a later text was delivered in its place. */
export function arrivedInItsTurn(
  cluster: Cluster<FifoLinks>,
  { node: from, request: { to, text }, event }: RequestedAct<FifoLinks>,
  overtakenAt: number,
): StallCause<FifoLinks> | undefined {
  const [at] = cluster.delivered((act) => act.node === to && act.sentBy === event);
  if (at === undefined || at.event >= overtakenAt) return undefined;
  const previous = cluster
    .outputs('delivered')
    .filter(({ node, data }) => node === to && data.from === from)
    .at(-2);
  if (previous !== undefined && previous.event >= at.event) return undefined;
  const sentence = `The message that ${from} sent for '${text}' at #${event} had arrived at #${at.event}, and ${to} did not deliver it`;
  return { sentence, at, advice: PASSED_OVER };
}

/** The arrival of a reply that repeats the only number in a message. */
function replyWithItsNumber(
  cluster: Cluster<FifoLinks>,
  { event, from, message }: DeliveredAct<FifoLinks>,
): DeliveredAct<FifoLinks> | undefined {
  const [number, another] = numbersIn(message);
  if (number === undefined || another !== undefined) return undefined;
  return cluster.delivered(
    (act) => act.sentBy === event && act.node === from && numbersIn(act.message).includes(number),
  )[0];
}

/** The numbers in the fields of a message. */
export function numbersIn(message: unknown): number[] {
  return Object.values(message ?? {}).filter((value) => typeof value === 'number');
}

/** The event of an earlier request whose first message differs from that of this request only in its text. */
function equalButForItsText(
  cluster: Cluster<FifoLinks>,
  from: NodeId,
  to: NodeId,
  event: number,
): number | undefined {
  const messages = cluster.acts.flatMap((act) => {
    if (act.kind !== 'requested' || act.node !== from || act.request.to !== to) return [];
    const [first] = cluster.sent((sent) => sent.event === act.event && sent.to === to);
    const fields = Object.entries(first?.message ?? {});
    const rest = fields.filter(([, value]) => value !== act.request.text);
    return rest.length === fields.length - 1
      ? [{ event: act.event, rest: JSON.stringify(rest) }]
      : [];
  });
  const own = messages.find((message) => message.event === event);
  return messages.find((message) => message.event < event && message.rest === own?.rest)?.event;
}

/** Finds that an early text was refused before the text after it was delivered. So the receiver does not take every greater number. */
export function refusedAndCounted(
  cluster: Cluster<FifoLinks>,
  { node: from, request: { to, text }, event }: RequestedAct<FifoLinks>,
  overtakenAt: number,
): StallCause<FifoLinks> | undefined {
  const [at] = cluster.delivered((act) => act.node === to && act.sentBy === event);
  if (at === undefined || at.event >= overtakenAt) return undefined;
  const sentence = `${to} did not deliver '${text}' of ${from}, which came early at #${at.event}, and then it delivered the text after that one`;
  return { sentence, at, advice: COUNT_DELIVERIES };
}
