import { labTest } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { type Block, digestOf, GENESIS, type Payment, solve } from '../../given.ts';
import { WAIT, WAIT_MS, withWaitAdvice } from '../long-wait.ts';
import { NETWORK } from '../readings.ts';
import { miners, payeeAt, TO_SELF, TO_SHOP } from './miners.ts';

const blockOn = (parent: string, payment: Payment | null, work = 1): Block =>
  solve({ parent, miner: 'm2', work, payment });

export const oldTip = withWaitAdvice(
  labTest<Mining>({
    id: 'E16',
    title: `after ${WAIT} a miner still leaves its tip for a valid chain with more work, and for no other`,
    reading: NETWORK,
    guide: 'First make E2 and E3 pass. The age of a block does not count.',
    run: async (subject) => {
      const cluster = miners(subject, 2, ['m2']);
      const show = async (...blocks: Block[]) => {
        for (const block of blocks) {
          cluster.request('m2', { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
          await cluster.runFor(3);
        }
        await payeeAt(cluster, 'm1');
      };
      const tip = blockOn(GENESIS, TO_SHOP);
      const orphan = blockOn(digestOf(blockOn(GENESIS, null)), null, 4);
      const lateParent = blockOn(GENESIS, null, 2);
      await show(tip, orphan, blockOn(digestOf(lateParent), null));
      await cluster.runFor(WAIT_MS);
      const rival = blockOn(GENESIS, TO_SELF);
      await show(orphan, blockOn(digestOf(tip), TO_SELF), rival);
      await show(blockOn(digestOf(rival), null));
      await show(lateParent);
    },
  }),
  'Only the work of a whole valid chain counts. No wait makes a block final, breaks a tie, replaces a missing parent or erases a waiting block.',
);
