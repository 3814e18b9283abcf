// Part G: a key that is made of two names has to tell snapshot 11 at p1 from snapshot 1 at p11.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { wrongTransfer } from '../causes/transfers.ts';
import { bank, OUTLINE, snapshot, theSnapshotIsComplete, transfer } from '../part-g.ts';
import { expectConsistentCut } from '../snapshot.ts';

const BRANCHES = { p1: 'branch', p2: 'branch', p11: 'branch' };
const NAMES = ['1', '11'];
const WHOLE_NAMES =
  "First make G3 and G5 pass. Then check how you find a channel: includes('p1') on a text also finds p11, and " +
  "'p1' + '11' is the same key as 'p11' + '1'. Compare whole names, or keep a Map of channels for each snapshot.";

const channelsAreKeptApart = labTest<Bank>({
  id: 'G11',
  title: 'the channels from p1 and p11 are not mixed up, though one name begins with the other',
  reading: OUTLINE,
  guide: WHOLE_NAMES,
  run: async (subject) => {
    const cluster = bank(subject, { nodes: BRANCHES });
    // The channel from p11 stays open while p2 records and closes the one from p1.
    cluster.cutOneWay('p11', 'p2');
    cluster.request('p1', transfer('p2', 5));
    cluster.request('p11', transfer('p2', 30));
    for (const name of NAMES) cluster.request('p2', snapshot(name));
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.heal();
    for (const name of NAMES) {
      await theSnapshotIsComplete(cluster, name, 1000);
      expectConsistentCut(cluster, name);
    }
    await expectPaymentsBetweenThem(subject);
  },
});

/** A branch refuses to pay itself. Neither p1 nor p11 may take the other for itself. */
async function expectPaymentsBetweenThem(subject: Subject<Bank>): Promise<void> {
  const cluster = bank(subject, { nodes: BRANCHES });
  cluster.request('p1', transfer('p11', 5));
  cluster.request('p11', transfer('p1', 30));
  await cluster.runFor(10 * ROUND_TRIP_MS);
  const received = cluster.outputs('received').length;
  if (received === 2) return;
  const wrong = wrongTransfer(cluster);
  cluster.expect(
    false,
    wrong?.sentence ??
      `p1 and p11 were asked to pay each other, and ${received} of the 2 payments arrived`,
    wrong?.at,
    'First make G1 pass. Then check how you tell a transfer to the branch itself: compare whole names, with to === this.id.',
  );
}

/** The general advice on channels says nothing of names, which are all that is new in this test. */
function namesAreAlike(cluster: Cluster<Bank>): Finding<Bank> | undefined {
  if (cluster.outputs('channel').length === 0) return undefined;
  return { sentence: 'p2 has one channel from p1 and another from p11', advice: WHOLE_NAMES };
}

export const similarChannels: readonly LabTest[] = explained([channelsAreKeptApart], namesAreAlike);
