import { brief, nameOf, type NodeId, type Trace } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { listed } from '../words/listed.ts';
import { type Delivery, replyOf } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { holds, isSame } from '../words/values.ts';

/** This many equal replies in a row show that no other will come. */
const OFTEN = 5;
const MOST_RECEIVERS = 3;

/**
 * Explains a stall in which a node sends its request again and again, and each receiver always gives the same reply. The events do
 * not show whether the reply is wrong, so the advice remains that of the test.
 */
export function sameReplies(asked: Asked, trace: Trace): Stall | undefined {
  const copies = trace.events.filter(
    (event): event is Delivery =>
      event.kind === 'message' &&
      event.n > asked.n &&
      event.from === asked.node &&
      holds(event.message, asked.request),
  );
  // An earlier receiver that the node has left is not what it waits for.
  const receivers = [...new Set(copies.slice(-2 * OFTEN).map(({ node }) => node))].toSorted();
  const series = receivers.flatMap((node) => seriesAt(node, copies) ?? []);
  if (series.length < receivers.length || series.length > MOST_RECEIVERS) return undefined;
  const [latest] = series.toSorted((one, other) => other.first.n - one.first.n);
  if (latest === undefined) return undefined;
  const replies = series.map(
    ({ first, reply, count }) =>
      `${first.node} has replied ${brief(reply)} ${count} times in a row, since #${first.n}`,
  );
  return {
    at: latest.first,
    events: [asked, ...series.map(({ first }) => first)],
    conclusion: `${asked.node} keeps sending its ${nameOf(latest.first.message)} to ${listed(receivers)}. ${replies.join('; ')}`,
  };
}

interface Series {
  readonly first: Delivery;
  readonly reply: unknown;
  readonly count: number;
}

/** The last copies that a node has answered alike. Undefined if there are few. */
function seriesAt(node: NodeId, copies: readonly Delivery[]): Series | undefined {
  const own = copies.filter((copy) => copy.node === node);
  const replies = own.map(replyOf);
  const reply = replies.at(-1);
  const begin = replies.findLastIndex((one) => !isSame(one, reply)) + 1;
  const [first, count] = [own[begin], own.length - begin];
  const isSeries = reply !== undefined && first !== undefined && count >= OFTEN;
  return isSeries ? { first, reply, count } : undefined;
}
