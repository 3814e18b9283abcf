// Checks the promises of a reliable FIFO link, from the texts to send and the texts delivered.

import {
  invariant,
  type Act,
  type Cluster,
  type RequestedAct,
  type StallCause,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../contract.ts';
import { whyDeliveredAgain } from './causes/delivered-again.ts';
import { arrivedInItsTurn, refusedAndCounted, whatBecameOf } from './causes/first-attempt.ts';
import { whyNoRest } from './causes/no-rest.ts';
import {
  noTimerAfterAReply,
  noTimerForANewText,
  pausesTooLong,
  whatRetriesCarry,
} from './causes/retries.ts';

const EQUAL_TEXTS =
  'Two requests may have the same text, and each is delivered. Only the number tells a copy from a new text. Deliver the number that is due, and no other.';
const ONLY_THE_NEXT =
  'Deliver a text only if its number is exactly the next one of its sender. A greater number is not enough: keep that text for later, or drop it. If your code does that, look at the number in that message: each text of a link needs a number of its own.';
const ITS_OWN_TEXT =
  'Deliver each text in one place of your code. If a loop delivers the texts that came early, output the one that is kept under the number that is due, not that of the message that has just arrived.';
export const AN_EMPTY_TEXT =
  'An empty text is a text, but `if (text)` takes it for none. Ask whether a number is there: with has(), or with `!== undefined`.';
const TWO_RECEIVERS =
  'Keep the waiting texts of each receiver apart, and send each text again only to its own receiver. Give each link a new list: one default object or array that all links share mixes their texts.';
const TWO_SENDERS =
  'Deliver a text with the name of its sender. Each sender has its own row of numbers: if you keep texts that came too early, keep them by sender and number.';

/** The texts that `from` was asked to transmit to `to` so far, in order. */
function asked(cluster: Cluster<FifoLinks>, from: NodeId, to: NodeId): readonly string[] {
  return requestsOn(cluster, from, to).map(({ request }) => request.text);
}

function requestsOn(
  { acts }: Cluster<FifoLinks>,
  from: NodeId,
  to: NodeId,
): readonly RequestedAct<FifoLinks>[] {
  return acts.filter(
    (act): act is RequestedAct<FifoLinks> =>
      act.kind === 'requested' && act.node === from && act.request.to === to,
  );
}

/** The delivered texts of a link are the first of its sent texts, in the same order. */
export const fifoOrder = invariant<FifoLinks>(
  'a link delivers the texts that were sent, each once, in the order of sending',
  (report, cluster) => {
    const delivered = new Map<string, string[]>();
    const lastEvents = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output') return;
      const { node: to } = act;
      const { from, text } = act.data;
      const link = `${from}>${to}`;
      const before = delivered.get(link) ?? [];
      delivered.set(link, [...before, text]);
      const isRepeated = lastEvents.get(link) === act.event && before.at(-1) === text;
      lastEvents.set(link, act.event);
      const sent = asked(cluster, from, to);
      const due = sent[before.length];
      if (text === due) return;
      const said = `${to} delivered '${text}' of ${from}`;
      const reportAgain = (sentence: string): void => {
        const why = whyDeliveredAgain(cluster, act);
        if (why === undefined) report(sentence);
        else report(`${sentence}. ${why.sentence}`, act, why.advice);
      };
      if (!sent.includes(text)) {
        const other = cluster.nodes.find((node) => asked(cluster, node, to).includes(text));
        const receiver = cluster.nodes.find((node) => asked(cluster, from, node).includes(text));
        if (other !== undefined)
          report(`${said}, and it was ${other} that sent this text`, act, TWO_SENDERS);
        else if (receiver !== undefined)
          report(`${said}, who was asked to send that to ${receiver}`, act, TWO_RECEIVERS);
        else report(`${said}, who was never asked to send that`);
      } else if (isRepeated) {
        report(
          `${said} twice in one event; ${due === undefined ? 'no text' : `'${due}'`} was due`,
          act,
          ITS_OWN_TEXT,
        );
      } else if (due === undefined) {
        reportAgain(`${said} once more: all of its texts were delivered before`);
      } else if (!sent.includes(text, before.length)) {
        reportAgain(`${said} once more; '${due}' was due`);
      } else if (before.includes(due)) {
        report(
          `${said}, and '${due}' was due: ${from} was asked to send '${due}' more than once`,
          act,
          EQUAL_TEXTS,
        );
      } else {
        const early = `${said} before '${due}', which was sent earlier`;
        const [arrival] = cluster.delivered(({ event }) => event === act.event);
        const [overtaken, ...later] = requestsOn(cluster, from, to).slice(before.length);
        const place = later.findIndex(({ event }) => event === arrival?.sentBy);
        const [previous, request] = [later[place - 1], later[place]];
        const ignored =
          (overtaken && arrivedInItsTurn(cluster, overtaken, act.event)) ??
          (previous && request?.request.text === text
            ? refusedAndCounted(cluster, previous, act.event)
            : undefined);
        if (ignored !== undefined) report(`${early}. ${ignored.sentence}`, act, ignored.advice);
        else if (request?.request.text !== text) report(early);
        else
          report(
            `${early}. It did so as soon as the message of #${request.event} arrived`,
            act,
            ONLY_THE_NEXT,
          );
      }
    };
  },
  {
    advice:
      'Number the texts of each link, and remember the number of the next one to deliver. One with an earlier number is a copy: drop it. One with a later number waits, or is sent again. A retry carries the number that its text had the first time. A new text gets a new number: count all texts of the link, not only those that still wait.',
  },
);

/** The number of texts that are not delivered yet. */
export function undelivered(cluster: Cluster<FifoLinks>): number {
  return cluster.operations.length - cluster.outputs('delivered').length;
}

/** Finds the first text that a link has not delivered, and tells whether its sender still tries. */
export function whyUndelivered(cluster: Cluster<FifoLinks>): StallCause<FifoLinks> | undefined {
  for (const { node: from, request } of cluster.operations) {
    const { to } = request;
    const delivered = deliveredTexts(cluster, from, to);
    const requests = requestsOn(cluster, from, to);
    const requested = requests[delivered.length];
    if (requested === undefined) continue;
    const due = requested.request.text;
    const last = cluster.sent((act) => act.node === from && act.to === to).at(-1);
    if (last === undefined) {
      // Code that sends nothing at all is left to the guide of the test.
      if (cluster.sent().length === 0) return undefined;
      const sentence = `${from} was asked to send '${due}' to ${to}, and has sent it no message`;
      return { sentence, at: requested };
    }
    const heard = cluster.delivered((act) => act.node === from).at(-1);
    const arrived = cluster.delivered((act) => act.node === to && act.from === from).at(-1);
    const missing = `${to} has not delivered '${due}', text no. ${delivered.length + 1} on the link from ${from}`;
    const sentence = `${missing}. ${from} sent its last message to ${to} at ${Math.round(last.atMs)} ms (#${last.event})`;
    if (due === '') {
      return { sentence, at: arrived ?? last, advice: AN_EMPTY_TEXT };
    }
    const wasAnswered = heard !== undefined && heard.event > last.event;
    // A sender that doubles its pause after each attempt may have been silent for half of the run.
    const hasStopped = last.atMs < cluster.nowMs / 4;
    const whenAnswered = heard?.from === to ? KEEP_THE_TEXT : ONE_TIMER_EACH;
    const whenStopped = wasAnswered ? whenAnswered : KEEP_THE_TIMER;
    const idle = hasStopped && !wasAnswered ? idleTimer(cluster, from, last.event) : undefined;
    if (idle !== undefined && arrived === undefined) {
      const fired = `${sentence}. A timer fired at #${idle.event}, and ${from} sent nothing`;
      const name = idle.kind === 'timer' ? idle.name : to;
      const byName = ` If onTimer finds the receiver by the timer's name, name the timer after that receiver, not '${name}'.`;
      return {
        sentence: fired,
        at: idle,
        advice: SEND_ON_THE_TIMER + (name.includes(to) ? '' : byName),
      };
    }
    if (hasStopped && heard === undefined && arrived === undefined && !hasHadATimer(cluster, from))
      return {
        sentence: `${sentence}. ${from} has set no timer that could fire`,
        at: requested,
        advice: SET_A_TIMER,
      };
    const previous = cluster
      .outputs('delivered')
      .findLast(({ node, data }) => node === to && data.from === from);
    const dueSince = previous?.event ?? 0;
    const fate =
      whatBecameOf(cluster, requested, dueSince, hasStopped) ??
      whatRetriesCarry(cluster, requested, requests, dueSince) ??
      pausesTooLong(cluster, requested) ??
      noTimerAfterAReply(cluster, requested) ??
      (previous && noTimerForANewText(cluster, requested));
    const advice = fate?.advice ?? (hasStopped ? whenStopped : COMPARE_THE_NUMBERS);
    return {
      sentence: fate === undefined ? sentence : `${missing}. ${fate.sentence}`,
      at: fate?.at ?? (wasAnswered ? heard : last),
      advice: delivered.includes(due) ? `${advice} ${NOT_BY_THE_TEXT}` : advice,
    };
  }
  return undefined;
}

/** The first timer of a node after an event, if the node has sent nothing since that event. */
function idleTimer(
  cluster: Cluster<FifoLinks>,
  node: NodeId,
  since: number,
): Act<FifoLinks> | undefined {
  const later = cluster.acts.filter((act) => act.node === node && act.event > since);
  if (later.some(({ kind }) => kind === 'sent')) return undefined;
  return later.find(({ kind }) => kind === 'timer');
}

function hasHadATimer(cluster: Cluster<FifoLinks>, node: NodeId): boolean {
  return [...cluster.acts, ...cluster.pending()].some(
    (one) => one.kind === 'timer' && one.node === node,
  );
}

const SET_A_TIMER =
  'Set a timer for the receiver in onRequest, unless one is running. If your code has that line, check its condition: a list is no longer empty once the new text is in it. When the timer fires, send again what is not confirmed, and set it again.';
const SEND_ON_THE_TIMER =
  'In onTimer, send each text again that is not confirmed, however often the timer has fired. If your code does that, it found no text: store each text in onRequest, under the same key that onTimer looks up.';
const KEEP_THE_TEXT =
  'The sender got a message, and has sent nothing since. It may forget a text only when that receiver has confirmed that number, and its timer has to run for as long as any text waits. The receiver confirms only what it has delivered or kept. A new text needs a new number, also when all earlier texts are confirmed.';
const ONE_TIMER_EACH =
  'The sender has stopped, though this receiver did not answer: only another endpoint did. Keep the waiting texts and a timer for each receiver apart. When a timer fires, send again what is not confirmed, and set it again.';
const KEEP_THE_TIMER =
  'The sender has stopped, though no answer came. It must never give up. Give each receiver a timer of its own. When that fires, send again what is not confirmed, and set it again.';
const COMPARE_THE_NUMBERS =
  'A sender must never give up. If it still sends, compare the numbers that it sends with the one that the receiver waits for. Each receiver has its own row of numbers. The sender keeps a text, and sends it again, until that receiver has confirmed that number. If the number that is due does arrive, look at the receiver: it has to find that text among those that it keeps. As texts, 10 sorts before 2.';
const NOT_BY_THE_TEXT =
  'An earlier request had the same text. That matters only if your code compares texts: tell a copy by its number alone.';

/** The texts that a link has delivered so far, in order. */
export function deliveredTexts(
  cluster: Cluster<FifoLinks>,
  from: NodeId,
  to: NodeId,
): readonly string[] {
  return cluster
    .outputs('delivered')
    .filter((act) => act.node === to && act.data.from === from)
    .map(({ data }) => data.text);
}

const STOP_WHEN_CONFIRMED =
  'Acknowledge every text that comes, a copy too, and never an acknowledgement. Forget a text when it is confirmed, and send nothing when no text is left. If an acknowledgement says how far the receiver has come, it confirms all earlier texts too.';

/** Expects that endpoints stop sending once all texts are confirmed. */
export async function expectRest(cluster: Cluster<FifoLinks>, advice?: string): Promise<void> {
  const beganMs = cluster.nowMs;
  await cluster.runFor(LONG_ENOUGH_MS);
  // A sender may double its pause after each attempt, so a late attempt may still be its last.
  // Each watch is as long as all the waiting before it, so a sender that doubles for ever shows in each.
  for (let watchMs = LONG_ENOUGH_MS; ; watchMs *= 2) {
    const restMs = cluster.nowMs;
    await cluster.runFor(watchMs);
    const sent = cluster.sent(({ atMs }) => atMs > restMs);
    // The first message may only answer a retry. Then the report names the endpoint that retries.
    const timers = new Set(
      cluster.acts.flatMap(({ kind, event }) => (kind === 'timer' ? [event] : [])),
    );
    const late = sent.find(({ event }) => timers.has(event)) ?? sent[0];
    if (late === undefined) return;
    if (watchMs < LONGEST_WATCH_MS) continue;
    const why = advice === undefined ? whyNoRest(cluster, late, late.to) : undefined;
    cluster.expect(
      false,
      `all texts were delivered ${Math.round(restMs - beganMs)} ms ago, and ${late.node} still sends messages to ${late.to}${why === undefined ? '' : `. ${why.sentence}`}`,
      late,
      advice ?? why?.advice ?? STOP_WHEN_CONFIRMED,
    );
  }
}

/** Long enough for many attempts. */
const LONG_ENOUGH_MS = 2000;
/** An endpoint that sends in every watch up to this one is taken to send for ever. */
const LONGEST_WATCH_MS = 4 * LONG_ENOUGH_MS;
