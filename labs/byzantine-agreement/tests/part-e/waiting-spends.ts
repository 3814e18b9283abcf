import { labTest } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { digestOf, GENESIS, solve } from '../../given.ts';
import { NETWORK } from '../readings.ts';
import { miners, payeeAt, TO_SELF, TO_SHOP } from './miners.ts';

const ROOT = solve({ parent: GENESIS, miner: 'm2', work: 1, payment: null });
const SPENDS = solve({ parent: digestOf(ROOT), miner: 'm2', work: 1, payment: TO_SHOP });
const SPENDS_AGAIN = solve({ parent: digestOf(SPENDS), miner: 'm2', work: 1, payment: TO_SELF });

export const waitingSpends = labTest<Mining>({
  id: 'E13',
  title: 'two blocks that join a chain at the same moment cannot spend the same coin',
  reading: NETWORK,
  guide:
    'When a gap closes, check each block against all of its ancestors, also those that have waited with it.',
  run: async (subject) => {
    for (const blocks of [
      [SPENDS_AGAIN, SPENDS, ROOT],
      [SPENDS, SPENDS_AGAIN, ROOT],
      [ROOT, SPENDS_AGAIN, SPENDS],
    ]) {
      const cluster = miners(subject, 2, ['m2']);
      for (const block of blocks) {
        cluster.request('m2', { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
        await cluster.runFor(2);
      }
      // The rule checks the tip and the answer.
      await payeeAt(cluster, 'm1');
    }
  },
});
