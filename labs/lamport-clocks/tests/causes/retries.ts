// Part B: explains why a text is not delivered while its sender goes on sending, by the texts that the retries carry.

import type { Cluster, RequestedAct, StallCause } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';

/** Fewer retries may be those of a sender that has not come to the text yet. */
const MANY_RETRIES = 10;
/** The answer to a single copy may still be on a timer. */
const SEVERAL_COPIES = 3;
/** Far longer than any round trip of the tests. */
const LONG_PAUSE_MS = 2000;

export const PAUSE_TOO_LONG =
  'The pause is too long: the network may be whole again long before the next attempt. A pause begins at a few round trips, and may at most double from one attempt for a text to the next. A fixed pause is simplest. setTimer takes the length of the pause, so do not add this.now() to it.';
const LEFT_OUT =
  'Look for this text in the fields of the sender. If it is there, onTimer leaves it out: the oldest text that waits has to be sent again. If it is gone, a new text has replaced it, or an acknowledgement has taken it out. Both ends have to mean the same by the number in an acknowledgement: the last text delivered, or the next one due.';
const NEVER_CONFIRMED =
  'The sender does not learn that this text has arrived, so it never comes to the next one. The receiver has to acknowledge every copy, however old it is. The sender then takes out all texts that the acknowledgement confirms.';
const START_AGAIN =
  'A timer that has stopped has to start again with the next text. If you start it when no other text waits, check that an acknowledgement has taken the earlier texts out. If a field tells you whether the timer runs, set it back wherever the timer ends: when you cancel it, and when it fires and you do not set it again.';
const IGNORED =
  'Compare the number in that retry with the one that the receiver waits for. A retry carries the number that its text had the first time, and each link has its own row of numbers. If the two are equal, look at the receiver: it has to deliver the text that is due, also if it has seen that number before. As texts, 10 sorts before 2.';

/**
 * Finds that the retries leave a text out, or that the receiver ignores it. Students design the messages, so this finds
 * nothing unless the first attempt has the text in a field, and no other request of the link has the same text.
 * @param requests all requests of the link, in order
 * @param dueSince the event in which the link delivered the text before this one
 */
export function whatRetriesCarry(
  cluster: Cluster<FifoLinks>,
  due: RequestedAct<FifoLinks>,
  requests: readonly RequestedAct<FifoLinks>[],
  dueSince: number,
): StallCause<FifoLinks> | undefined {
  const {
    node: from,
    request: { to, text },
  } = due;
  const texts = requests.map(({ request }) => request.text);
  if (texts.indexOf(text) !== texts.lastIndexOf(text)) return undefined;
  const sent = cluster.sent((act) => act.node === from && act.to === to);
  const first = sent.find(({ event }) => event === due.event);
  const [field, other] = Object.entries(first?.message ?? {}).filter(([, value]) => value === text);
  if (field === undefined || other !== undefined) return undefined;
  const textOf = (message: unknown): unknown =>
    new Map(Object.entries(message ?? {})).get(field[0]);
  const [ignored] = cluster.delivered(
    (act) =>
      act.node === to &&
      act.from === from &&
      act.event > dueSince &&
      act.sentBy > due.event &&
      textOf(act.message) === text,
  );
  if (ignored !== undefined) {
    const sentence = `A retry with this text arrived at #${ignored.event}, when all earlier texts were delivered`;
    return { sentence, at: ignored, advice: IGNORED };
  }
  // A retry may carry several texts, in another field.
  const last = sent.findLast(({ message }) =>
    JSON.stringify(message).includes(JSON.stringify(text)),
  );
  const since = Math.max(last?.event ?? 0, dueSince);
  const timers = new Set(cluster.acts.flatMap((act) => (act.kind === 'timer' ? [act.event] : [])));
  const later = new Set<unknown>(texts.filter((one) => texts.indexOf(one) > texts.indexOf(text)));
  const retries = sent.filter(
    ({ event, message }) => event > since && timers.has(event) && later.has(textOf(message)),
  );
  if (new Set(retries.map(({ event }) => event)).size >= MANY_RETRIES) {
    const sentence = `${from} sends later texts again, and has not sent this one since #${last?.event}`;
    return { sentence, at: retries[0], advice: LEFT_OUT };
  }
  const onlyOldText = (acts: readonly { readonly message: unknown }[]): string | undefined =>
    texts
      .slice(0, texts.indexOf(text))
      .find((one) => acts.every(({ message }) => textOf(message) === one));
  const latest = sent.filter(({ event }) => event > since).slice(-MANY_RETRIES);
  const old = onlyOldText(latest);
  if (latest.length === MANY_RETRIES && old !== undefined) {
    const sentence = `${from} sends only '${old}' again, which ${to} has delivered`;
    return { sentence, at: latest[0], advice: NEVER_CONFIRMED };
  }
  // A sender whose pauses grow makes fewer retries.
  const replied = cluster.sent((act) => act.node === to && act.to === from).at(-1)?.event ?? 0;
  const copies = cluster.delivered(
    (act) => act.node === to && act.from === from && act.event > Math.max(since, replied),
  );
  const unanswered = onlyOldText(copies);
  if (copies.length < SEVERAL_COPIES || unanswered === undefined) return undefined;
  const sentence = `${from} sends only '${unanswered}' again, which ${to} has delivered. ${to} has not answered the last ${copies.length} copies`;
  return { sentence, at: copies[0], advice: NEVER_CONFIRMED };
}

/** Finds that no attempt with a text has arrived, and that the sender has set only long timers since its last one. */
export function pausesTooLong(
  cluster: Cluster<FifoLinks>,
  { node: from, request: { to, text } }: RequestedAct<FifoLinks>,
): StallCause<FifoLinks> | undefined {
  const hasText = (message: unknown): boolean =>
    JSON.stringify(message).includes(JSON.stringify(text));
  const arrived = cluster.delivered((act) => act.node === to && act.from === from);
  const last = cluster
    .sent((act) => act.node === from && act.to === to)
    .findLast(({ message }) => hasText(message));
  if (last === undefined || arrived.some(({ message }) => hasText(message))) return undefined;
  const [timer] = cluster
    .pending()
    .filter(({ kind, node, cause }) => kind === 'timer' && node === from && cause >= last.event)
    .toSorted((a, b) => a.atMs - b.atMs);
  const setAt = cluster.acts.find(({ event }) => event === timer?.cause);
  if (timer === undefined || setAt === undefined) return undefined;
  const pauseMs = Math.round(timer.atMs - setAt.atMs);
  if (pauseMs < LONG_PAUSE_MS) return undefined;
  const since = setAt.event === last.event ? '' : `since #${setAt.event} `;
  return {
    sentence: `No attempt has arrived. ${from} made its last at #${last.event}, and ${since}its timer '${timer.name}' is set for ${pauseMs} ms`,
    at: setAt,
    advice: PAUSE_TOO_LONG,
  };
}

/** Finds that the only message for a text was lost, and that the reply to an earlier text left the sender without a timer. */
export function noTimerAfterAReply(
  cluster: Cluster<FifoLinks>,
  { node: from, request: { to }, event }: RequestedAct<FifoLinks>,
): StallCause<FifoLinks> | undefined {
  const last = cluster.sent((act) => act.node === from && act.to === to).at(-1);
  const reply = cluster.delivered((act) => act.node === from).at(-1);
  if (last?.event !== event || reply?.from !== to || reply.event < event) return undefined;
  if (cluster.delivered(({ sentBy }) => sentBy === event).length > 0) return undefined;
  const later = [...cluster.acts.filter((act) => act.event > event), ...cluster.pending()];
  if (later.some(({ kind, node }) => kind === 'timer' && node === from)) return undefined;
  return {
    sentence: `The message that ${from} sent for it at #${event} was lost. At #${reply.event} ${from} got a message of ${to}. No timer of ${from} has fired since #${event}, and none is set`,
    at: reply,
    advice: `Look for this text in the fields of ${from} after #${reply.event}. If it is there, it needs a timer: cancel the timer only when no text is left, and set it again for the rest. If it is gone, ${from} dropped a text that ${to} never had. Both ends have to mean the same by the number in an acknowledgement: the last text delivered, or the next one due.`,
  };
}

/** Finds that no timer of the sender has fired since its last text, and that none is set. For a link that was idle before that text. */
export function noTimerAfterARest(cluster: Cluster<FifoLinks>): StallCause<FifoLinks> | undefined {
  const at = cluster.acts.findLast(({ kind }) => kind === 'requested');
  if (at === undefined || cluster.outputs('delivered').length === 0) return undefined;
  const later = [...cluster.acts.filter(({ event }) => event > at.event), ...cluster.pending()];
  if (later.some(({ kind, node }) => kind === 'timer' && node === at.node)) return undefined;
  return {
    sentence: `${at.node} was given that text at #${at.event}. The link was idle before. Since then no timer of ${at.node} has fired, and none is set`,
    at,
    advice: START_AGAIN,
  };
}

/** Finds that the sender has had no message and no timer since its only attempt with a text. For a link that was used before. */
export function noTimerForANewText(
  cluster: Cluster<FifoLinks>,
  at: RequestedAct<FifoLinks>,
): StallCause<FifoLinks> | undefined {
  const later = [...cluster.acts.filter(({ event }) => event > at.event), ...cluster.pending()];
  if (
    later.some(({ kind, node }) => node === at.node && (kind === 'timer' || kind === 'delivered'))
  ) {
    return undefined;
  }
  return {
    sentence: `${at.node} was given that text at #${at.event}. Since then no timer of ${at.node} has fired, and none is set`,
    at,
    advice: START_AGAIN,
  };
}
