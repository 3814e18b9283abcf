// Part B: a scene that is about to crash the primary waits until the backup can take over.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { PING_EVERY_MS } from '../given.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, primaryAndBackup, type Service } from './service.ts';

/** The time from a copy until the view service knows of it: the confirmation, and the next ping of the primary. */
const REPORT_MS = 2 * PING_EVERY_MS;

/**
 * Leaves the backup of the latest view, if there is one, time to copy the state, and the primary time to report that. A backup
 * ignores a state that arrives before its view, and the primary may wait half a second before it sends the state again.
 *
 * A missing copy is no failure here: the scene goes on, and shows what follows from it.
 */
export async function leaveTimeToCopy(cluster: Service): Promise<void> {
  const view = latestView(cluster)?.data;
  if (view === undefined || view.backup === null) return;
  const isReported = (): boolean =>
    cluster
      .outputs('copied')
      .some(({ data, atMs }) => data.view >= view.number && atMs <= cluster.nowMs - REPORT_MS);
  const untilMs = cluster.nowMs + NEXT_VIEW_WITHIN_MS;
  while (!isReported() && cluster.nowMs < untilMs) await cluster.runFor(PING_EVERY_MS);
}

/** Makes a cluster in which s1 is the primary, and its backup s2 has had time to copy the state. */
export async function withReadyBackup(
  subject: Subject<PrimaryBackup>,
  options: Parameters<typeof primaryAndBackup>[1],
): Promise<Service> {
  const cluster = await primaryAndBackup(subject, options);
  await leaveTimeToCopy(cluster);
  return cluster;
}
