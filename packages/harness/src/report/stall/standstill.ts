import { brief, nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { type Asked, beatsSinceBefore } from '../events/heartbeats.ts';
import { nodesIn } from '../words/named.ts';
import { listedNodes } from '../words/node-names.ts';
import { runningNodes } from '../events/open-timers.ts';
import { type Delivery, replyOf } from '../events/sent.ts';
import { isShown } from '../events/shown.ts';
import type { Stall } from './stall-explanation.ts';
import { isSame, Values } from '../words/values.ts';

/** This many equal messages in a row show that they have no effect. */
const OFTEN = 5;

/** Two forms of a verb share this many letters. */
const STEM = 4;

/**
 * Explains a run in which nodes exchange messages and nothing changes: which of the nodes that the goal names have not reached
 * it, and which message and reply are repeated. Undefined if there is no such exchange at the end of the run.
 *
 * @param waiting.asked the requests that wait for an answer
 */
export function standstillOf(
  goal: string,
  trace: Trace,
  { asked }: { readonly asked: readonly Asked[] },
): Stall | undefined {
  const named = nodesIn(goal, trace);
  const done = nodesThatDid(goal, trace);
  const behind = named.filter((node) => !done.has(node));
  // A node that is down can tell the others nothing, so their heartbeats are not to blame.
  if (done.size > 0 && ![...runningNodes(trace)].some((node) => done.has(node))) return undefined;
  // If no node has reached the goal, the repeated messages may be normal heartbeats, unless a node sends them for a request.
  const isForARequest = (last: Delivery): boolean =>
    asked.some((request) => request.node === last.from && !beatsSinceBefore(request, last, trace));
  const exchanges = behind
    .flatMap((node) => exchangeWith(node, trace) ?? [])
    .filter(({ last }) => done.size > 0 || isForARequest(last));
  const [exchange] = exchanges.toSorted((one, other) => other.count - one.count);
  // Many protocols have messages without a reply. These explain a stall only if other nodes have reached the goal.
  if (exchange === undefined || (exchange.reply === undefined && done.size === 0)) return undefined;
  const { first, last, count, reply } = exchange;
  const { from, node } = last;
  const ahead = named.filter((one) => done.has(one));
  const lacks =
    done.size === 0 || behind.length === named.length
      ? ''
      : `${listedNodes(behind)} ${behind.length === 1 ? 'has' : 'have'} not done this, unlike ${listedNodes(ahead)}. `;
  const name = nameOf(last.message);
  const sent = isSame(first.message, last.message)
    ? `the same ${name} ${count} times`
    : `${name} ${count} times, with only one number changed`;
  const replies = isSame(replyOf(first), reply) ? brief(reply) : `like ${brief(reply)}`;
  const answer =
    reply === undefined
      ? `${node} replies nothing`
      : `${node} always replies ${replies}, and ${from} then does the same again`;
  return {
    at: first,
    events: [
      ...trace.events.filter(({ kind, cause }) => kind === 'message' && cause[0] === first.n),
      ...lastProgressOf(node, first, trace),
    ],
    conclusion: `${lacks}Since #${first.n}, ${from} has sent ${node} ${sent}; ${answer}`,
    ...(reply === undefined
      ? {
          advice: `Either this ${name} should make ${node} act, or ${node} lacks another message.`,
          needsGuide: true,
        }
      : {
          advice: `Look at #${first.n} and at what ${from} does with the reply. One of the two has to change something, or the next message is the same again: is the reply right, and what should ${from} learn from it?`,
        }),
  };
}

/**
 * The nodes that have reached a goal: all texts of one of their outputs are in the goal, as those of
 * `applied {command put(x, 3)}` are in `s1 and s2 apply x ← 3`. The outputs with the most such texts count.
 * If the goal names a kind of output, as `apply` names `applied`, other kinds do not count.
 */
function nodesThatDid(goal: string, trace: Trace): ReadonlySet<NodeId> {
  const values = new Values(trace);
  const isNamed = (kind: string): boolean => ` ${goal}`.includes(` ${kind.slice(0, STEM)}`);
  const namesAKind = trace.events.some(({ effects }) =>
    effects.some((effect) => effect.do === 'output' && isNamed(effect.kind)),
  );
  let most = 1;
  let nodes = new Set<NodeId>();
  for (const { node, effects } of trace.events) {
    for (const effect of effects) {
      if (effect.do !== 'output' || (namesAKind && !isNamed(effect.kind))) continue;
      for (const part of values.partsOf(effect.data)) {
        if (typeof part !== 'object') continue;
        const texts = values.partsOf(part).filter((inner) => typeof inner === 'string');
        if (texts.length < most || !texts.every((text) => isIn(goal, text))) continue;
        if (texts.length > most) nodes = new Set();
        most = texts.length;
        nodes.add(node);
      }
    }
  }
  return nodes;
}

/** Whether a text is in a sentence, and not as a part of a longer word. */
function isIn(sentence: string, text: string): boolean {
  return ` ${sentence.replaceAll(/[,;:]/g, ' ')} `.includes(` ${text} `);
}

interface Exchange {
  readonly first: Delivery;
  readonly last: Delivery;
  readonly count: number;
  /** The node's reply to the last message; undefined if it sends none. */
  readonly reply: unknown;
}

/** The message that a node gets again and again at the end of a run, always with the same reply. */
function exchangeWith(node: NodeId, trace: Trace): Exchange | undefined {
  const heard = trace.events.filter(
    (event): event is Delivery => event.kind === 'message' && event.node === node,
  );
  // Skip messages that are replies themselves: they belong to the exchange of the other node.
  const last = heard.findLast((event) => trace.eventAt(event.cause[0])?.kind !== 'message');
  if (last === undefined) return undefined;
  const from = heard.filter(
    (event) => event.from === last.from && nameOf(event.message) === nameOf(last.message),
  );
  const previous = from.at(-2) ?? last;
  const isSameMessage = sameBut(counterIn(previous.message, last.message));
  const isSameReply = sameBut(counterIn(replyOf(previous), replyOf(last)));
  const other = from.findLastIndex(
    (event) =>
      !isSameMessage(event.message, last.message) || !isSameReply(replyOf(event), replyOf(last)),
  );
  const count = from.length - 1 - other;
  const first = from[other + 1] ?? last;
  // After a silence that is longer than the exchange was, something else keeps the run from its goal.
  const endMs = trace.end?.t ?? trace.events.at(-1)?.t ?? last.t;
  if (count < OFTEN || endMs - last.t > last.t - first.t) return undefined;
  return { first, last, count, reply: replyOf(last) };
}

/** The only field in which two messages differ, if it is a number: many protocols count their messages. */
function counterIn(one: unknown, other: unknown): string | undefined {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) {
    return undefined;
  }
  const later = new Map<string, unknown>(Object.entries(other));
  const different = Object.entries(one).filter(([name, value]) => !isSame(value, later.get(name)));
  const [[name, value] = []] = different;
  return different.length === 1 && typeof value === 'number' ? name : undefined;
}

/** Returns a comparison of messages that ignores one field. */
function sameBut(counter: string | undefined): (one: unknown, other: unknown) => boolean {
  const without = (message: unknown): unknown =>
    counter === undefined || typeof message !== 'object'
      ? message
      : { ...message, [counter]: undefined };
  return (one, other) => isSame(without(one), without(other));
}

/** The last event before a standstill in which the node made an output or answered a client. */
function lastProgressOf(node: NodeId, first: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const last = trace.events.findLast(
    (event) => event.n < first.n && event.node === node && isShown(event),
  );
  return last === undefined ? [] : [last];
}
