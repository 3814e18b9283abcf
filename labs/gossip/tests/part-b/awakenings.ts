// Part B: a dormant certificate awakens at sites that only pull, and its new activation reaches the other retention sites.

import { labTest, type LabTest, type StallCause, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, DORMANT_MS } from '../../given.ts';
import { whyNotRetainedAnew } from '../causes/later-activation.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import {
  changes,
  lastChange,
  remove,
  type Replicas,
  replicas,
  resolveBy,
  write,
} from '../replicas.ts';
import { cycles } from '../sites.ts';
import { connectOnly, updateLate } from './meetings.ts';
import { meetTwoActivations } from './two-activations.ts';

const reading = { work: 'demers-1987', section: 'Dormant Death Certificates' };

/** s1 deletes "tea" while s4 and s5 are cut off with their copies. Returns when the certificate is dormant. */
async function twoOldCopies(
  subject: Subject<AntiEntropy>,
  seed: number,
): Promise<{ cluster: Replicas; retainedBy: readonly NodeId[] }> {
  const cluster = replicas(subject, 5, { seed, invariants: RULES_OF_REPLICAS });
  cluster.request('s1', write('tea', 'green'));
  await cluster.runUntil(() => changes(cluster).length === 5, {
    withinMs: cycles(25),
    what: 'all five sites have "tea"',
  });
  connectOnly(cluster, 's1', 's2', 's3');
  const deleted = cluster.request('s1', remove('tea'));
  await cluster.runFor(ACTIVE_MS + cycles(5));
  const answer = cluster.need(deleted.response, 's1 was asked to delete and has not answered');
  return { cluster, retainedBy: 'retainedBy' in answer ? answer.retainedBy : [] };
}

async function cancels(
  cluster: Replicas,
  retainer: NodeId,
  holder: NodeId,
  cause?: () => StallCause<AntiEntropy> | undefined,
): Promise<void> {
  connectOnly(cluster, retainer, holder);
  await cluster.runUntil(() => lastChange(cluster, holder, 'tea')?.data.value === null, {
    withinMs: cycles(90),
    what: `the dormant certificate of ${retainer} cancels the old copy of "tea" that ${holder} has`,
    ...(cause && { cause }),
  });
}

/** s1 awakens the certificate. Another retention site hears of that, and meets an old copy when the first time is over. */
async function retainAnew(
  subject: Subject<AntiEntropy>,
  seed: number,
  hears: 'in time' | 'late',
): Promise<void> {
  for (let run = 0; run < 3; run++) {
    const { cluster, retainedBy } = await twoOldCopies(subject, seed + run);
    const other = retainedBy.find((site) => site === 's2' || site === 's3');
    // By chance, only sites that are cut off may retain the certificate beside s1.
    if (other === undefined) continue;
    const firstTimeEndsMs = cluster.nowMs + DORMANT_MS;
    await cluster.runFor(DORMANT_MS / 2);
    connectOnly(cluster, 's1', 's4');
    await cluster.runUntil(() => cluster.outputs('awakened').length > 0, {
      withinMs: cycles(60),
      what: 'the old copy of "tea" that s4 has awakens the certificate of s1',
    });
    if (hears === 'in time') connectOnly(cluster, 's1', 's2', 's3', 's4');
    else if ((await updateLate(cluster, 's1', other)) === undefined) continue;
    await cluster.runFor(Math.max(0, firstTimeEndsMs - cluster.nowMs));
    return cancels(cluster, other, 's5', () => whyNotRetainedAnew(cluster, other));
  }
}

export const awakenings: readonly LabTest[] = [
  labTest<AntiEntropy>({
    id: 'B12',
    title: 'an old version in a digest awakens a certificate, even if all sites only pull',
    reading,
    guide: () =>
      'A site that pulls never asks for an older item, so it sees that item only in a digest. Compare each version of a digest with your dormant certificates.',
    run: async (subject, { seed }) => {
      const { cluster } = await twoOldCopies(subject, seed);
      resolveBy(cluster, 'pull');
      await cluster.runFor(cycles(2));
      await cancels(cluster, 's1', 's4');
    },
  }),
  labTest<AntiEntropy>({
    id: 'B13',
    title: 'the other retention sites keep an awakened certificate for its new time',
    reading,
    guide: () =>
      'Of two certificates with the same stamp, the one that was activated later is newer. A retention site takes it in place of its dormant one. It counts ACTIVE_MS and DORMANT_MS from that activation, not from the stamp.',
    run: async (subject, { seed }) => {
      await retainAnew(subject, seed, 'in time');
      await retainAnew(subject, seed, 'late');
      await meetTwoActivations(subject);
    },
  }),
];
