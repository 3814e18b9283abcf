// Part C: why a text has not reached all nodes. These functions choose a report and its advice, never a verdict.
// Students design the messages. So we only ask whether a message carries a text, and whether two messages are equal.

import type { DeliveredAct, OutputAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import { neighboursOf } from '../../given.ts';
import { LINK_MS, reached, type Group } from '../broadcasts.ts';
import { noTimerAtAll } from './stopped-timer.ts';
import { ASK_AGAIN, mayAskAfter } from './unasked-text.ts';

type Cause = StallCause<TreeBroadcast>;
type Delivery = OutputAct<TreeBroadcast, 'delivered'>;
type Arrival = DeliveredAct<TreeBroadcast>;

/** Along a tree, a text reaches a new node after each link. A longer pause means that the tree ends. */
const PAUSE_MS = 3 * LINK_MS;
const MOST_NAMED = 4;

/** Finds the step at which the repair of the last `withinMs` stopped: the word of the text, the graft, or its answer. */
export function whyMissing(
  cluster: Group,
  text: string,
  { among, withinMs }: { among: readonly NodeId[]; withinMs: number },
): Cause {
  const deliveries = deliveriesOf(cluster, text);
  const [first] = deliveries;
  const last = deliveries.at(-1);
  if (first === undefined || last === undefined) {
    return {
      sentence: `no node has delivered "${text}"`,
      at: cluster.operations.findLast(({ request }) => 'text' in request && request.text === text),
      advice: 'A node that is asked to broadcast a text delivers it, too.',
    };
  }
  const missing = among.filter((node) => !reached(cluster, text).includes(node));
  const lack = `"${text}" has not reached ${listOf(missing)}`;
  const arrivals = cluster.delivered(
    ({ node, from, atMs }) =>
      atMs > cluster.nowMs - withinMs &&
      missing.includes(node) &&
      deliveries.some((one) => one.node === from && one.atMs + LINK_MS <= atMs),
  );
  const ignored = arrivals.find((act) => carries(act, text));
  if (ignored !== undefined) {
    return {
      sentence: `${ignored.node} got "${text}" from ${ignored.from}, and did not deliver it`,
      at: ignored,
      advice:
        'Deliver each text for which keep(texts, text) is true: also if it comes by a link that you have pruned, or with texts that you have.',
    };
  }
  if (last.atMs > cluster.nowMs - withinMs / 4) {
    return {
      sentence: `${lack}. It still spreads: ${last.node} got it ${Math.round(last.atMs - first.atMs)} ms after the broadcast`,
      at: last,
      advice:
        'The repair works, but too slowly. Announce news on all links outside the tree once a second. Before a graft, wait only as long as a text needs along the tree. Send on what a graft brings, like any new text.',
    };
  }
  const isNew = newSince(cluster, first.event);
  const word = arrivals.find((act) => isNew(act.from, act.message));
  if (word === undefined) {
    const sentence = `${lack}. No new message has come there from a node that has it`;
    const stopped = noTimerAtAll(cluster);
    if (stopped !== undefined)
      return { at: last, ...stopped, sentence: `${sentence}. ${stopped.sentence}` };
    const advice =
      'A node can only ask for a text that it has heard of. Send a digest of all your texts on the links outside the tree, and to each neighbour in turn even without news. No single node may lie on all paths.';
    const silent = silentNeighbour(cluster, among, missing, withinMs);
    if (silent === undefined) return { sentence, at: last, advice };
    return {
      sentence: `${sentence}. ${silent.sentence}`,
      at: silent.at,
      advice: `${silent.advice} ${advice}`,
    };
  }
  const question = cluster
    .delivered(
      ({ node, from, message, atMs }) =>
        arrivals.some((one) => one.node === from && one.from === node && one.atMs < atMs) &&
        atMs < cluster.nowMs - PAUSE_MS &&
        isNew(from, message),
    )
    .find(mayAskAfter(cluster, arrivals));
  if (question === undefined) {
    return {
      sentence: `${lack}. ${word.from} has it and sent ${word.node} a message, and ${word.node} has not asked ${word.from} for it`,
      at: word,
      advice: `If a digest shows a text that you lack, wait about half a second. Then send a graft to a neighbour that announced it, and if nothing comes, to the next. Check that the graft timer is set, that later digests do not set it back, and that the digest shows the text. ${ASK_AGAIN}`,
    };
  }
  return {
    sentence: `${lack}. ${question.node} has it and got a message from ${question.from}, and has not sent it there`,
    at: question,
    advice: `Look at that message. If it is a graft, it must say what ${question.from} lacks: by the digest of ${question.from} itself, not by the one that it got. ${question.node} must answer with all texts that ${question.from} lacks, also those from other sources. If it is no graft, ${question.from} has not asked: check that digests show all texts, and that the graft timer is set again for each new gap.`,
  };
}

/** A node that has the text and a running timer has sent nothing to a neighbour that lacks the text. */
function silentNeighbour(
  cluster: Group,
  among: readonly NodeId[],
  missing: readonly NodeId[],
  withinMs: number,
): Cause | undefined {
  const lately = cluster.acts.filter(({ atMs }) => atMs > cluster.nowMs - withinMs);
  for (const node of among.filter((one) => !missing.includes(one))) {
    const own = lately.filter((act) => act.node === node);
    const timers = own.filter(({ kind }) => kind === 'timer');
    const receivers = [...new Set(own.flatMap((act) => (act.kind === 'sent' ? [act.to] : [])))];
    const peers = cluster.nodes.filter((other) => other !== node);
    const neighbours = neighboursOf(node, peers);
    const left = neighbours.find((one) => missing.includes(one) && !receivers.includes(one));
    if (left === undefined || timers.length < neighbours.length) continue;
    return {
      sentence: `${node} has it, and is a neighbour of ${left}. In the last ${withinMs} ms its timers fired ${timers.length} times, and it sent ${receivers.length === 0 ? 'nothing' : `only to ${listOf(receivers)}`}`,
      at: timers.at(-1),
      advice:
        'Move on to the next neighbour each second, and begin again after the last one. The links of the tree have their turn, too.',
    };
  }
  return undefined;
}

/** Finds the link that brought the `earlier` text after a repair, and that `text` did not take. */
export function whyLate(cluster: Group, text: string, earlier: string): Cause | undefined {
  const deliveries = deliveriesOf(cluster, text);
  const stop = deliveries.find(
    ({ atMs }, index) => (deliveries[index + 1]?.atMs ?? cluster.nowMs) - atMs > PAUSE_MS,
  );
  if (stop === undefined) {
    const last = deliveries.at(-1);
    return (
      last && {
        sentence: `"${text}" still spreads, and has reached ${deliveries.length} nodes`,
        at: last,
        advice:
          'The way along the tree is too long, or texts wait at each node. Broadcaster sends a text on at once. Graft the neighbour that announced a text first: it is nearest to the source.',
      }
    );
  }
  const inside = deliveries.filter(({ atMs }) => atMs <= stop.atMs).map(({ node }) => node);
  const before = deliveriesOf(cluster, earlier);
  const isFirst = (act: Arrival): boolean => before.some(({ event }) => event === act.event);
  const carriers = cluster.delivered((act) => carries(act, earlier));
  const link = carriers.find(
    (act) => isFirst(act) && inside.includes(act.node) !== inside.includes(act.from),
  );
  if (link === undefined) return undefined;
  const ends = [link.from, link.node];
  const [near, far] = inside.includes(link.from) ? ends : ends.toReversed();
  const stopped = `"${earlier}" went from ${link.from} to ${link.node}, but ${near} did not send "${text}" on to ${far}`;
  const copy = carriers.find(
    (act) => !isFirst(act) && ends.includes(act.node) && ends.includes(act.from),
  );
  if (copy !== undefined) {
    return {
      sentence: `${stopped}. In between, a copy of the earlier text came to ${copy.node} by that link`,
      at: copy,
      advice:
        'A copy prunes its link, also one that the tree needs. Do not send a text back to its sender. Graft one neighbour at a time, wait for its answer, and answer a graft with only the texts that the neighbour lacks.',
    };
  }
  return {
    sentence: stopped,
    at: deliveries.find(({ node }) => node === near),
    advice: `Texts arrive, but the tree stays broken. A graft puts the link into the tree at both ends: at the node that sends it and at the node that gets it. Here ${near} lacks the link. If ${near} had it, look for a prune: only a text that is not new may cause one.`,
  };
}

function deliveriesOf(cluster: Group, text: string): readonly Delivery[] {
  return cluster.outputs('delivered').filter(({ data }) => data.text === text);
}

function carries({ message }: Arrival, text: string): boolean {
  return JSON.stringify(message).includes(JSON.stringify(text));
}

/** A message that its sender had sent before a broadcast can neither announce that text nor ask for it. */
function newSince(cluster: Group, event: number): (from: NodeId, message: unknown) => boolean {
  const key = (from: NodeId, message: unknown): string => `${from} ${JSON.stringify(message)}`;
  const old = new Set(
    cluster.sent((act) => act.event < event).map(({ node, message }) => key(node, message)),
  );
  return (from, message) => !old.has(key(from, message));
}

function listOf(nodes: readonly NodeId[]): string {
  if (nodes.length <= MOST_NAMED + 1) return nodes.join(', ');
  return `${nodes.slice(0, MOST_NAMED).join(', ')} and ${nodes.length - MOST_NAMED} others`;
}
