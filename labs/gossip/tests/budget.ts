// Part C: what a broadcast costs and how long it takes, counted by the simulator.

import type { NodeId } from '@netsplit/simulator';
import { broadcast, names, reached, type Group, type GroupAct } from './broadcasts.ts';
import { sentBack, sentToAStranger, sentWithoutText, textsIn } from './causes/needless-messages.ts';
import { smallBatches, whySlow } from './causes/slow-tree.ts';

/** Upper limits for a {@link Cost}: messages for each operation, and latencies. */
export interface Budget {
  readonly messages: number;
  readonly medianMs: number;
  readonly maxMs: number;
}

export interface Load {
  /** Half of the operations are reads. */
  readonly operations: number;
  readonly everyMs: number;
}

export interface Cost {
  /** When the load began. */
  readonly fromMs: number;
  /** The texts that were broadcast. */
  readonly texts: readonly string[];
  /** Messages between nodes, divided by the number of operations. */
  readonly messages: number;
  /** The part of these that carry no text: digests, grafts and prunes. */
  readonly withoutText: number;
  /** The median time from a broadcast request to a delivery at another node. */
  readonly medianMs: number;
  /** The longest such time. */
  readonly maxMs: number;
  /** The text and the node of the longest such time. */
  readonly slowest: string;
  /** The event of that delivery. */
  readonly slowestEvent: number | undefined;
}

/** How long messages still count after the last operation. */
const AFTERWARDS_MS = 2000;
/** Each operation goes to the node seven places after the last one. 25 and 7 share no factor, so all 25 nodes have a turn. */
const STRIDE = 7;

/** Measures what operations cost: broadcasts and reads in turn, each at another node. Earlier messages do not count. */
export async function costOf(cluster: Group, load: Load): Promise<Cost> {
  const fromMs = cluster.nowMs;
  const askedAt = new Map<string, number>();
  for (let index = 0; index < load.operations; index++) {
    const node = nodeAt(cluster, index * STRIDE);
    const atMs = fromMs + index * load.everyMs;
    const text = `text ${index / 2 + 1}`;
    if (index % 2 === 0) {
      askedAt.set(text, atMs);
      broadcast(cluster, node, text, { atMs });
    } else {
      cluster.request(node, { kind: 'read' }, { atMs });
    }
  }
  await cluster.runFor(load.operations * load.everyMs + AFTERWARDS_MS);
  const unanswered = cluster.operations.find(({ answered }) => !answered);
  cluster.expect(
    unanswered === undefined,
    `${unanswered?.node} was asked something and has not answered: respond at once`,
    unanswered,
    'Respond to a broadcast and to a read in onRequest.',
  );
  const deliveries = cluster.outputs('delivered').filter(({ data }) => askedAt.has(data.text));
  const others = deliveries
    .map(({ node, atMs, data, event }) => ({
      event,
      node,
      text: data.text,
      ms: atMs - (askedAt.get(data.text) ?? 0),
    }))
    // The node that was asked to broadcast delivers at once. That is no latency of the network.
    .filter(({ ms }) => ms > 0)
    .toSorted((a, b) => a.ms - b.ms);
  const middle = others[Math.floor(others.length / 2)];
  const longest = others.at(-1);
  const sent = cluster.sent(({ atMs }) => atMs >= fromMs);
  const withoutText = sent.filter(({ message }) => !/"text \d+"/.test(JSON.stringify(message)));
  return {
    fromMs,
    texts: [...askedAt.keys()],
    messages: sent.length / load.operations,
    withoutText: withoutText.length / load.operations,
    medianMs: middle?.ms ?? 0,
    maxMs: longest?.ms ?? 0,
    slowest: `"${longest?.text}" at ${longest?.node}`,
    slowestEvent: longest?.event,
  };
}

/** In a settled tree that loses nothing, no text comes twice. Says how many did, as the end of a sentence. */
function copiesIn(cluster: Group): string {
  const arrivals = cluster
    .delivered()
    .flatMap(({ node, message }) => [...textsIn(message)].map((text) => `${node} ${text}`));
  const copies = arrivals.length - new Set(arrivals).size;
  return copies === 0
    ? ''
    : `. The tree keeps changing: ${copies} times a text came to a node that had it`;
}

/** Fails the test with a text that is late or missing, and with the cause if the run shows one. */
function failAsLate(
  cluster: Group,
  budget: Budget,
  sentence: string,
  at: GroupAct | number | undefined,
  advice: string,
): void {
  const cause = sentBack(cluster) ?? whySlow(cluster, budget);
  if (cause === undefined) cluster.expect(false, sentence, at, advice);
  else cluster.expect(false, `${sentence}. ${cause.sentence}`, cause.at, cause.advice);
}

function expectDeliveredByAll(cluster: Group, budget: Budget, text: string, copies: string): void {
  const by = reached(cluster, text);
  const missing = cluster.nodes.filter((node) => !by.includes(node));
  const deliveries = cluster.outputs('delivered').filter(({ data }) => data.text === text);
  cluster.expect(
    by.length > 0,
    `no node has delivered "${text}", not even the node that was asked to broadcast it`,
    cluster.operations.find(({ request }) => 'text' in request && request.text === text),
    'A node delivers each text that it is asked to broadcast. Give each a new number: keep(texts, text) takes a text for a copy if it has the source and number of an earlier one.',
  );
  if (missing.length > 0)
    failAsLate(
      cluster,
      budget,
      `the network lost no message, and ${AFTERWARDS_MS} ms after the last operation "${text}" has not reached ${missing.join(', ')}${copies}`,
      deliveries.at(-1),
      'A text comes late, or never, where the tree lacks a link. Keep the link by which a text came first, and prune the others. A graft that comes too soon brings a copy, and that prunes a link. If texts wait for a batch, a new text must not restart that timer.',
    );
}

/** A report follows this text. It is sent when the load has lasted a while. */
const SAMPLE = 'text 50';

const TOO_SLOW =
  'Follow the slowest text above. A graft on its way means that the tree lacks a link. A graft that is sent too soon brings a copy, and that prunes a link. So wait as long as a text needs for the longest way through the tree. If texts wait for a batch, they wait at each link, and a new text must not restart that timer.';

const SLOW_TREE =
  'No text came twice. Follow the slowest text above, and see where it waits. If texts wait for a batch, set that timer only for the first of them, and keep it short: the wait is paid at each link. If a text waits for a graft, the tree lacks a link.';

/** If a greater share of the messages with texts carry only one, the node makes no batches. */
const MOST_ALONE = 0.9;

/** Fails the test if the budget of messages is broken because nearly every text travels alone. */
export function expectBatches(cluster: Group, cost: Cost, budget: Budget): void {
  if (cost.messages < budget.messages) return;
  const carriers = cluster.sent(({ message }) => textsIn(message).size > 0);
  const alone = carriers.filter(({ message }) => textsIn(message).size === 1);
  cluster.expect(
    alone.length <= MOST_ALONE * carriers.length,
    `${alone.length} of the ${carriers.length} messages with texts carried only one text, and an operation cost ${cost.messages.toFixed(1)} messages: to stay under ${budget.messages}, texts must share messages`,
    alone[Math.floor(alone.length / 2)],
    'Let texts wait at every node, also those that you pass on, and send all that go the same way in one message. Each node is asked to broadcast only once a second, so its own texts do not fill a batch.',
  );
}

const PRUNE =
  'Most of these messages were copies, so the links are no tree. When a message brings only known texts, prune its link at both ends: leave it out yourself, and tell the sender. Along a pruned link send only digests, until a graft puts it back.';

function expectFewMessages(cluster: Group, cost: Cost, budget: Budget): void {
  if (cost.messages < budget.messages) return;
  const sentence = `${cost.messages.toFixed(1)} messages an operation, ${cost.withoutText.toFixed(1)} of them without a text: the budget is under ${budget.messages}`;
  const withText = cost.messages - cost.withoutText;
  const areTextsCheap = withText < Math.min(budget.messages, cost.withoutText);
  const cause =
    sentBack(cluster) ??
    (areTextsCheap
      ? (sentToAStranger(cluster) ??
        whySlow(cluster, budget) ??
        sentWithoutText(cluster, cost.fromMs))
      : (whySlow(cluster, budget) ?? smallBatches(cluster)));
  if (cause !== undefined)
    cluster.expect(false, `${sentence}. ${cause.sentence}`, cause.at, cause.advice);
  const arrivals = cluster.delivered(({ message }) =>
    JSON.stringify(message).includes(`"${SAMPLE}"`),
  );
  const copy =
    arrivals.find((act) => act !== arrivals.find(({ node }) => node === act.node)) ??
    arrivals.at(-1);
  cluster.expect(
    false,
    `${sentence}. "${SAMPLE}" alone arrived in ${arrivals.length} messages, and a tree needs ${cluster.nodes.length - 1}`,
    copy,
    arrivals.length >= 2 * cluster.nodes.length ? PRUNE : undefined,
  );
}

export function expectWithin(cluster: Group, cost: Cost, budget: Budget): void {
  const copies = copiesIn(cluster);
  for (const text of cost.texts) expectDeliveredByAll(cluster, budget, text, copies);
  expectFewMessages(cluster, cost, budget);
  const advice = copies === '' ? SLOW_TREE : TOO_SLOW;
  if (cost.medianMs >= budget.medianMs)
    failAsLate(
      cluster,
      budget,
      `half of the deliveries took ${Math.round(cost.medianMs)} ms or longer: the budget is under ${budget.medianMs}${copies}`,
      cost.slowestEvent,
      advice,
    );
  if (cost.maxMs >= budget.maxMs)
    failAsLate(
      cluster,
      budget,
      `the slowest delivery, of ${cost.slowest}, took ${Math.round(cost.maxMs)} ms: the budget is under ${budget.maxMs}${copies}`,
      cost.slowestEvent,
      advice,
    );
}

function nodeAt(cluster: Group, index: number): NodeId {
  const all = names(cluster.nodes.length);
  return all[index % all.length] ?? 'b1';
}
