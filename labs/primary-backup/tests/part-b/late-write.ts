// Part B: the first message with a write reaches a former primary, which is the backup by now.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { ROUND_TRIP_MS, VIEW_SERVICE } from '../../given.ts';
import { done, get, put } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { join, pairOfB } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, reachView } from '../service.ts';
import { failOverAfterTheCopy } from './next-copy.ts';

/** Long enough for two views, and for the client to repeat its write at the new primary. */
const LATE_MS = 3 * NEXT_VIEW_WITHIN_MS;

/** s1 has the write from the new primary s2 when the late message arrives. s2 still waits for the confirmation. */
export async function writeLateToAFormerPrimary(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { servers: 3, clients: 2, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  const atMs = cluster.nowMs;
  cluster.inject({ kind: 'link', atMs, from: 'c1', to: 's1', delayMs: LATE_MS });
  const write = cluster.request('c1', put('x', 'new'));
  await cluster.runFor(1);
  for (const node of ['c1', 's3']) cutOff(cluster, node);
  await cluster.runFor(5 * ROUND_TRIP_MS);
  cutOff(cluster, 's1');
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1 and s3`);
  cluster.heal();
  for (const node of ['c1', 's3']) cutOff(cluster, node);
  await join(pairOfB, cluster, 's2', 's1');
  cluster.heal();
  cluster.cutOneWay('s1', 's2');
  await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + ROUND_TRIP_MS);
  if (!write.answered) return;
  cutOff(cluster, 's1');
  await failOverAfterTheCopy(cluster, 's2', 's3');
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  const isLate = (write.answeredAtMs ?? 0) >= atMs + LATE_MS;
  const lost =
    "c1 was told that x holds 'new', and c2 reads 'old' after s3 has taken over. No confirmation of that write had reached the primary s2";
  cluster.expect(
    read.response?.result !== 'old',
    isLate
      ? `${lost}. c1 got its answer after its first message had reached the former primary s1, which was the backup by then`
      : lost,
    write,
    isLate
      ? 'A backup answers no client, not even from its last answers: the primary may still lack that write. Check the part of the server before you look for a repeated command.'
      : 'Only the primary answers, and only when its backup has confirmed the command.',
  );
}
