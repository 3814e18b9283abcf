import {
  clusterExploration,
  clusterProperty,
  explained,
  explainedStops,
  type LabTest,
  labTest,
  lies,
  oneWayCuts,
  partitions,
  requests,
  scene,
  type Subject,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Mining, Outputs } from '../contract.ts';
import {
  ANNOUNCE_MS,
  type Block,
  digestOf,
  GENESIS,
  hasProof,
  type Payment,
  solve,
} from '../given.ts';
import { inAnyOrder } from './any-order.ts';
import { silentMiners, wrongBlock } from './causes/block-exchange.ts';
import { chanceAdvice } from './causes/chance-advice.ts';
import { followsMostWork, settle } from './part-e/chain-rules.ts';
import { exactChance, poissonChance } from './part-e/chances.ts';
import { fixedLotteries } from './part-e/lottery.ts';
import { converge, mine, miners, payeeAt, race, TO_SELF, TO_SHOP } from './part-e/miners.ts';
import { CALCULATIONS, NETWORK, PROOF_OF_WORK } from './readings.ts';
import { aCutLostAMessage, aLiarSpoke, mixed } from './traitors.ts';

function after(parent: Block | null, work = 1, payment: Payment | null = null): Block {
  return solve({
    parent: parent === null ? GENESIS : digestOf(parent),
    miner: 'm2',
    work,
    payment,
  });
}

function withoutProof(block: Block): Block {
  return hasProof(block) ? withoutProof({ ...block, nonce: block.nonce + 1 }) : block;
}

const toM1 = (block: Block): Mining['request'] => ({
  kind: 'send',
  to: ['m1'],
  message: { kind: 'block', block },
});

/** Shows m1 some blocks in order, and lets it mine on its choice. */
async function show(subject: Subject<Mining>, ...blocks: readonly Block[]): Promise<void> {
  const cluster = miners(subject, 2, ['m2']);
  for (const block of blocks) {
    cluster.request('m2', toM1(block));
    await cluster.runFor(2);
  }
  await mine(cluster, 'm1', TO_SELF);
  await settle(cluster);
}

const PAID = after(null, 1, TO_SHOP);
const SECOND = after(PAID);
const THIRD = after(SECOND);
const HEAVY = after(null, 2);

const oneChain = labTest<Mining>({
  id: 'E1',
  title: 'miners build on each other’s blocks',
  reading: NETWORK,
  guide: 'Broadcast a block as soon as you have mined it.',
  run: async (subject) => {
    const cluster = miners(subject, 3);
    for (const miner of cluster.nodes) {
      await mine(cluster, miner);
      await settle(cluster);
      const act = cluster.responses().at(-1);
      const told = cluster.sent(
        ({ node, atMs, message }) =>
          node === miner && atMs === act?.atMs && message.kind === 'block',
      );
      cluster.expect(
        new Set(told.map(({ to }) => to)).size >= 2,
        `${miner} did not send its new block to both other miners at once`,
        act,
      );
    }
    await converge(cluster);
  },
});

const mostWork = labTest<Mining>({
  id: 'E2',
  title: 'the chain with the most work wins, and of two equal ones the first',
  reading: PROOF_OF_WORK,
  guide: 'Keep the total work of the chain up to each block.',
  run: async (subject) => {
    await show(subject, after(null, 4), PAID, SECOND, THIRD);
    await show(subject, PAID, SECOND, THIRD, after(null, 4));
    await show(subject, PAID, SECOND, HEAVY);
    await show(subject, HEAVY, PAID, SECOND, SECOND, THIRD);
    // Anybody may write the name of m1 into a block.
    await show(subject, PAID, solve({ parent: GENESIS, miner: 'm1', work: 1, payment: null }));
  },
});

const invalidBlocks = labTest<Mining>({
  id: 'E3',
  title: 'a block without a proof or with a spent coin counts for nothing, nor do its descendants',
  reading: NETWORK,
  guide: 'Check each block against the chain that it extends.',
  run: async (subject) => {
    const spentAgain = [TO_SELF, TO_SHOP].map((payment) => after(SECOND, 1, payment));
    for (const invalid of [withoutProof(after(SECOND, 9)), ...spentAgain]) {
      await show(subject, PAID, SECOND, invalid, after(invalid));
      await show(subject, after(invalid), invalid, PAID, SECOND);
      // A valid block waits for the same parent.
      await show(subject, invalid, after(SECOND), PAID, SECOND);
      await show(subject, after(SECOND), invalid, PAID, SECOND);
    }
    await show(subject, PAID, after(null, 2, TO_SELF));
    // The first block of a chain needs its proof, and so does the least work.
    await show(subject, withoutProof(after(null)));
    // Anybody may write the name of m1 into a block.
    await show(subject, withoutProof({ ...PAID, miner: 'm1' }));
  },
});

const BEST = after(THIRD);
const { bounds, hasAll } = inAnyOrder<Mining>(
  'm1',
  [PAID, SECOND, THIRD, BEST, after(PAID, 2)].map((block) => ({
    node: 'm2',
    request: toM1(block),
  })),
);

const everyOrder = clusterExploration<Mining>({
  id: 'E4',
  title: 'a miner ends on the best chain in every order of five blocks',
  reading: NETWORK,
  guide:
    'Keep a block whose parent is missing. When the parent comes, connect all its children, and theirs.',
  violates: followsMostWork.rule,
  explore: {
    ...bounds,
    nodes: { m1: 'miner', m2: 'puppet' },
    outputs: ['adopts'],
    properties: [
      {
        kind: 'always',
        name: 'with all blocks, m1 is on the best chain',
        holds: (state) => {
          const tip = state.histories['m1']?.findLast((event) => event.kind === 'output')?.data as
            | Outputs['adopts']
            | undefined;
          return (
            !hasAll(state) ||
            tip?.hash === digestOf(BEST) ||
            'm1 has received all five blocks, and has not adopted the chain with work 4'
          );
        },
      },
      { kind: 'sometimes', name: 'm1 gets all blocks', holds: hasAll },
    ],
  },
});

const reorganisation = labTest<Mining>({
  id: 'E5',
  title: 'after a partition the weaker side fetches the other chain, and its payment is undone',
  reading: NETWORK,
  guide:
    'Announce your tip, ask for missing blocks, and answer from the chain of your present tip.',
  run: async (subject) => {
    const cluster = miners(subject, 3);
    await mine(cluster, 'm1');
    cluster.inject({
      kind: 'partition',
      atMs: cluster.nowMs,
      groups: [['m1', 'm2'], ['m3']],
      forMs: 2.75 * ANNOUNCE_MS,
    });
    await mine(cluster, 'm1', TO_SHOP);
    await mine(cluster, 'm2', TO_SELF);
    for (let count = 0; count < 4; count++) await mine(cluster, 'm3');
    await cluster.runFor(2.5 * ANNOUNCE_MS);
    await payeeAt(cluster, 'm2');
    for (const from of ['m1', 'm2']) {
      cluster.inject({
        kind: 'rule',
        atMs: cluster.nowMs,
        from,
        message: 'get-block',
        nth: 2,
        verdict: 'drop',
      });
    }
    await cluster.runFor(2 * ANNOUNCE_MS);
    await converge(cluster);
    await payeeAt(cluster, 'm2');
    await mine(cluster, 'm1', TO_SELF, 3);
    await payeeAt(cluster, 'm3');
  },
});

const LIES = lies({ values: { work: [50], to: ['thief'] } });

/** A liar can answer each get-block with a block that has a gap. Duplicates would multiply that exchange without end. */
const forks = (hasLiar: boolean) =>
  scene<Mining>({
    nodes: { miner: [2, 4] },
    network: { delayMs: [1, 40], duplicateProbability: [0, hasLiar ? 0 : 0.1] },
    workload: requests({
      to: 'miner',
      request: fc
        .tuple(
          fc.integer({ min: 1, max: 3 }),
          fc.constantFrom(null, TO_SHOP, TO_SELF, { coin: 'tin', to: 'shop' }),
        )
        .map(([work, payment]) => ({ kind: 'mine', work, payment })),
    }),
    operations: [2, 10],
    withinMs: 400,
    faults: [partitions(), oneWayCuts(), ...(hasLiar ? [LIES] : [])],
  });

const randomForks = clusterProperty<Mining>({
  id: 'E6',
  title: 'miners follow the most work through cuts and lies, and come together afterwards',
  reading: NETWORK,
  guide: 'First make E1 to E5 pass. The step debugger draws the blocks, and the tip of each miner.',
  violates: 'after the network heals, all miners reach chains of equal work',
  scene: mixed(
    [
      [4, forks(true)],
      [1, forks(false)],
    ],
    (drawn) => drawn,
  ),
  maxEvents: 100_000,
  invariants: [followsMostWork],
  check: async (cluster) => {
    await converge(cluster);
    for (const miner of cluster.nodes) await payeeAt(cluster, miner);
  },
  needs: [
    aCutLostAMessage(),
    aLiarSpoke(),
    {
      mark: 'two blocks had the same parent',
      when: (cluster) => {
        const parents = cluster
          .responses()
          .flatMap(({ response }) => (response.kind === 'mined' ? [response.block.parent] : []));
        return new Set(parents).size < parents.length;
      },
    },
  ],
});

const formula = labTest<Mining>({
  id: 'E7',
  title:
    'an attacker with a tenth of the power catches up with five blocks with a chance of 0.0018',
  reading: CALCULATIONS,
  guide:
    'Use the handout’s negative binomial distribution for the attacker’s blocks. Check your sum by hand with z = 1, where the chance is 2q.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const q of [0.1, 0.3, 0.45, 0, 0.5, 0.7, 1]) {
      for (const z of [1, 2, 5, 0, 24, 100]) {
        const got = functions.call('catchUpChance', q, z);
        const isNear = (value: number): boolean =>
          typeof got === 'number' && Math.abs(got - value) < 1e-9;
        // A 0 is near every tiny chance, whichever formula gave it.
        const isPapers = q < 0.5 && !isNear(0) && isNear(poissonChance(q, z));
        const aside = isPapers ? ', which is the paper’s approximation' : '';
        functions.expect(
          isNear(exactChance(q, z)),
          `catchUpChance(${q}, ${z}) is ${got}${aside}; the exact chance is ${exactChance(q, z).toPrecision(6)}`,
          undefined,
          chanceAdvice(q, z),
        );
      }
    }
  },
});

const doubleSpends = labTest<Mining>({
  id: 'E8',
  title: 'double spends against your miners succeed as often as the formula says',
  reading: CALCULATIONS,
  guide:
    'First make E5 pass. A secret chain with more work must win, however many blocks it undoes.',
  run: async (subject) => {
    // Each race must end as its lottery says, so no verdict depends on chance. lab.test.ts compares the lotteries with the formula.
    for (const lottery of fixedLotteries()) await race(subject, lottery);
  },
});

export const partE: readonly LabTest[] = [
  oneChain,
  mostWork,
  invalidBlocks,
  everyOrder,
  ...explainedStops(explained([reorganisation], silentMiners), wrongBlock),
  randomForks,
  formula,
  doubleSpends,
];
