// Part G: the bank does not stop for a snapshot.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Bank } from '../../contract.ts';
import { OPENING_BALANCE } from '../../given.ts';
import { bank, OUTLINE, snapshot, theSnapshotIsComplete, transfer } from '../part-g.ts';
import { expectConsistentCut, isComplete } from '../snapshot.ts';
import { A_TIMER_IS_PUT_OFF, EVERY_MS, isReachedInAStream } from '../stream.ts';

const PATIENCE_MS = 200;
const SNAPSHOT_WAITS = 'The snapshot waits for p3, which is cut off';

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
    await cluster.runFor(1);
    await expectATransfer(cluster, 'p2', 'p1', 30);
    await expectATransfer(cluster, 'p1', 'p2', 120);
    await cluster.runFor(40);
    await expectATransfer(cluster, 'p1', 'p2', 10);
    cluster.heal();
    await theSnapshotIsComplete(cluster, 'slow', 1000);
    expectConsistentCut(cluster, 'slow');
    await expectASnapshotInAStream(subject);
  },
});

/** Asks for a transfer that the balance covers, and runs only until the money is received. */
async function expectATransfer(
  cluster: Cluster<Bank>,
  from: NodeId,
  to: NodeId,
  amount: number,
): Promise<void> {
  const earlier = cluster.outputs('received').length;
  const isReceived = (): boolean => cluster.outputs('received').length > earlier;
  const asked = cluster.request(from, transfer(to, amount));
  const endMs = cluster.nowMs + PATIENCE_MS;
  while (!isReceived() && cluster.nowMs < endMs) await cluster.runFor(1);
  const payment = cluster.outputs('paid')[earlier];
  cluster.expect(
    payment?.node === from,
    `${from} was asked for a transfer that its money covers, and has not paid. ${SNAPSHOT_WAITS}`,
    asked,
  );
  cluster.expect(
    isReceived(),
    `${from} paid, and ${to} has not received the money. ${SNAPSHOT_WAITS}`,
    payment,
  );
}

/** p1 pays without a pause, for as long as its money lasts. Neither the money nor the markers may wait for the end. */
async function expectASnapshotInAStream(subject: Subject<Bank>): Promise<void> {
  const cluster = bank(subject, {});
  const asked = cluster.request('p1', snapshot('busy'));
  const forMs = OPENING_BALANCE * EVERY_MS;
  const hasReceived = (): boolean => cluster.outputs('received').length > 0;
  const goal = (): boolean => hasReceived() && isComplete(cluster, 'busy');
  const isReached = await isReachedInAStream(cluster, 'p1', transfer('p2', 1), goal, forMs);
  cluster.expect(
    isReached,
    `p1 was asked to pay 1 to p2 every ${EVERY_MS} ms for ${forMs} ms. Nothing was lost, and ` +
      (hasReceived() ? "the snapshot 'busy' is not complete" : 'p2 has received no money'),
    asked,
    `Neither money nor a marker may wait for a pause in the business. ${A_TIMER_IS_PUT_OFF}`,
  );
  expectConsistentCut(cluster, 'busy');
}
