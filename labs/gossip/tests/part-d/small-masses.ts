// Part D: a node has very little mass left.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { CYCLE_MS } from '../../given.ts';
import { aggregators, BOOKS, estimate, held, transfers } from '../aggregators.ts';
import { cycles, IN_STEP } from '../sites.ts';

/** After so many halvings the weight is about 1e-12. */
const ROUNDS = 40;
/** In these first rounds the mass is not small yet, so a missing transfer has another cause. */
const EARLY_ROUNDS = 3;

/** measurement() gives 0 for this name. */
const MEASURES_ZERO = 'n91';

async function giveASumOfZero(subject: Subject<Aggregation>): Promise<void> {
  const cluster = subject.cluster({
    nodes: { n1: 'aggregator', [MEASURES_ZERO]: 'aggregator' },
    network: IN_STEP,
    invariants: BOOKS,
  });
  await cluster.runFor(cycles(1.5));
  cluster.expect(
    transfers(cluster).some(({ node }) => node === MEASURES_ZERO),
    `${MEASURES_ZERO} measures 0, and made no transfer in the first round`,
    cluster.acts.find((act) => act.kind === 'timer' && act.node === MEASURES_ZERO),
    'A sum of 0 is a measurement like any other. Its weight must spread, too: make a transfer whatever your sum is.',
  );
  // The invariants judge the answers.
  for (const node of cluster.nodes) await estimate(cluster, node);
}

export const smallMasses: readonly LabTest[] = [
  labTest<Aggregation>({
    id: 'D14',
    title: 'a node gives half away in each round, however little it holds',
    reading: { work: 'kempe-2003', section: 'Protocol Push-Sum' },
    guide:
      'No mass is too small for a transfer: the estimate is a ratio, and a small sum with a small weight gives the same one. Make a transfer in each round in which a partner owes no receipt.',
    run: async (subject, { seed }) => {
      const cluster = aggregators(subject, 2, {
        seed,
        // n1 gets every receipt, and no mass.
        faults: [{ kind: 'rule', atMs: 0, from: 'n2', message: 'transfer', verdict: 'drop' }],
      });
      await cluster.runFor(cycles(ROUNDS) + CYCLE_MS / 2);
      const sent = transfers(cluster).filter(({ node }) => node === 'n1');
      const made = new Set(sent.map(({ message }) => message.number)).size;
      cluster.expect(
        made > 1,
        `in ${ROUNDS} rounds n1 has made ${made === 0 ? 'no transfer' : 'only one transfer'}`,
        sent.at(-1),
        'First make D1 and D3 pass.',
      );
      const early = sent.filter(({ atMs }) => atMs <= cycles(EARLY_ROUNDS));
      cluster.expect(
        early.length >= EARLY_ROUNDS,
        `n1 has sent a transfer in only ${early.length} of the first ${EARLY_ROUNDS} rounds, although it got each receipt at once`,
        early.at(-1),
        'Set the timer with untilNextCycle(this.now()) in each round. Once the receipt is there, make a new transfer in the next round.',
      );
      cluster.expect(
        made >= ROUNDS,
        `n1 has made ${made} transfers in ${ROUNDS} rounds, and keeps a weight of ${held(cluster, 'n1')?.weight}, although the network lost no message of n1 and no receipt`,
        sent.at(-1),
      );
      // The invariants judge the answer.
      await estimate(cluster, 'n1');
      await giveASumOfZero(subject);
    },
  }),
];
