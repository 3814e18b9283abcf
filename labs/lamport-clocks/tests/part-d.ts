import {
  clusterExploration,
  clusterProperty,
  explainedStops,
  labTest,
  linkFaults,
} from '@netsplit/harness';
import { oneWayCuts, partitions, requests, scene } from '@netsplit/harness';
import type {
  Cluster,
  ClusterSpec,
  Invariant,
  LabTest,
  Need,
  StallCause,
  Subject,
} from '@netsplit/harness';
import { checkCausalOrder, checkFifoOrder } from '@netsplit/checkers';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Broadcast, CausalBroadcast } from '../contract.ts';
import { linkTimers } from '../given.ts';
import { broadcastInvariant, expectNothingLost, textsDelivered } from './broadcast.ts';
import { undeliveredBroadcasts } from './broadcast.ts';
import { withFinding } from './causes/finding.ts';
import { whatFreesIt } from './causes/further-broadcast.ts';
import { failedAfterAWrongVector } from './causes/handler-errors.ts';
import { ignoredEntry } from './causes/ignored-entry.ts';
import { USE_THE_LINKS } from './causes/link-misuse.ts';
import { ownNotDelivered, whyHeldBack, wrongVector } from './causes/not-delivered.ts';
import { vectorClocks } from './part-d/clocks.ts';
import { withOutputsExplained } from './causes/output-fields.ts';

// Part D: vector clocks (part-d-clocks.ts), and causal broadcast.

type Spec = Pick<ClusterSpec<CausalBroadcast>, 'nodes' | 'faults'>;

export const CAUSAL_BROADCAST = { work: 'birman-1991', section: 'the CBCAST protocol' };
const CALM = { delayMs: 5 };
const EVENTUALLY_MS = 20_000;

export const causalOrder: Invariant<CausalBroadcast> = {
  ...broadcastInvariant<CausalBroadcast>(
    'a broadcast is delivered after all that may have caused it',
    [checkFifoOrder, checkCausalOrder],
    (cluster) => ownNotDelivered(cluster) ?? wrongVector(cluster) ?? ignoredEntry(cluster),
    wrongVector,
  ),
  advice:
    'Compare the vector of the broadcast with what this process had delivered: of its sender, all earlier broadcasts; of every other process, as many as the vector says. A missing entry is 0, and entries are compared as numbers. If something is missing, the broadcast waits. Raise an entry only when you deliver a broadcast of that process: do not merge a vector when it arrives, and count no receipts.',
};

const anAnswerWaitsForItsQuestion = labTest<CausalBroadcast>({
  id: 'D6',
  title: 'an answer that is faster than its question waits for it',
  reading: CAUSAL_BROADCAST,
  guide:
    'The vector of a broadcast counts what its sender had delivered before, and the broadcast itself. A receiver that has delivered less ' +
    `of another process holds it back, and looks again after each delivery. ${USE_THE_LINKS}`,
  run: async (subject) => {
    const spec: Spec = {
      nodes: CAUSAL_THREE,
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p3', delayMs: 300, forMs: 250 }],
    };
    const cluster = await expectAllFreed(subject, spec, (run) => {
      run.request('p1', broadcast('question'));
      run.request('p2', broadcast('answer'), { atMs: 20 });
      run.request('p2', broadcast('one more thing'), { atMs: 30 });
    });
    expectNothingLost(cluster);
    await expectAChainIsFreed(subject);
    for (const slow of ['p1', 'p2']) await expectBothQuestionsFirst(subject, slow);
  },
});

/** p3 answers two concurrent questions, and one of them is late at p4. */
async function expectBothQuestionsFirst(
  subject: Subject<CausalBroadcast>,
  slow: NodeId,
): Promise<void> {
  const spec: Spec = {
    nodes: { ...CAUSAL_THREE, p4: 'causal' },
    faults: [{ kind: 'cut', atMs: 0, links: [[slow, 'p4']], forMs: 60 }],
  };
  await expectAllFreed(subject, spec, (cluster) => {
    for (const node of ['p1', 'p2']) cluster.request(node, broadcast(`question of ${node}`));
    cluster.request('p3', broadcast('answer'), { atMs: 20 });
  });
}

/**
 * Each of four broadcasts answers the one before, and they reach p5 in the reverse order. A pass over what waits frees
 * only one of them, whether it goes by arrival or by name.
 */
async function expectAChainIsFreed(subject: Subject<CausalBroadcast>): Promise<void> {
  const chain = ['p4', 'p3', 'p2', 'p1'];
  const spec: Spec = {
    nodes: { p1: 'causal', p2: 'causal', p3: 'causal', p4: 'causal', p5: 'causal' },
    faults: chain.map((from, at) => ({
      kind: 'cut',
      atMs: 0,
      links: [[from, 'p5']],
      forMs: 300 - 80 * at,
    })),
  };
  await expectAllFreed(subject, spec, (cluster) => {
    for (const [at, node] of chain.entries()) {
      cluster.request(node, broadcast(at === 0 ? 'question' : `answer ${at}`), { atMs: 20 * at });
    }
  });
}

/** Expects that every broadcast of a scene is delivered. A further run tells the causes of a stall apart. */
async function expectAllFreed(
  subject: Subject<CausalBroadcast>,
  spec: Spec,
  ask: (cluster: Cluster<CausalBroadcast>) => void,
): Promise<Cluster<CausalBroadcast>> {
  const withinMs = 2000;
  const trial = subject.cluster({ ...spec, network: CALM });
  ask(trial);
  const finding = await whatFreesIt(trial, withinMs);
  const cluster = subject.cluster({ ...spec, network: CALM, invariants: [causalOrder] });
  ask(cluster);
  await everythingIsDelivered(cluster, withinMs, finding);
  return cluster;
}

const nobodyWaitsForWhatIsNoCause = labTest<CausalBroadcast>({
  id: 'D7',
  title: 'a broadcast waits for its causes, and for nothing else',
  reading: CAUSAL_BROADCAST,
  guide:
    'Count broadcasts only: neither receipts nor deliveries are something that others will ever hear of. And ' +
    'do not wait for a word of everyone: that is part E.',
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: { p1: 'causal', p2: 'causal', p3: 'causal', p4: 'causal' },
      network: CALM,
      invariants: [causalOrder],
    });
    cluster.request('p4', broadcast('before the cut'));
    await cluster.runFor(50);
    cluster.partition(['p1', 'p2', 'p3'], ['p4']);
    cluster.request('p4', broadcast('nobody hears this'));
    cluster.request('p1', broadcast('one'));
    await cluster.runFor(20);
    cluster.request('p2', broadcast('two'));
    await cluster.runFor(50);
    for (const node of ['p1', 'p2', 'p3']) {
      const texts = textsDelivered(cluster, node);
      cluster.expect(
        texts === "'before the cut', 'one', 'two'",
        `${node} can have delivered 'before the cut', 'one', 'two', whose causes it knows, and has delivered ${texts}`,
      );
    }
    // p3 has to hold the answer back, because the question cannot reach it. The broadcast of p4 has no cause.
    const held = subject.cluster({
      nodes: { p1: 'causal', p2: 'causal', p3: 'causal', p4: 'causal' },
      network: CALM,
      invariants: [causalOrder],
    });
    for (const node of ['p3', 'p4']) held.cutOneWay('p1', node);
    held.request('p1', broadcast('question'));
    await held.runFor(20);
    held.request('p2', broadcast('answer'));
    await held.runFor(20);
    held.request('p4', broadcast('by the way'));
    await held.runFor(50);
    const texts = textsDelivered(held, 'p3');
    const cause = texts === 'nothing' ? whyHeldBack(held) : undefined;
    if (cause !== undefined) held.expect(false, cause.sentence, cause.at, cause.advice);
    // p2 may have passed the question on. Then p3 can deliver all three.
    held.expect(
      texts.includes("'by the way'"),
      `p3 has got 'answer' and 'by the way', which lacks no cause: it can deliver the second, and has delivered ${texts}`,
      held.delivered(({ node, from }) => node === 'p3' && from === 'p4')[0],
      'A broadcast waits only for its own causes. Look at every waiting broadcast, not only at the oldest, and do not wait to hear from every process.',
    );
  },
});

const aBroadcastOvertookItsCause: Need<CausalBroadcast> = {
  mark: 'a broadcast arrived before one that may have caused it',
  when: (cluster) =>
    cluster.delivered().some((act) => {
      if (act.message.kind !== 'data') return false;
      const { vector } = act.message.payload;
      return Object.keys(vector).some((process) => {
        const delivered = cluster
          .outputs('delivered')
          .filter(
            ({ node, event, data }) =>
              node === act.node && event < act.event && data.from === process,
          );
        return (
          process !== act.from && process !== act.node && delivered.length < (vector[process] ?? 0)
        );
      });
    }),
};

const aCutDelayedABroadcast: Need<CausalBroadcast> = {
  mark: 'a cut kept a broadcast from arriving',
  when: ({ acts }) =>
    acts.some((act) => act.kind === 'dropped' && act.why === 'cut' && act.message.kind === 'data'),
};

const broadcastsAreCausal = clusterProperty<CausalBroadcast>({
  id: 'D8',
  title: 'every broadcast is delivered once, after its causes, whatever the network does',
  reading: CAUSAL_BROADCAST,
  guide:
    'If something was delivered too early, compare its vector with what had been delivered there. If ' +
    'something is never delivered, find the entry of its vector for which it waits: who counted that?',
  violates: 'causal broadcast: nothing is lost, and nothing is delivered before its causes',
  scene: scene({
    nodes: { causal: [2, 4] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.2], delayMs: [1, 40] },
    workload: requests<CausalBroadcast>({
      to: 'causal',
      request: fc.nat(99).map((number) => broadcast(`text ${number}`)),
    }),
    operations: [1, 10],
    withinMs: 500,
    faults: [
      partitions({ forMs: [50, 400] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 300], forMs: [10, 400] }),
    ],
  }),
  invariants: [causalOrder],
  liveness: {
    goal: (cluster) => undeliveredBroadcasts(cluster) === 0,
    withinMs: EVENTUALLY_MS,
    what: 'every process delivers every broadcast',
    cause: whyHeldBack,
  },
  check: expectNothingLost,
  needs: [aBroadcastOvertookItsCause, aCutDelayedABroadcast],
});

export const CAUSAL_THREE = { p1: 'causal', p2: 'causal', p3: 'causal' };

const inEveryRun = clusterExploration<CausalBroadcast>({
  id: 'D9',
  title: 'in every run of three processes that broadcast, no answer comes before its question',
  reading: CAUSAL_BROADCAST,
  guide:
    'This test tries every order in which messages can come on FIFO links that lose nothing. First make D6 ' +
    'and D7 pass. The vector of a broadcast has to count every broadcast that its sender had delivered, and the receiver ' +
    'has to check every entry. A message may take any time, so no timeout may free a broadcast that waits.',
  violates: 'a broadcast is delivered after all that may have caused it',
  explore: {
    nodes: CAUSAL_THREE,
    requests: ['p1', 'p2', 'p3'].map((node) => ({ node, request: broadcast(`of ${node}`) })),
    network: 'fifo',
    idleTimers: linkTimers(Object.keys(CAUSAL_THREE)),
    draws: [0.5],
    outputs: ['delivered'],
    properties: [
      {
        kind: 'always',
        name: 'nothing is delivered before its causes',
        advice:
          'Look at the last event. If a timer fired there: no timeout may free a broadcast. Otherwise read the vector of the early broadcast. If it counts the missing one, the receiver did not check that entry. If it does not, the sender is wrong: a vector has to count every broadcast that its sender had delivered.',
        holds: ({ histories }) => inCausalOrder(histories),
      },
      {
        kind: 'sometimes',
        name: 'every process delivers every broadcast',
        advice:
          'Some broadcast is never delivered, or not exactly once, in whatever order the messages come. Each process delivers its own broadcast too. First make D6 and D7 pass.',
        holds: ({ histories }) =>
          Object.keys(CAUSAL_THREE).every((node) => sendersDelivered(histories[node]).length === 3),
      },
    ],
  },
});

type Histories = Readonly<
  Record<NodeId, readonly { readonly kind: string; readonly data?: unknown }[]>
>;

/** The senders of the broadcasts that a process delivered, in order. Each process broadcasts once, so its name identifies the broadcast. */
function sendersDelivered(history: Histories[NodeId] = []): readonly NodeId[] {
  return history.flatMap(({ kind, data }) =>
    kind === 'output' ? [(data as { readonly from: NodeId }).from] : [],
  );
}

/** If a process delivered a broadcast before its own, every process has to deliver these two in the same order. */
function inCausalOrder(histories: Histories): true | string {
  const deliveries = new Map(
    Object.entries(histories).map(([node, history]) => [node, sendersDelivered(history)]),
  );
  for (const [sender, own] of deliveries) {
    if (!own.includes(sender)) continue;
    const causes = own.slice(0, own.indexOf(sender));
    for (const [node, delivered] of deliveries) {
      if (!delivered.includes(sender)) continue;
      const before = delivered.slice(0, delivered.indexOf(sender));
      const missing = causes.find((cause) => !before.includes(cause));
      if (missing === undefined) continue;
      if (missing === node) {
        return `${node} delivered the broadcast of ${sender} before its own, which it had already sent: a sender delivers its own broadcast at once, in onRequest`;
      }
      return `${node} delivered the broadcast of ${sender} before that of ${missing}, which ${sender} had delivered when it made its own`;
    }
  }
  return true;
}

function broadcast(text: string): Broadcast {
  return { kind: 'broadcast', text };
}

export async function everythingIsDelivered(
  cluster: Cluster<CausalBroadcast>,
  withinMs: number,
  finding?: Omit<StallCause<CausalBroadcast>, 'at'>,
): Promise<void> {
  await cluster.runUntil(() => undeliveredBroadcasts(cluster) === 0, {
    withinMs,
    what: 'every process delivers every broadcast',
    cause: () => withFinding(whyHeldBack(cluster), finding),
  });
}

export const partD: readonly LabTest[] = withOutputsExplained([
  ...vectorClocks,
  ...explainedStops([anAnswerWaitsForItsQuestion], failedAfterAWrongVector),
  nobodyWaitsForWhatIsNoCause,
  broadcastsAreCausal,
  inEveryRun,
]);
