// Part G: a channel stays open until its marker comes, however long that takes.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { linkTimers, ROUND_TRIP_MS } from '../../given.ts';
import { bank, OUTLINE, snapshot, theSnapshotIsComplete, transfer } from '../part-g.ts';
import { expectConsistentCut } from '../snapshot.ts';

/** Longer than any timeout after which a branch might give a snapshot up. */
const A_MINUTE_MS = 60_000;
/** More than a list of 64 holds. */
const MANY = 70;
const NO_TIMEOUT =
  'Only its marker closes a channel, and a cut may hold that marker up for any time. No timer may close a channel or forget a snapshot.';

const aMarkerMayTakeLong = labTest<Bank>({
  id: 'G10',
  title: 'a channel is recorded until its marker comes, also after a long cut or many transfers',
  reading: OUTLINE,
  guide: `${NO_TIMEOUT} First make G3 pass.`,
  run: async (subject) => {
    const cluster = bank(subject, { nodes: { p1: 'branch', p2: 'branch' } });
    cluster.cutOneWay('p2', 'p1');
    cluster.request('p2', snapshot('slow'));
    await cluster.runFor(A_MINUTE_MS);
    // p1 has not heard of the snapshot, so this money belongs to the channel.
    cluster.request('p1', transfer('p2', 30));
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.heal();
    await theSnapshotIsComplete(cluster, 'slow', 1000);
    expectConsistentCut(cluster, 'slow');
    await expectEveryAmountIsKept(subject);
  },
});

/** p1 pays many times before the marker of p2 reaches it. */
async function expectEveryAmountIsKept(subject: Subject<Bank>): Promise<void> {
  const cluster = bank(subject, { nodes: { p1: 'branch', p2: 'branch' } });
  cluster.request('p2', snapshot('busy'));
  for (let count = 0; count < MANY; count++) cluster.request('p1', transfer('p2', 1));
  await theSnapshotIsComplete(cluster, 'busy', 1000);
  const channel = cluster.outputs('channel').find(({ node }) => node === 'p2');
  const got = cluster.outputs('received').filter(({ event }) => event <= (channel?.event ?? 0));
  cluster.expect(
    channel?.data.amounts.length === got.length,
    `p2 got ${got.length} amounts before the marker of p1, and recorded ${channel?.data.amounts.length} on that channel`,
    channel,
    'Keep each amount that comes in on an open channel, however many come, and also if they are equal.',
  );
  expectConsistentCut(cluster, 'busy');
}

/** Finds a timer of the student's own that fired at p2 during the cut. */
function timerDuringTheCut({ acts, nodes }: Cluster<Bank>): Finding<Bank> | undefined {
  const ofLinks = linkTimers(nodes);
  const fired = acts.find(
    (act) =>
      act.kind === 'timer' &&
      act.node === 'p2' &&
      !ofLinks.includes(act.name) &&
      act.atMs > ROUND_TRIP_MS &&
      act.atMs <= A_MINUTE_MS,
  );
  if (fired === undefined) return undefined;
  return {
    sentence: `A timer of p2 fired at #${fired.event}, while p2 waited for the marker of p1`,
    advice: `See what that timer does to the snapshot. ${NO_TIMEOUT}`,
  };
}

export const lateMarker: readonly LabTest[] = explained([aMarkerMayTakeLong], timerDuringTheCut);
