import { clusterProperty, labTest, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { requests, scene, type Cluster, type LabTest, type Need } from '@netsplit/harness';
import type { Operation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { LamportClocks, VectorClocks, VectorRequest } from '../../contract.ts';
import type { Relation, Vector } from '../../given.ts';
import { EXERCISE, EXERCISE_MS, EXERCISE_NETWORK } from '../../scenarios/exercise.ts';
import { EXERCISE_REQUESTS, EXERCISE_TABLE } from '../../scenarios/exercise.ts';
import { expectEmptyTextsStamped } from '../empty-texts.ts';
import { expectEveryEventStamped } from '../event-outputs.ts';
import { numbered, talkWithEveryPeer } from '../many-peers.ts';
import { expectTimes } from '../stamping.ts';
import { askedRelation, expectVectors } from '../vectors.ts';
import { expectVectorsTellCausality, related, vectorText } from '../vectors.ts';

// Part D, first half: vector clocks.

const VECTOR_TIME = { work: 'mattern-1989', section: 'Vector Time' };
const EXERCISES = { work: 'kleppmann-notes', section: 'the exercises on logical time' };
const THREE = { p1: 'vector', p2: 'vector', p3: 'vector' };
const CALM = { delayMs: 5 };
const RELATING =
  'a is before b if no entry of a is greater than that of b, and they are not the same. Go through the names ' +
  'of both vectors: an entry that is not there is 0. The number of names and their order say nothing. Neither sums nor the first difference tell it. Compare entries as numbers: as texts, 10 is smaller than 9.';
const WRITTEN_OTHERWISE =
  'These two vectors are equal, though they are written differently. Go through the names of both, and read a missing entry as 0. ' +
  'Do not compare their JSON texts, the number of their names, or the order of the names.';

const eachEventIsCounted = labTest<VectorClocks>({
  id: 'D1',
  title: 'each process counts its events, in its own place of the vector',
  reading: VECTOR_TIME,
  guide:
    "In VectorProcess, for 'act' and for 'tell': add 1 to this.vector[this.id], as a new vector, and say " +
    "output('stamped', { event, vector }). In onMessage, merge first, and count too: a receipt is an event. An entry that is not there is 0: read it as `vector[name] ?? 0`.",
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: THREE, network: CALM });
    for (const request of [act('first'), tell('p2', 'second'), act('third')]) {
      cluster.request('p1', request);
      await cluster.runFor(1);
    }
    expectVectors(cluster, 'p1', [{ p1: 1 }, { p1: 2 }, { p1: 3 }], 'it acted, sent, and acted');
    await cluster.runFor(20);
    expectVectors(
      cluster,
      'p2',
      [{ p1: 2, p2: 1 }],
      'it received what p1 had sent as its second event',
    );
    expectEveryEventStamped(cluster);
  },
});

const vectorsAreMerged = labTest<VectorClocks>({
  id: 'D2',
  title:
    'a receipt knows what the sender knew, and what the receiver knew, among twelve processes too',
  reading: VECTOR_TIME,
  guide:
    'Merge the two vectors, process by process, taking the greater number: not one of the two vectors. Then ' +
    'count the receipt. A vector has room for any number of processes.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: THREE, network: CALM });
    cluster.request('p3', tell('p2', 'from p3'));
    await cluster.runFor(20);
    for (const what of ['one', 'two']) cluster.request('p1', act(what));
    cluster.request('p1', tell('p2', 'from p1'));
    await cluster.runFor(20);
    expectVectors(
      cluster,
      'p2',
      [
        { p2: 1, p3: 1 },
        { p1: 3, p2: 2, p3: 1 },
      ],
      'it received from p3, then from p1, who knew nothing of p3 and p2',
    );
    const overtaken = subject.cluster({
      nodes: THREE,
      network: CALM,
      faults: [{ kind: 'link', atMs: 10, from: 'p1', to: 'p2', delayMs: 50, forMs: 15 }],
    });
    overtaken.request('p3', tell('p1', 'from p3'));
    overtaken.request('p1', tell('p2', 'slow'), { atMs: 20 });
    overtaken.request('p1', tell('p2', 'fast'), { atMs: 30 });
    await overtaken.runFor(100);
    expectEveryEventStamped(overtaken);
    expectVectors(
      overtaken,
      'p1',
      [1, 2, 3].map((p1) => ({ p1, p3: 1 })),
      'it received from p3, and sent twice',
    );
    expectVectors(
      overtaken,
      'p2',
      [1, 2].map((p2) => ({ p1: 3, p2, p3: 1 })),
      'p1 knew of p3, and its second message overtook its first',
    );
    const many = subject.cluster({ nodes: numbered(12, 'vector'), network: CALM });
    await talkWithEveryPeer(many);
    expectVectorsTellCausality(many);
    await expectEmptyTextsStamped(subject, 'vector');
  },
});

const theExercise = labTest<VectorClocks>({
  id: 'D3',
  title: 'the nine messages of the exercise get the right times, vectors and relations',
  reading: EXERCISES,
  guide:
    'The handout has the drawing, in step 3 of part D. Write both clocks beside every event, and look for the ' +
    'first event that differs from yours.',
  run: async (subject) => {
    // The test is typed for the vector clocks of part D. Its subject also has the class of part A.
    const lamport = subject.cluster({
      nodes: { A: 'process', B: 'process', C: 'process', D: 'process' },
      network: EXERCISE_NETWORK,
    }) as unknown as Cluster<LamportClocks>;
    const cluster = subject.cluster({
      nodes: { A: 'vector', B: 'vector', C: 'vector', D: 'vector' },
      network: EXERCISE_NETWORK,
    });
    for (const { node, request, atMs } of EXERCISE_REQUESTS) {
      lamport.request(node, request, { atMs });
      cluster.request(node, request, { atMs });
    }
    await lamport.runFor(EXERCISE_MS);
    await cluster.runFor(EXERCISE_MS);
    const vectors = new Map<string, Vector>();
    for (const [node, events] of Object.entries(EXERCISE)) {
      const solved = events.map(({ vector: [A, B, C, D] }): Vector => ({ A, B, C, D }));
      expectVectors(cluster, node, solved, 'see the drawing in the handout');
      const times = events.map(({ time }) => time);
      expectTimes(
        lamport,
        node,
        times,
        'see the drawing in the handout, and part A',
        'These are the Lamport times of your class Process, not the vectors. First make part A pass.',
      );
      events.forEach(({ event }, at) => vectors.set(event, solved[at] ?? {}));
    }
    const pairs = EXERCISE_TABLE.map(([a, b]): [Vector, Vector] => [
      vectors.get(a) ?? {},
      vectors.get(b) ?? {},
    ]);
    const answers = await askedRelation(cluster, 'A', pairs);
    for (const [at, [a, b, relation]] of EXERCISE_TABLE.entries()) {
      cluster.expect(
        answers[at]?.response === relation,
        `by their vectors, the relation of ${a} to ${b} is '${relation}', and A answers '${answers[at]?.response}'`,
        answers[at],
        adviceOnRelating(pairs, answers, at),
      );
    }
  },
});

const vectorsAreCompared = labTest<VectorClocks>({
  id: 'D4',
  title: 'two vectors are compared process by process: one is smaller, or neither is',
  reading: VECTOR_TIME,
  guide: RELATING,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: THREE, network: CALM });
    const oneWay: readonly (readonly [Vector, Vector])[] = [
      [{ p1: 1 }, { p1: 2 }],
      [
        { p1: 1, p2: 3 },
        { p1: 2, p2: 2 },
      ],
      [{ p1: 5, p2: 1 }, { p2: 2 }],
      [{ p1: 1 }, { p1: 1, p3: 1 }],
      [{ p1: 1, p2: 0 }, { p1: 1 }],
      [{ p2: 1 }, { p1: 1 }],
      [{}, { p3: 1 }],
      [{ p3: 0 }, {}],
      [{ p1: 9 }, { p1: 10 }],
      [{}, {}],
      [{ p1: 1, p2: 0, p3: 0 }, { p1: 2 }],
      [
        { p1: 1, p2: 2 },
        { p2: 2, p1: 1 },
      ],
      [
        { p1: 1, p2: 2 },
        { p2: 1, p1: 2 },
      ],
    ];
    const pairs = [...oneWay, ...oneWay.map(([a, b]) => [b, a] as const)];
    const answers = await askedRelation(cluster, 'p1', pairs);
    for (const [at, [a, b]] of pairs.entries()) {
      cluster.expect(
        answers[at]?.response === related(a, b),
        `the relation of ${vectorText(a, Object.keys(a))} to ${vectorText(b, Object.keys(b))} is '${related(a, b)}', and p1 answers '${answers[at]?.response}'`,
        answers[at],
        adviceOnRelating(pairs, answers, at),
      );
    }
    cluster.request('p1', act('after the questions'));
    await cluster.runFor(1);
    expectVectors(
      cluster,
      'p1',
      [{ p1: 1 }],
      'it was asked for relations, which is no event, and then acted',
      "For 'relate', only respond: do not change the vector, and do not output 'stamped'. For 'act', see D1.",
    );
  },
});

const aPartitionCutAMessageOff: Need<VectorClocks> = {
  mark: 'a partition cut a message off',
  when: ({ acts }) => acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
};

const twoEventsWereConcurrent: Need<VectorClocks> = {
  mark: 'two events were concurrent, and one had the greater numbers',
  when: (cluster) => {
    const stamped = cluster.outputs('stamped');
    const sum = (vector: Vector): number =>
      Object.values(vector).reduce((total, count) => total + count, 0);
    return stamped.some((one) =>
      stamped.some(
        (other) =>
          related(one.data.vector, other.data.vector) === 'concurrent' &&
          sum(one.data.vector) < sum(other.data.vector),
      ),
    );
  },
};

const causalityCameThroughAThird: Need<VectorClocks> = {
  mark: 'an event was known to a process that had heard of it from a third one only',
  when: (cluster) =>
    cluster
      .outputs('stamped')
      .some(({ node, data }) =>
        Object.keys(data.vector).some(
          (known) =>
            known !== node &&
            (data.vector[known] ?? 0) > 0 &&
            cluster.delivered((act) => act.from === known && act.node === node).length === 0,
        ),
      ),
};

const vectorsTellCausality = clusterProperty<VectorClocks>({
  id: 'D5',
  title: 'V(a) < V(b) exactly if a happened before b, whatever the network does',
  reading: VECTOR_TIME,
  guide:
    'The vector of an event counts, for each process, the events in its past. Follow the messages that lead to ' +
    'the event that is named, and find the vector that knows too much or too little.',
  violates: 'V(a) < V(b) exactly if a happened before b',
  scene: scene({
    nodes: { vector: 4 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 60] },
    workload: requests<VectorClocks>({
      to: 'vector',
      request: fc.oneof(
        fc.constant(act('something')),
        fc.constantFrom('v1', 'v2', 'v3', 'v4').map((to) => tell(to, 'something')),
      ),
    }),
    operations: [2, 24],
    withinMs: 400,
    faults: [partitions({ forMs: [50, 400] }), oneWayCuts(), linkFaults({ delayMs: [50, 300] })],
  }),
  check: async (cluster) => {
    await cluster.runFor(1000);
    expectEveryEventStamped(cluster);
    expectVectorsTellCausality(cluster);
    const some = cluster.outputs('stamped').slice(0, 8);
    const pairs = some.flatMap((one) => some.map((other) => [one, other] as const));
    const answers = await askedRelation(
      cluster,
      'v1',
      pairs.map(([one, other]) => [one.data.vector, other.data.vector]),
    );
    for (const [at, [one, other]] of pairs.entries()) {
      const relation = related(one.data.vector, other.data.vector);
      cluster.expect(
        answers[at]?.response === relation,
        `the relation of ${vectorText(one.data.vector, cluster.nodes)} to ${vectorText(other.data.vector, cluster.nodes)} is '${relation}', ` +
          `and v1 answers '${answers[at]?.response}'`,
        answers[at],
        RELATING,
      );
    }
  },
  needs: [aPartitionCutAMessageOff, twoEventsWereConcurrent, causalityCameThroughAThird],
});

/** Puts the mistake that fits a wrong answer before the whole rule. */
function adviceOnRelating(
  pairs: readonly (readonly [Vector, Vector])[],
  answers: readonly Operation<VectorClocks>[],
  at: number,
): string {
  if (pairs.every(([a, b], index) => answers[index]?.response === related(b, a))) {
    return `Every 'before' and 'after' is the wrong way round. The answer says how a stands to b: ${RELATING}`;
  }
  const [a, b] = pairs[at] ?? [{}, {}];
  if (related(a, b) === 'equal' && JSON.stringify(a) !== JSON.stringify(b))
    return WRITTEN_OTHERWISE;
  const answer = answers[at]?.response;
  for (const [one, other, name] of [
    [a, b, 'a'],
    [b, a, 'b'],
  ] as const) {
    const lone = Object.keys(one).filter((process) => !(process in other));
    const rest = Object.fromEntries(Object.entries(one).filter(([process]) => process in other));
    if (lone.length === 0 || answer !== (one === a ? related(rest, b) : related(a, rest))) continue;
    return `Only ${name} names ${lone.join(' and ')}, and the answer fits a comparison that skips what only one vector names. ${RELATING}`;
  }
  if (pairs.every((pair, index) => answers[index]?.response === relatedInEveryEntry(...pair))) {
    return `All answers fit a comparison that wants every entry to be smaller. One smaller entry is enough, and the others may be equal. ${RELATING}`;
  }
  return RELATING;
}

/** The answer of code that takes `a` to be before `b` only if each of its entries is smaller. */
function relatedInEveryEntry(a: Vector, b: Vector): Relation {
  const relation = related(a, b);
  const hasEqualEntry = Object.keys({ ...a, ...b }).some(
    (name) => (a[name] ?? 0) === (b[name] ?? 0),
  );
  return relation !== 'equal' && hasEqualEntry ? 'concurrent' : relation;
}

function act(what: string): VectorRequest {
  return { kind: 'act', what };
}

function tell(to: NodeId, what: string): VectorRequest {
  return { kind: 'tell', to, what };
}

export const vectorClocks: readonly LabTest[] = [
  eachEventIsCounted,
  vectorsAreMerged,
  theExercise,
  vectorsAreCompared,
  vectorsTellCausality,
];
