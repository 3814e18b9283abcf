import {
  clusterExploration,
  clusterProperty,
  explainedStops,
  labTest,
  linkFaults,
} from '@netsplit/harness';
import { oneWayCuts, partitions, requests, scene } from '@netsplit/harness';
import type { Cluster, LabTest, Need, Subject } from '@netsplit/harness';
import fc from 'fast-check';
import type { Mutex, Use } from '../contract.ts';
import { linkTimers } from '../given.ts';
import { blameEntryInACut } from './causes/entry-in-a-cut.ts';
import { withFinding } from './causes/finding.ts';
import { whatLetsItIn } from './causes/further-requests.ts';
import { failedAsItLeft } from './causes/handler-errors.ts';
import { USE_THE_LINKS } from './causes/link-misuse.ts';
import { whyNeverEntered } from './causes/never-entered.ts';
import { requestsOf, whoEntered } from './mutual-exclusion.ts';
import { whyNotServed } from './causes/not-served.ts';
import {
  CALM,
  REQUIREMENTS,
  THREE,
  contenders,
  everyoneIsServed,
  type Spec,
} from './part-c/contenders.ts';
import { anOlderWordDoesNotCount } from './part-c/old-messages.ts';
import { withOutputsExplained } from './causes/output-fields.ts';
import { waitInTheCut } from './long-cut.ts';

// Part C: mutual exclusion.

const ORDERING = 'Ordering the Events Totally';
const EVENTUALLY_MS = 30_000;

const oneHearsFromAll = labTest<Mutex>({
  id: 'C1',
  title: 'a process enters when it has heard from every other one, and not before',
  reading: { work: 'lamport-1978', section: `${ORDERING}, rules 1, 2 and 5` },
  guide:
    "Rule 1: in Contender.onRequest, tell all others with transmitToAll({ kind: 'request', time }). Rule 2: " +
    'in onDelivery, acknowledge a request. Rule 5: when every other process has sent something later than ' +
    `your request, say output('entered', { time }). ${USE_THE_LINKS}`,
  run: async (subject) => {
    const spec: Spec = {
      // Among three processes, a majority of the others would be all of them.
      nodes: { ...THREE, p4: 'contender' },
      faults: [{ kind: 'partition', atMs: 0, groups: [['p1', 'p2', 'p4'], ['p3']], forMs: 300 }],
    };
    const lonely: Spec = { nodes: { p1: 'contender' } };
    const trialOf = (one: Spec) => (): Cluster<Mutex> => {
      const trial = subject.cluster({ nodes: THREE, network: CALM, ...one });
      trial.request('p1', { kind: 'use', forMs: 20 });
      return trial;
    };
    const finding = await whyNeverEntered(trialOf(spec), 1290, trialOf(lonely));
    const cluster = contenders(subject, spec);
    const use = cluster.request('p1', { kind: 'use', forMs: 20 });
    await cluster.runFor(290);
    cluster.expect(
      cluster.outputs('entered').length === 0,
      'p1 entered, and has not heard from p3, which is cut off: how can it know that p3 is not inside?',
      cluster.outputs('entered')[0],
      'Rule 5: wait for a later message from every other process: from each of this.peers, also from one that has sent nothing yet. A majority is not enough, and neither is the first place in your own queue.',
    );
    await cluster.runUntil(() => use.answered, {
      withinMs: 1000,
      what: 'p1 enters, leaves and answers, once it can hear from p3',
      cause: () => withFinding(whyNotServed(cluster), finding),
    });
    const alone = contenders(subject, lonely);
    alone.request('p1', { kind: 'use', forMs: 20 });
    await alone.runFor(100);
    alone.expect(
      alone.outputs('entered').length === 1,
      'p1 is the only process, and has not entered: there is nobody to hear from',
      alone.operations[0],
      'Look at rule 5 also when a request is made, not only when a message comes.',
    );
  },
});

const aTieIsBroken = labTest<Mutex>({
  id: 'C2',
  title: 'requests that are made at the same time are granted one after another',
  reading: { work: 'lamport-1978', section: `${ORDERING}, rule 5 (i)` },
  guide:
    'The first in the queue is the first in the total order of part A: by time, and of equal times by ' +
    'process. All three requests have the time 1 here.',
  run: async (subject) => {
    await expectAllServed(subject, {}, 2000, (cluster) => {
      for (const node of ['p3', 'p2', 'p1']) cluster.request(node, { kind: 'use', forMs: 20 });
    });
  },
});

const eachProcessIsHeard = labTest<Mutex>({
  id: 'C3',
  title: 'many messages of one process do not replace a message of another',
  reading: { work: 'lamport-1978', section: `${ORDERING}, rule 5 (ii)` },
  guide:
    'Rule 5 (ii) says: from every other process. Remember for each how late it is by its latest message; do ' +
    'not count messages.',
  run: async (subject) => {
    const slow: Spec = {
      faults: [{ kind: 'link', atMs: 0, from: 'p3', to: 'p1', delayMs: 400, forMs: 200 }],
    };
    await expectAllServed(subject, slow, 3000, (cluster) => {
      for (const node of ['p2', 'p3']) cluster.request(node, { kind: 'use', forMs: 60 });
      cluster.request('p1', { kind: 'use', forMs: 20 }, { atMs: 15 });
    });
    // p3 gets two acknowledgements, both of p2. It does not know the earlier request of p1.
    const cut: Spec = { faults: [{ kind: 'cut', atMs: 0, links: [['p1', 'p3']], forMs: 100 }] };
    await expectAllServed(subject, cut, 3000, (cluster) => {
      for (const node of ['p1', 'p3', 'p3']) cluster.request(node, { kind: 'use', forMs: 300 });
    });
  },
});

const aLaterRequestWaits = labTest<Mutex>({
  id: 'C5',
  title:
    'a request that happened before another one is granted first, also if its links are slower',
  reading: { work: 'lamport-1978', section: `${ORDERING}, requirement (II)` },
  guide:
    'p2 makes its request when it has heard of the one of p1, so its time has to be greater: by IR2, every ' +
    'message moves the clock. Then look who is first in the queue: the first to arrive, or the first in time?',
  run: async (subject) => {
    const cluster = contenders(subject, {
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p3', delayMs: 100, forMs: 50 }],
    });
    cluster.request('p1', { kind: 'use', forMs: 30 });
    cluster.request('p2', { kind: 'use', forMs: 30 }, { atMs: 10 });
    await everyoneIsServed(cluster, 2000);
    cluster.expect(
      whoEntered(cluster) === 'p1, p2',
      `p1 made its request first, and p2 knew of it; and it was ${whoEntered(cluster)}`,
    );
    // p1 makes a request while it is inside. Its acknowledgement puts that request before the second one of p2.
    const inside = contenders(subject, { nodes: { p1: 'contender', p2: 'contender' } });
    inside.request('p1', { kind: 'use', forMs: 100 });
    inside.request('p1', { kind: 'use', forMs: 1 }, { atMs: 30 });
    for (const atMs of [40, 60]) inside.request('p2', { kind: 'use', forMs: 1 }, { atMs });
    await everyoneIsServed(inside, 2000);
  },
});

const aPartitionStalls = labTest<Mutex>({
  id: 'C6',
  title: 'a partition stalls everyone and breaks nothing, and after it all goes on',
  reading: { work: 'lamport-1978', section: `${ORDERING}, requirements (I) to (III)` },
  guide:
    'After healing, the links deliver the release that was cut off. Check rule 5 after every message, also after a release.',
  run: async (subject) => {
    const cluster = contenders(subject, {});
    cluster.request('p1', { kind: 'use', forMs: 100 });
    await cluster.runUntil(() => cluster.outputs('entered').length === 1, {
      withinMs: 500,
      what: 'p1 enters',
      cause: () => whyNotServed(cluster),
    });
    cluster.partition(['p1'], ['p2', 'p3']);
    for (const node of ['p3', 'p2']) cluster.request(node, { kind: 'use', forMs: 10 });
    await waitInTheCut(cluster);
    blameEntryInACut(cluster, cluster.outputs('entered')[1], 'p1');
    cluster.heal();
    await everyoneIsServed(cluster, 2000);
    await expectNoTimeoutForAWord(subject);
  },
});

/** The request of p1 is the first in its queue, and only the word of p3 is missing. */
async function expectNoTimeoutForAWord(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {});
  cluster.partition(['p1', 'p2'], ['p3']);
  cluster.request('p1', { kind: 'use', forMs: 10 });
  await waitInTheCut(cluster);
  blameEntryInACut(cluster, cluster.outputs('entered')[0], 'p3');
  cluster.heal();
  await everyoneIsServed(cluster, 2000);
}

type Mark = Need<Mutex>;

const aPartitionCutOneOffThatWaited: Mark = {
  mark: 'a cut kept a message from arriving while somebody waited',
  when: (cluster) =>
    cluster.acts.some(
      (act) =>
        act.kind === 'dropped' &&
        act.why === 'cut' &&
        cluster.operations.some(
          ({ invokedAtMs, answeredAtMs = Infinity }) =>
            invokedAtMs < act.atMs && act.atMs < answeredAtMs,
        ),
    ),
};

const twoRequestsHadTheSameTime: Mark = {
  mark: 'two requests had the same time',
  when: (cluster) => {
    const times = cluster.outputs('entered').map(({ data }) => data.time);
    return new Set(times).size < times.length;
  },
};

const aRequestWaitedForAnother: Mark = {
  mark: 'a request was made while another process was inside',
  when: (cluster) =>
    cluster.nodes.some((node) =>
      requestsOf(cluster.acts, node).some((request) => {
        const count = (output: 'entered' | 'left'): number =>
          cluster.outputs(output).filter((act) => act.node !== node && act.event < request.event)
            .length;
        return count('entered') > count('left');
      }),
    ),
};

const theRequirementsHold = clusterProperty<Mutex>({
  id: 'C7',
  title: 'one process at a time is inside, in the order of the requests, whatever the network does',
  reading: { work: 'lamport-1978', section: `${ORDERING}, requirements (I) to (III)` },
  guide: ({ kind }) =>
    kind === 'stalled'
      ? 'Somebody waits and is never let in. Take the process whose request is the first of all: is it the first in ' +
        'its own queue, and which process does it still want to hear from? Look for a release that was not taken ' +
        'out of the queue, an acknowledgement that was not sent, or a message after which nobody looked at rule 5.'
      : 'For the process that entered wrongly, ask by rule 5: which request was before its own, and from whom ' +
        'had it heard what? One of the two parts of the rule was not kept, or a clock did not move by IR2.',
  violates: 'mutual exclusion, in the order of the requests',
  scene: scene({
    nodes: { contender: 3 },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.2], delayMs: [1, 20] },
    workload: requests<Mutex>({
      to: 'contender',
      request: fc.integer({ min: 0, max: 250 }).map((forMs): Use => ({ kind: 'use', forMs })),
    }),
    operations: [2, 12],
    withinMs: 200,
    faults: [
      partitions({ forMs: [50, 200] }),
      oneWayCuts({ forMs: [50, 200] }),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 200], forMs: [10, 300] }),
    ],
  }),
  invariants: REQUIREMENTS,
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is granted and released',
    cause: whyNotServed,
  },
  needs: [aPartitionCutOneOffThatWaited, twoRequestsHadTheSameTime, aRequestWaitedForAnother],
});

const inEveryRun = clusterExploration<Mutex>({
  id: 'C8',
  title: 'in every run of three processes and two requests, never two are inside',
  reading: { work: 'lamport-1978', section: `${ORDERING}, requirement (I)` },
  guide:
    'Enter when your request is the first in your queue and you have heard something later from each other process. Both ' +
    'halves are needed in some order of the messages: this test tries every order.',
  violates: 'at most one process is inside the critical section',
  explore: {
    nodes: THREE,
    requests: ['p1', 'p2'].map((node) => ({ node, request: { kind: 'use', forMs: 10 } })),
    network: 'fifo',
    // Nothing is lost here, so the links have nothing to resend.
    idleTimers: linkTimers(Object.keys(THREE)),
    draws: [0.5],
    outputs: ['entered', 'left'],
    properties: [
      {
        kind: 'always',
        name: 'at most one process is inside',
        holds: ({ histories }) => {
          const inside = Object.keys(THREE).filter((node) => isInside(histories[node] ?? []));
          return inside.length <= 1 || `${inside.join(' and ')} are inside at the same time`;
        },
      },
      {
        kind: 'sometimes',
        // The release is left to C7: a process may need its clock to leave, and clocks stand still here.
        name: 'a request is granted',
        holds: ({ histories }) => Object.values(histories).some((history) => isInside(history)),
      },
    ],
  },
});

function isInside(
  history: readonly { readonly kind: string; readonly output?: string }[],
): boolean {
  return history.findLast(({ kind }) => kind === 'output')?.output === 'entered';
}

/** Like `everyoneIsServed`, for a scene that can be run again: further runs tell the causes of a stall apart. */
async function expectAllServed(
  subject: Subject<Mutex>,
  spec: Spec,
  withinMs: number,
  ask: (cluster: Cluster<Mutex>) => void,
): Promise<void> {
  const finding = await whatLetsItIn(() => {
    const trial = subject.cluster({ nodes: THREE, network: CALM, ...spec });
    ask(trial);
    return trial;
  }, withinMs);
  const cluster = contenders(subject, spec);
  ask(cluster);
  await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
    withinMs,
    what: 'every request is granted and released',
    cause: () => withFinding(whyNotServed(cluster), finding),
  });
}

export const partC: readonly LabTest[] = withOutputsExplained([
  ...explainedStops([oneHearsFromAll], failedAsItLeft),
  aTieIsBroken,
  eachProcessIsHeard,
  anOlderWordDoesNotCount,
  aLaterRequestWaits,
  aPartitionStalls,
  theRequirementsHold,
  inEveryRun,
]);
