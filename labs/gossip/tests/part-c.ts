import { invariant, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../contract.ts';
import { costOf, expectBatches, expectWithin, type Budget } from './budget.ts';
import {
  broadcast,
  delivered,
  expectNothingLost,
  names,
  nodes,
  NODES,
  reached,
  SOME_ARE_KNOWN,
} from './broadcasts.ts';
import type { Group } from './broadcasts.ts';
import { deliversOnceWhatWasBroadcast, readsTellWhatWasDelivered } from './broadcasts.ts';
import { whyLate, whyMissing } from './causes/missing-text.ts';
import { FIRST_TEXT_AT_MS } from './part-c/first-text.ts';
import { broadcastKnownWords } from './part-c/same-words.ts';

// Part C: broadcast under a budget.

const TREE = { work: 'leitao-2007', section: 'Gossip and Tree Construction' };
const REPAIR = { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' };

/** After this time all nodes have the first text, and no node sends messages about it any more. */
const SETTLED_MS = 5000;

const aTextReachesAll = labTest<TreeBroadcast>({
  id: 'C1',
  title: 'a text that one node broadcasts is delivered by all, once',
  reading: TREE,
  guide:
    "In onRequest: output('delivered', { text }), send the text to your neighbours (neighboursOf), and respond. A node that gets a text for the first time delivers it and sends it on. Remember your texts: each comes by many paths.",
  run: async (subject) => {
    const cluster = nodes(subject, NODES, {
      invariants: [deliversOnceWhatWasBroadcast, readsTellWhatWasDelivered],
    });
    const tea = broadcast(cluster, 'b1', 'tea');
    const cake = broadcast(cluster, 'b25', 'cake');
    const again = broadcast(cluster, 'b12', 'tea', { atMs: 50 });
    await cluster.runUntil(() => delivered(cluster) >= 3 * NODES, {
      withinMs: 2000,
      what: 'all 25 nodes have delivered "tea", which two of them were asked to broadcast, twice, and "cake" once',
      cause: () => {
        if (reached(cluster, 'cake').length === 0) {
          return {
            sentence: 'No node has delivered "cake", not even b25, which was asked to broadcast it',
            at: cake,
            advice: "Call output('delivered', { text }) for each new text, also for your own.",
          };
        }
        const [onlyCake] = reached(cluster, 'cake').filter(
          (node) => node !== 'b25' && !reached(cluster, 'tea').includes(node),
        );
        if (onlyCake !== undefined && delivered(cluster) === NODES) {
          return {
            sentence: `The nodes made ${NODES} deliveries in all: ${onlyCake} delivered "cake", and never "tea"`,
            at: cluster.outputs('delivered').at(-1),
            advice:
              'Each of these texts is the first of its node, and one passes for a copy of another. Tell texts apart by source and number, and put this.id into the source: all nodes start at the same moment.',
          };
        }
        if (reached(cluster, 'cake').length < NODES) return undefined;
        return {
          sentence: `"cake" has reached all, but "tea" was delivered ${reached(cluster, 'tea').length} times, not ${2 * NODES}`,
          at: again,
          advice:
            'Two broadcasts may have the same words, or the same number. Tell them apart by source and number together, as keep(texts, text) does.',
        };
      },
    });
    await cluster.runFor(SETTLED_MS);
    expectNothingLost(cluster);
    const isAnswered = tea.answered && cake.answered && again.answered;
    cluster.expect(
      isAnswered,
      'a broadcast was not answered: respond with accepted, at once',
      [tea, cake, again].find(({ answered }) => !answered),
    );
    const read = cluster.request('b7', { kind: 'read' });
    await cluster.runFor(1);
    cluster.expect(
      read.answered,
      'b7 was read and has not answered: respond with its texts',
      read,
      "Answer a read with { kind: 'texts', texts }.",
    );
    await broadcastKnownWords(subject);
  },
});

/** @see Gossip Glomers, challenge 3d */
const QUICK: Budget = { messages: 30, medianMs: 400, maxMs: 600 };

const withinTheQuickBudget = labTest<TreeBroadcast>({
  id: 'C2',
  title: 'among 25 nodes a broadcast keeps to the budget of messages and of time',
  reading: TREE,
  guide:
    'When a known text arrives, prune that link at both ends. Never send a text back to its sender. Announce many texts in one message. Wait before you graft: an announced text may still be on its way along the tree.',
  run: async (subject, { seed }) => {
    const cluster = await settled(subject, { role: 'broadcaster', seed, from: 'b1' });
    expectWithin(cluster, await costOf(cluster, { operations: 200, everyMs: 20 }), QUICK);
  },
});

/** Twice the time that a node needs to hear of a text, to notice that the text does not come, and to fetch it. */
const MENDED_MS = 10_000;
/** The limit once the tree is whole again. It may be deeper than before: up to ten links of 100 ms. */
const QUICK_AGAIN_MS = 1000;

function afterTheCrash(number: number): string {
  return `after the crash, no. ${number}`;
}

const anyNodeMayCrash = labTest<TreeBroadcast>({
  id: 'C3',
  title: 'whichever node crashes, the others still reach each other',
  reading: REPAIR,
  guide:
    'If an announced text does not come, ask the neighbour that announced it (graft). That neighbour sends the text, and both put the link back into the tree. No single node may lie on all paths.',
  run: async (subject, { seed }) => {
    for (const hub of names(NODES)) {
      // The first text comes from the hub, so that as many paths of the tree as possible lead through the hub.
      const cluster = await settled(subject, { role: 'broadcaster', seed, from: hub });
      cluster.crash(hub);
      const alive = cluster.nodes.filter((node) => node !== hub);
      for (const [index, node] of [alive[3], alive[20], alive[11], alive[16]].entries()) {
        if (node === undefined) continue;
        const text = afterTheCrash(index + 1);
        const isMended = index === 3;
        broadcast(cluster, node, text);
        await cluster.runUntil(() => reached(cluster, text).length >= alive.length, {
          withinMs: isMended ? QUICK_AGAIN_MS : MENDED_MS,
          what: `${hub} has crashed, and the 24 others deliver what ${node} broadcasts${isMended ? ' after three others, along a tree that is whole again' : ''}`,
          cause: () =>
            isMended
              ? whyLate(cluster, text, afterTheCrash(index))
              : whyMissing(cluster, text, { among: alive, withinMs: MENDED_MS }),
        });
        await cluster.runFor(SETTLED_MS / 2);
      }
    }
  },
});

const CUT_MS = 60_000;
const MADE_UP_MS = 30_000;

const aHealedPartitionIsMadeUp = labTest<TreeBroadcast>({
  id: 'C4',
  title: 'after a long partition both sides get what they missed, and it is not sent in vain',
  reading: REPAIR,
  guide:
    'Nobody sends word of an old text by itself: after a cut the other side never hears of it. Tell each neighbour in ' +
    'turn what you have, even when there is no news: a digest says it in a few numbers.',
  run: async (subject, { seed }) => {
    const cluster = await settled(subject, { role: 'broadcaster', seed, from: 'b13' });
    const near = names(12);
    const far = names(NODES).slice(12);
    cluster.partition(near, far);
    const texts = Array.from({ length: 40 }, (_, index) => `text ${index + 1}`);
    for (const [index, text] of texts.entries()) {
      const side = index % 2 === 0 ? near : far;
      broadcast(cluster, side[index % side.length] ?? 'b1', text, {
        atMs: cluster.nowMs + index * 500,
      });
    }
    await cluster.runFor(CUT_MS);
    expectSides(cluster, texts, near, far);
    const healedAtMs = cluster.nowMs;
    cluster.heal();
    await cluster.runUntil(() => delivered(cluster) >= 41 * NODES, {
      withinMs: MADE_UP_MS,
      what: 'a partition of a minute has healed, and all 25 nodes have delivered all 40 texts',
      cause: () => {
        const text = texts.find((one) => reached(cluster, one).length < NODES);
        if (text === undefined) return undefined;
        return whyMissing(cluster, text, { among: cluster.nodes, withinMs: MADE_UP_MS });
      },
    });
    await cluster.runFor(SETTLED_MS);
    const messages = cluster
      .sent(({ atMs }) => atMs >= healedAtMs)
      .map(({ message }) => JSON.stringify(message));
    const sendings = texts
      .map((text) => messages.filter((message) => message.includes(`"${text}"`)).length)
      .reduce((sum, times) => sum + times, 0);
    // Half of the nodes lack each text. Nodes that fetch a text at the same time may get it several times.
    const needed = (texts.length * NODES) / 2;
    cluster.expect(
      sendings <= 4 * needed,
      `after healing the 40 texts were sent ${sendings} times, and were missing ${needed} times: send a neighbour what it has not`,
      cluster.outputs('delivered').at(-1),
      'Answer a graft with only the texts that the neighbour lacks, and ask one neighbour at a time. What a graft brings goes on along the tree, so prune each link that brings a copy.',
    );
  },
});

function expectSides(
  cluster: Group,
  texts: readonly string[],
  near: readonly NodeId[],
  far: readonly NodeId[],
): void {
  for (const [index, text] of texts.entries()) {
    const among = index % 2 === 0 ? near : far;
    if (reached(cluster, text).length === among.length) continue;
    const { sentence, at, advice } = whyMissing(cluster, text, { among, withinMs: CUT_MS });
    cluster.expect(
      false,
      `a partition had left ${among.length} nodes together for a minute. ${sentence}`,
      at,
      advice,
    );
  }
}

/**
 * For runs without restarts, in which all texts differ. It ends a run at once: batches that pass known texts on can double at
 * each link, until the memory is full.
 */
const deliversNothingTwice = invariant<TreeBroadcast>(
  'a node delivers a text only once if it was broadcast once',
  (report) => {
    const firstEvents = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output') return;
      const delivery = `${act.node} delivered "${act.data.text}"`;
      const first = firstEvents.get(delivery);
      if (first === undefined) firstEvents.set(delivery, act.event);
      else
        report(
          `${delivery} at #${first} and again at #${act.event}, and it was broadcast once`,
          act,
        );
    };
  },
  { advice: SOME_ARE_KNOWN },
);

/** A cluster that has delivered a first text, and whose tree has settled. */
async function settled(
  subject: Subject<TreeBroadcast>,
  { role, seed, from }: { role: string; seed: number; from: NodeId },
): Promise<Group> {
  const cluster = nodes(subject, NODES, { role, seed, invariants: [deliversNothingTwice] });
  await cluster.runFor(FIRST_TEXT_AT_MS);
  broadcast(cluster, from, 'the first');
  await cluster.runUntil(() => reached(cluster, 'the first').length === NODES, {
    withinMs: SETTLED_MS,
    what: `all 25 nodes have delivered the first text, from ${from}`,
    cause: () => ({
      sentence: `no node has crashed and no message was lost, and it has reached ${reached(cluster, 'the first').length} of them`,
      at: cluster.outputs('delivered').at(-1) ?? cluster.operations[0],
      advice:
        role === 'thrifty'
          ? 'First make C1 pass. A batch must leave when its timer fires, also if it has only one text: set that timer with its first text. Then send to every neighbour for which texts wait.'
          : 'At first all links are of the tree: deliver a new text, and send it on to all neighbours but its sender. C1 tests this for Broadcaster.',
    }),
  });
  await cluster.runFor(SETTLED_MS);
  return cluster;
}

/** @see Gossip Glomers, challenge 3e, for the latencies. It asks for under 20 messages: see below. */
const THRIFTY: Budget = { messages: 12, medianMs: 1000, maxMs: 2000 };

/**
 * A tree of 25 nodes has 24 links. So a text costs 24 messages, and with a read for each text that is 12 an
 * operation: under the 20 of the challenge. We ask for under 12, so that texts must share messages.
 */
const withinTheThriftyBudget = labTest<TreeBroadcast>({
  id: 'C8',
  title: 'batches of texts need fewer messages than the tree has links',
  reading: TREE,
  guide:
    'First make C6 pass. In ThriftyBroadcaster, let texts wait for a while, and send all that go the same way in one message. The wait is ' +
    'paid at each link of the way. So wait longer before you graft. A timer that each new text sets back may never fire.',
  run: async (subject, { seed }) => {
    const cluster = await settled(subject, { role: 'thrifty', seed, from: 'b1' });
    const cost = await costOf(cluster, { operations: 200, everyMs: 20 });
    expectBatches(cluster, cost, THRIFTY);
    expectWithin(cluster, cost, THRIFTY);
  },
});

export const partC: readonly LabTest[] = [
  aTextReachesAll,
  withinTheQuickBudget,
  anyNodeMayCrash,
  aHealedPartitionIsMadeUp,
  withinTheThriftyBudget,
];
