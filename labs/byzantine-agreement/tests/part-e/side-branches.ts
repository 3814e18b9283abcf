import { type Cluster, explainedTest, type Explainer, labTest } from '@netsplit/harness';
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

const scenes = labTest<Mining>({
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

const bothPayments: Explainer<Mining> = (cluster, _violation, { guide }) => {
  const [first, second] = [SPENDS, SPENDS_AGAIN].map((block) =>
    cluster
      .delivered(
        ({ node, message }) =>
          node === 'm1' && message.kind === 'block' && digestOf(message.block) === digestOf(block),
      )
      .at(0),
  );
  const tip = cluster.outputs('adopts').at(-1)?.data?.hash;
  if (first === undefined || second === undefined || tip !== digestOf(OVERTAKES)) return undefined;
  return {
    sentence: `They came at #${first.event} and #${second.event}, and the second was on a side branch then`,
    advice: `First make E3 pass. ${guide}`,
  };
};

export const sideBranches = explainedTest(scenes, bothPayments);
