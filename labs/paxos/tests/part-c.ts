// Part C: quorums of other shapes. Each quorum of phase 1 has to meet each quorum of phase 2. Quorums of one phase need
// not meet each other.

import {
  type Cluster,
  clusterProperty,
  functionProperty,
  labTest,
  type LabTest,
  requests,
  scene,
  type Subject,
  swarm,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { FlexibleSynod } from '../contract.ts';
import { type Quorums, ROUND_TRIP_MS } from '../given.ts';
import { endLoss } from './end-of-loss.ts';
import { invariants } from './part-c/laws.ts';

type Flexible = Cluster<FlexibleSynod>;
type Asked = ReturnType<Flexible['request']>;

const work = 'howard-2016';
const reading = { work, section: 'Flexible Paxos' };
const CHOSEN_WITHIN_MS = 5000;

const SIX = ['a1', 'a2', 'a3', 'a4', 'a5', 'a6'];

/** All sets of `count` acceptors. */
function anyOfSix(count: number): NodeId[][] {
  const sets = (from: readonly NodeId[], left: number): NodeId[][] =>
    left === 0
      ? [[]]
      : from.flatMap((first, at) =>
          sets(from.slice(at + 1), left - 1).map((rest) => [first, ...rest]),
        );
  return sets(SIX, count);
}

/** Five have to promise, and then two are enough to accept. */
const FEW_ACCEPT: Quorums = { promises: anyOfSix(5), acceptances: anyOfSix(2) };

/** Two rows of three: a column has to promise, and a row has to accept. */
const GRID: Quorums = {
  promises: [
    ['a1', 'a4'],
    ['a2', 'a5'],
    ['a3', 'a6'],
  ],
  acceptances: [
    ['a1', 'a2', 'a3'],
    ['a4', 'a5', 'a6'],
  ],
};

function told(sets: Quorums['promises']): string {
  return sets.map((set) => `{${set.join(' ')}}`).join(', ') || 'none';
}

const theyMeet = functionProperty<FlexibleSynod, Quorums>({
  id: 'C1',
  title: 'quorums are safe if each of phase 1 meets each of phase 2',
  reading,
  guide:
    'Take two quorums that have no acceptor in common. If one is of phase 1 and the other of phase 2, a proposer can miss a value that is chosen. What if both are of the same phase? Look at every pair that matters, and compare names: sizes do not tell whether two quorums meet.',
  violates: 'quorums of phase 1 and of phase 2 intersect',
  cases: fc.record({
    promises: fc.array(fc.subarray(SIX.slice(0, 4), { minLength: 1 }), {
      minLength: 1,
      maxLength: 3,
    }),
    acceptances: fc.array(fc.subarray(SIX.slice(0, 4), { minLength: 1 }), {
      minLength: 1,
      maxLength: 3,
    }),
  }),
  told: ({ promises, acceptances }) => [
    `quorums of phase 1: ${told(promises)}`,
    `quorums of phase 2: ${told(acceptances)}`,
  ],
  check: (functions, quorums) => {
    const apart = strangersIn(quorums);
    const answer = functions.call('quorumsMeet', quorums);
    if (answer === (apart === undefined)) return;
    functions.expect(
      false,
      apart === undefined
        ? `quorumsMeet says ${answer}, and each quorum of phase 1 meets each one of phase 2`
        : `quorumsMeet says ${answer}, and ${told(apart)} have no acceptor in common`,
    );
  },
  needs: [
    {
      mark: 'two quorums of one phase did not meet, and all others did',
      when: (quorums) =>
        strangersIn(quorums) === undefined &&
        [quorums.promises, quorums.acceptances].some(
          (sets) => strangersIn({ promises: sets, acceptances: sets }) !== undefined,
        ),
    },
  ],
});

/** A quorum of phase 1 and one of phase 2 that have no acceptor in common; undefined if all meet. */
function strangersIn({ promises, acceptances }: Quorums): NodeId[][] | undefined {
  for (const one of promises) {
    for (const other of acceptances) {
      if (!one.some((acceptor) => other.includes(acceptor))) return [[...one], [...other]];
    }
  }
  return undefined;
}

/** Six acceptors and two proposers. */
function six(subject: Subject<FlexibleSynod>): Flexible {
  const nodes = Object.fromEntries([
    ...SIX.map((acceptor) => [acceptor, 'acceptor'] as const),
    ...['p1', 'p2'].map((proposer) => [proposer, 'proposer-with-quorums'] as const),
  ]);
  return subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
}

function propose(cluster: Flexible, proposer: NodeId, value: string, quorums: Quorums): Asked {
  return cluster.request(proposer, { kind: 'propose', value, quorums });
}

async function chosenFor(cluster: Flexible, asked: Asked, why: string): Promise<string> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: CHOSEN_WITHIN_MS,
    what: `${asked.node} answers which value is chosen: ${why}`,
  });
  return asked.response?.value ?? '';
}

function cutOff(cluster: Flexible, ...acceptors: readonly NodeId[]): void {
  cluster.partition(
    acceptors,
    cluster.nodes.filter((node) => !acceptors.includes(node)),
  );
}

const twoAreEnough = labTest<FlexibleSynod>({
  id: 'C2',
  title: 'when five of six have promised, two are enough to accept',
  reading,
  guide:
    'Each phase has quorums of its own. Look for the places where your proposer of part A asks for a majority, and ask there whether all of some quorum have answered.',
  run: async (subject) => {
    const cluster = six(subject);
    // p1 may tell p2 with Learn, and an acceptor with Accepted. Then p2 would need no promises.
    cutOff(cluster, 'p2');
    for (const to of ['a3', 'a4', 'a5', 'a6']) {
      cluster.inject({ kind: 'rule', atMs: 0, message: 'Accept', to, verdict: 'drop' });
    }
    const asked = propose(cluster, 'p1', 'red', FEW_ACCEPT);
    const value = await chosenFor(cluster, asked, 'a1 and a2 have accepted it');
    cluster.expect(value === 'red', `p1 proposed 'red', alone, and answered '${value}'`, asked);

    // The next proposer needs a promise of a1 or a2. The four others are a majority, and not enough.
    cluster.heal();
    cutOff(cluster, 'a1', 'a2', 'p1');
    const late = propose(cluster, 'p2', 'blue', FEW_ACCEPT);
    await cluster.runFor(1000);
    cluster.expect(
      !late.answered,
      `p2 reaches four acceptors, and answered '${late.response?.value ?? ''}'. Five have to promise: the other two may have chosen a value`,
      late,
    );
    cluster.heal();
    const found = await chosenFor(cluster, late, 'it reaches all acceptors again');
    cluster.expect(found === 'red', `'red' was chosen, and p2 answered '${found}'`, late);
  },
});

/** a4 accepts the value of `first`, and then that of `second`. The next ballots of `first` reach only a1, the other half of a4's column. */
async function oldAcceptance(
  subject: Subject<FlexibleSynod>,
  first: NodeId,
  second: NodeId,
): Promise<void> {
  const cluster = six(subject);
  const drop = { kind: 'rule', atMs: 0, verdict: 'drop' } as const;
  for (const to of SIX) {
    if (to !== 'a4') cluster.inject({ ...drop, message: 'Accept', from: first, to });
  }
  cluster.inject({ ...drop, message: 'Prepare', from: second, to: 'a4' });
  propose(cluster, first, 'red', GRID);
  await cluster.runUntil(
    () => cluster.delivered(({ message }) => message.kind === 'Accepted').length > 0,
    { withinMs: CHOSEN_WITHIN_MS, what: `a4 accepts the proposal of ${first}` },
  );
  await cluster.runFor(1);
  const atMs = cluster.nowMs;
  cluster.inject({ kind: 'pause', node: first, atMs, forMs: CHOSEN_WITHIN_MS });
  cutOff(cluster, first, 'a1');
  await chosenFor(cluster, propose(cluster, second, 'blue', GRID), 'the row a4 a5 a6 can accept');
  await cluster.runFor(atMs + CHOSEN_WITHIN_MS + 1000 - cluster.nowMs);
}

const namesDecide = labTest<FlexibleSynod>({
  id: 'C3',
  title: 'in a grid, a column promises and a row accepts; four others are not enough',
  reading,
  guide:
    'A quorum is a set of names, not a number. It has answered when each of its acceptors has, and others do not make up for one that is silent.',
  run: async (subject) => {
    const cluster = six(subject);
    cutOff(cluster, 'a3', 'a6');
    const asked = propose(cluster, 'p1', 'red', GRID);
    await cluster.runFor(1000);
    cluster.expect(
      !asked.answered,
      `p1 reaches a1, a2, a4 and a5, which are no whole row, and answered '${asked.response?.value ?? ''}'`,
      asked,
    );
    cluster.heal();
    cutOff(cluster, 'a5', 'a6');
    await chosenFor(cluster, asked, 'it reaches the column a1 a4 and the row a1 a2 a3');
    cluster.heal();
    cutOff(cluster, 'a1', 'a2', 'a4');
    const late = propose(cluster, 'p2', 'blue', GRID);
    await cluster.runFor(1000);
    cluster.heal();
    const found = await chosenFor(cluster, late, 'it reaches all acceptors again');
    cluster.expect(found === 'red', `'red' was chosen, and p2 answered '${found}'`, late);
    // The code decides which proposer has the lower ballots.
    await oldAcceptance(subject, 'p1', 'p2');
    await oldAcceptance(subject, 'p2', 'p1');
  },
});

function onRandomNetworks(id: string, title: string, quorums: Quorums): LabTest {
  return clusterProperty<FlexibleSynod>({
    id,
    title,
    reading,
    guide:
      'First make part A, C2 and C3 pass. Then follow the last ballot of a proposer that waits: which acceptors did it ask, which have answered, and which step did it take then?',
    violates: 'only a single value is chosen',
    scene: scene<FlexibleSynod>({
      nodes: { acceptor: 6, 'proposer-with-quorums': [2, 3] },
      network: {
        lossProbability: [0, 0.2],
        duplicateProbability: [0, 0.3],
        delayMs: [1, ROUND_TRIP_MS / 2],
      },
      workload: requests<FlexibleSynod>({
        to: 'proposer-with-quorums',
        request: fc
          .nat(99)
          .map((number) => ({ kind: 'propose', value: `value ${number}`, quorums }) as const),
      }),
      operations: [2, 6],
      withinMs: 800,
      faults: swarm(),
    }),
    invariants,
    prepare: endLoss,
    liveness: {
      goal: ({ operations }) =>
        operations.every(({ answered, abandoned }) => answered || abandoned),
      withinMs: 20_000,
      what: 'every proposer that was asked, and is up, answers which value is chosen',
    },
    needs: [
      {
        mark: 'a promise named a value that was accepted before',
        when: ({ acts }) =>
          acts.some(
            (act) =>
              act.kind === 'delivered' &&
              act.message.kind === 'Promised' &&
              act.message.accepted !== null,
          ),
      },
    ],
  });
}

export const partC: readonly LabTest[] = [
  theyMeet,
  twoAreEnough,
  namesDecide,
  onRandomNetworks(
    'C4',
    'whatever fails: where five promise and two accept, one value is chosen',
    FEW_ACCEPT,
  ),
  onRandomNetworks('C5', 'whatever fails: in a grid, one value is chosen', GRID),
];
