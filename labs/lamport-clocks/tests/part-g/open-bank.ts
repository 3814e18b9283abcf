// Part G: the bank does not stop for a snapshot.

import { labTest } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { bank, OUTLINE, snapshot, theSnapshotIsComplete, transfer } from '../part-g.ts';
import { expectConsistentCut } from '../snapshot.ts';

export const businessGoesOn = labTest<Bank>({
  id: 'G9',
  title: 'branches pay and receive while a snapshot is under way',
  reading: OUTLINE,
  guide:
    'A snapshot only watches. Pay a transfer at once, and add money to the balance as soon as it comes in, also ' +
    'while you wait for markers. Money that you record for a channel can be spent at once, too. First make G1 and G2 pass.',
  run: async (subject) => {
    const cluster = bank(subject, {});
    // The snapshot cannot be complete while p3 is cut off. p2 pays before the marker of p1 arrives.
    // p1 spends that money before the marker of p2 closes its channel, and pays again after it.
    cluster.partition(['p1', 'p2'], ['p3']);
    cluster.request('p1', snapshot('slow'));
    const transfers = [
      cluster.request('p2', transfer('p1', 30), { atMs: 1 }),
      cluster.request('p1', transfer('p2', 120), { atMs: 8 }),
      cluster.request('p1', transfer('p2', 10), { atMs: 50 }),
    ];
    await cluster.runFor(200);
    const [paid, received] = [cluster.outputs('paid'), cluster.outputs('received')];
    for (const [at, asked] of transfers.entries()) {
      const payment = paid[at];
      cluster.expect(
        payment?.node === asked.node,
        `${asked.node} was asked for a transfer that its money covers, and has not paid. The snapshot waits for p3, which is cut off`,
        asked,
      );
      cluster.expect(
        received[at] !== undefined,
        `${asked.node} paid, and ${payment?.data.to} has not received the money. The snapshot waits for p3, which is cut off`,
        payment,
      );
    }
    cluster.heal();
    await theSnapshotIsComplete(cluster, 'slow', 1000);
    expectConsistentCut(cluster, 'slow');
  },
});
