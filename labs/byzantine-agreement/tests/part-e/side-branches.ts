import { type Cluster, labTest } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { type Block, digestOf, GENESIS, type Payment, solve } from '../../given.ts';
import { NETWORK } from '../readings.ts';
import { miners, payeeAt, TO_SELF, TO_SHOP } from './miners.ts';

function after(parent: Block | undefined, payment: Payment | null, work = 1): Block {
  return solve({ parent: parent ? digestOf(parent) : GENESIS, miner: 'm2', work, payment });
}

const SPENDS = after(undefined, TO_SHOP);
const SPENDS_AGAIN = after(SPENDS, TO_SELF);
const OVERTAKES = after(SPENDS_AGAIN, null, 3);

const ARRIVALS = [
  // The first payment is below the fork.
  [SPENDS, after(SPENDS, null, 2), SPENDS_AGAIN, OVERTAKES],
  // Both payments are above the fork.
  [after(undefined, null, 3), SPENDS, SPENDS_AGAIN, OVERTAKES],
  // The better chain has as many blocks as the old one.
  [SPENDS, after(undefined, TO_SELF, 2)],
];

async function deliver(cluster: Cluster<Mining>, block: Block): Promise<void> {
  cluster.request('m2', { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
  await cluster.runFor(2);
  // The rule checks the tip and the answer.
  await payeeAt(cluster, 'm1');
}

export const sideBranches = labTest<Mining>({
  id: 'E17',
  title:
    'a miner checks each payment of a side branch against all its ancestors, below and above the fork',
  reading: NETWORK,
  guide:
    'Check a block against its whole chain, also if the block does not become the tip. A later block may make that chain the best one.',
  run: async (subject) => {
    for (const blocks of ARRIVALS) {
      const cluster = miners(subject, 2, ['m2']);
      for (const block of blocks) await deliver(cluster, block);
    }
  },
});
