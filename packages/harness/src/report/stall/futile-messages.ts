// Stalls in which the same message is sent again and again to no effect: it is ignored, or its receiver is down.

import { brief, nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { didNothing } from '../events/did-nothing.ts';
import { followersOf } from '../events/followers.ts';
import { type Asked, isGossip, isSignOfLife } from '../events/heartbeats.ts';
import { stoppedWords } from './lasting-faults.ts';
import { lossOf } from '../events/loss.ts';
import { requestIn } from '../words/named.ts';
import { runningNodes } from '../events/open-timers.ts';
import { type Delivery, hasReplied, hasSent, isOfOneKind } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { afterLostMessage, afterLostReply, lastRepliesAmong } from './unrepeated-reply.ts';
import { listed } from '../words/listed.ts';
import { fieldsOf, isSame } from '../words/values.ts';

/** A message counts as ignored after this many copies: a single copy may have come at a bad moment. */
const OFTEN = 3;

/** Explains a stall in which a node asks again and again, its messages arrive, and the receiver sends nothing back. */
export function ignored(asked: Asked, trace: Trace): Stall | undefined {
  const followers = followersOf(asked, trace);
  const heard = trace.events.filter(
    (event): event is Delivery =>
      event.kind === 'message' &&
      event.from === asked.node &&
      followers.has(event.cause[0]) &&
      !isReply(event, trace),
  );
  const last = lastIgnored(heard);
  if (last === undefined || isSignOfLife(asked, last, trace) || isGossip(asked, last, trace))
    return undefined;
  const copies = silentCopiesOf(last, heard);
  if (hasRepliedLater(copies.slice(1), trace)) return undefined;
  const name = nameOf(last.message);
  const [firstCopy = last] = copies;
  const before = trace.events.filter(
    (event): event is Delivery =>
      event.kind === 'message' && event.n > asked.n && event.n < firstCopy.n && isCopy(event, last),
  );
  const since = `It has got ${copies.length} copies of the ${name} since, and sent nothing back`;
  const replies = lastRepliesAmong(before, trace);
  const answered = replies.at(-1);
  if (answered !== undefined) {
    if (lossOf(answered, trace)?.to !== asked.node) return undefined;
    return afterLostReply(asked, { replies, answered, firstCopy, last, since }, trace);
  }
  const passedOn = [...before, firstCopy].find(({ effects }) =>
    effects.some((effect) => effect.do === 'send' && effect.to !== asked.node),
  );
  if (passedOn?.effects.every((effect) => effect.do !== 'send' || effect.to === last.node)) {
    return {
      at: passedOn,
      events: [asked, last],
      conclusion: `${last.node} got ${asked.node}'s ${name} at #${passedOn.n} and sent a message only to itself. ${since}`,
      advice: `If that message is the reply, send it to the node that the ${name} came from. If not, follow it through onMessage of ${last.node}.`,
    };
  }
  const twin = twinThatGets(last, trace);
  if (twin !== undefined && copies.every((copy) => twinThatGets(copy, trace) === twin)) {
    return {
      at: last,
      events: [asked],
      conclusion: `${last.node} has got the ${name} of ${asked.node} ${copies.length} times. ${last.node} replies to ${twin} each time, and never to ${asked.node}`,
      advice: `Let ${last.node} send its reply to the node that the message came from.`,
    };
  }
  if (passedOn !== undefined) {
    const stopped = stoppedWords([passedOn], trace);
    const elsewhere =
      stopped === ''
        ? ''
        : `If ${last.node} cannot go on behind this fault and another node can, let ${asked.node} ask that one. `;
    return {
      at: passedOn,
      events: [asked, last],
      conclusion: `${last.node} got ${asked.node}'s ${name} at #${passedOn.n} and wrote to other nodes. ${since}${stopped}`,
      advice: `${elsewhere}${last.node} has waited since #${passedOn.n}. Find the message that it lacks, or the reason why it does not see that it has all it needs. If it has given that work up, it must begin again with a copy.`,
      needsGuide: true,
    };
  }
  return (
    afterLostMessage(asked, { firstCopy, last, since }, trace) ?? {
      at: last,
      events: [asked, firstCopy],
      conclusion: `${last.node} has got the same ${name} from ${asked.node} ${copies.length} times, and sent nothing back at any of them${changeSince(asked, last)}`,
      ...adviceOnSilence(last, trace),
    }
  );
}

/** A single server has no reason to keep a client waiting. A server of a group may have one. */
function adviceOnSilence(
  { node, from, n, cause, message }: Delivery,
  { header: { nodes } }: Trace,
): Pick<Stall, 'advice' | 'needsGuide'> {
  const name = nameOf(message);
  const path = `the way through onMessage of ${node} that ends without a reply to this ${name}`;
  const role = nodes.find(({ id }) => id === node)?.role;
  if (nodes.some((other) => other.id !== node && other.id !== from && other.role === role)) {
    return {
      advice: `${node} may be right to wait for the other nodes, or for an earlier request. Then find out why they do not go on. If it has all that it needs, look for ${path}.`,
      needsGuide: true,
    };
  }
  return {
    advice: `Look for ${path}. Try each condition on that way with the values of #${n}: a case may be missing, or a comparison may drop the ${name}. If ${node} is right to drop it, a value in it is wrong: look at #${cause[0]}, where ${from} sent it.`,
  };
}

/** The node that gets the only message of an event, if it has the role of the event's sender and is neither end. */
function twinThatGets({ node, from, effects }: Delivery, { header }: Trace): string | undefined {
  const [to, ...more] = effects.flatMap((effect) => (effect.do === 'send' ? [effect.to] : []));
  const roleOf = (id?: string): string | undefined =>
    header.nodes.find((one) => one.id === id)?.role;
  const isTwin = roleOf(to) === roleOf(from) && roleOf(to) !== roleOf(node);
  return isTwin && more.length === 0 && to !== from ? to : undefined;
}

/** Names the numbers in which the copies of a request differ from its first message. Empty if there are none. */
function changeSince(asked: Asked, last: Delivery): string {
  const first = asked.effects.find((effect) => effect.do === 'send' && effect.to === last.node);
  if (first?.do !== 'send' || !isOfOneKind(first.message, last.message)) return '';
  const [was, now] = [fieldsOf(first.message), fieldsOf(last.message)];
  const changed = [...was.keys()].filter(
    (field) =>
      typeof was.get(field) === 'number' &&
      typeof now.get(field) === 'number' &&
      was.get(field) !== now.get(field),
  );
  const words = (fields: typeof was): string =>
    listed(changed.map((field) => `${field} ${brief(fields.get(field))}`));
  return changed.length === 0
    ? ''
    : `. Its first message (#${asked.n}) had ${words(was)}, and the copies have ${words(now)}`;
}

/** Whether a message answers one of its receiver, and so needs no reply. */
function isReply({ node, cause }: Delivery, trace: Trace): boolean {
  const sent = trace.eventAt(cause[0]);
  return sent?.kind === 'message' && sent.from === node;
}

/** Whether the receiver of some copies has replied to one of them after it asked other nodes, such as its log. */
function hasRepliedLater(copies: readonly Delivery[], trace: Trace): boolean {
  const [first] = copies;
  if (first === undefined) return false;
  return trace.events.some((event) => {
    if (event.n <= first.n || event.node !== first.node) return false;
    if (!event.effects.some((effect) => effect.do === 'send' && effect.to === first.from)) {
      return false;
    }
    const request = messageBehind(event, first.from, trace);
    return request !== undefined && copies.includes(request);
  });
}

/** The most messages between a request and the event that replies to it. */
const MOST_HOPS = 6;

/** The message of `sender` to an event's node that led to the event through messages alone. It may be the event itself. */
function messageBehind(event: TraceEvent, sender: string, trace: Trace): Delivery | undefined {
  let step: TraceEvent | undefined = event;
  for (let hops = 0; hops <= MOST_HOPS && step?.kind === 'message'; hops++) {
    if (step.from === sender) return step.node === event.node ? step : undefined;
    step = trace.eventAt(step.cause[0]);
  }
  return undefined;
}

/** The last delivery of a message whose last copies all got no reply. */
function lastIgnored(heard: readonly Delivery[]): Delivery | undefined {
  const keyOf = ({ node, message }: Delivery): string => JSON.stringify([node, message]);
  const silences = new Map<string, number>();
  for (const event of heard) {
    const key = keyOf(event);
    silences.set(key, hasReplied(event) ? 0 : (silences.get(key) ?? 0) + 1);
  }
  return heard.findLast((event) => (silences.get(keyOf(event)) ?? 0) >= OFTEN);
}

/** The last copies of a message that its receiver got and did not reply to. */
function silentCopiesOf(last: Delivery, heard: readonly Delivery[]): readonly Delivery[] {
  const copies = heard.filter((event) => event.n <= last.n && isCopy(event, last));
  return copies.slice(copies.findLastIndex(hasReplied) + 1);
}

function isCopy(one: Delivery, other: Delivery): boolean {
  return one.node === other.node && one.from === other.from && isSame(one.message, other.message);
}

/** Explains a stall in which a node goes on asking one that is down. */
export function toTheDead(asked: Asked, trace: Trace): Stall | undefined {
  const lost = trace.events.filter(
    (event): event is Extract<TraceEvent, { readonly kind: 'drop' }> =>
      event.kind === 'drop' && event.cause[0] >= asked.n && event.from === asked.node,
  );
  const last = lost.at(-1);
  if (last === undefined || last.why !== 'down') return undefined;
  if (runningNodes(trace).has(last.node)) return undefined;
  const first =
    lost[lost.findLastIndex(({ node, why }) => node !== last.node || why !== 'down') + 1];
  const times = lost.filter(
    ({ n, message }) => n >= (first?.n ?? 0) && isOfOneKind(message, last.message),
  ).length;
  const hasArrived = trace.events.some(
    (event) =>
      event.kind === 'message' &&
      event.from === asked.node &&
      event.n > (first?.n ?? 0) &&
      nameOf(event.message) === nameOf(last.message),
  );
  if (times < OFTEN || hasArrived || first === undefined) return undefined;
  const asksAnother = trace.events.some(
    ({ n, node, effects }) =>
      n > first.n &&
      node === asked.node &&
      effects.some(
        (effect) =>
          effect.do === 'send' &&
          effect.to !== last.node &&
          nameOf(effect.message) === nameOf(last.message),
      ),
  );
  if (asksAnother) return undefined;
  const conclusion = `${asked.node} has sent its ${nameOf(last.message)} to ${last.node} ${times} times since #${first.n}, and to no other node: ${last.node} is down`;
  const end = trace.events.findLast(
    ({ node, kind, stopped }) => node === last.node && (kind === 'start' || stopped !== undefined),
  );
  if (end?.stopped !== undefined) {
    return {
      at: end,
      events: [asked, first, last],
      conclusion: `${conclusion}, because an error of its disk stopped it in #${end.n}`,
      advice: `Catch that DiskError if ${last.node} can go on without the value. Otherwise let ${asked.node} ask another node when no answer comes.`,
    };
  }
  return {
    at: first,
    events: [asked, last],
    conclusion,
    advice: `If another node can answer in place of ${last.node}, let ${asked.node} ask that one when no answer comes. Otherwise find out why ${asked.node} still needs ${last.node}.`,
  };
}

/** Explains a stall in which replies come to the node again and again, and it does nothing with them. */
export function unheard(asked: Asked, own: readonly TraceEvent[], trace: Trace): Stall | undefined {
  const replies = own.filter((event): event is Delivery => event.kind === 'message');
  const last = replies.at(-1);
  if (last === undefined) return undefined;
  const other = replies.findLastIndex(
    (event) =>
      event.from !== last.from ||
      nameOf(event.message) !== nameOf(last.message) ||
      !didNothing(event, trace) ||
      !isReplyTo(asked, event, trace),
  );
  const [first, ...more] = replies.slice(other + 1);
  if (first === undefined || more.length + 1 < OFTEN) return undefined;
  // It may wait for another node, and be right to ignore these replies: an unchanged view, say.
  const asksAnother = own.some(
    ({ n, effects }) =>
      n > first.n && effects.some((effect) => effect.do === 'send' && effect.to !== last.from),
  );
  if (asksAnother) return undefined;
  const request = requestIn(asked, trace);
  return {
    at: first,
    events: [asked, ...[trace.eventAt(first.cause[0])].filter((event) => event !== undefined)],
    conclusion: `${asked.node} has got ${nameOf(last.message)} from ${last.from} ${more.length + 1} times since #${first.n}, and has done nothing with it: ${request} is still open`,
    advice: hasSent(asked)
      ? `Follow #${first.n} through the code of ${asked.node}: by what does it decide whether this ${nameOf(last.message)} belongs to ${request}, and is that still so after it has sent again? If the ${nameOf(last.message)} is the wrong reply, look at #${first.cause[0]}, where ${last.from} sent it.`
      : `${asked.node} sent nothing when it got ${request}. Find the condition under which it answers a waiting request. Is that condition right, and does ${asked.node} check it again after a message such as #${first.n}?`,
  };
}

/** Whether a message was sent because a message of the asked node arrived. */
function isReplyTo({ node, n }: Asked, { cause }: Delivery, trace: Trace): boolean {
  const sent = trace.eventAt(cause[0]);
  const request = sent && messageBehind(sent, node, trace);
  return request !== undefined && request.cause[0] >= n;
}
