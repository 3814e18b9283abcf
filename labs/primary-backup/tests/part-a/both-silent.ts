// Part A: the primary and its backup fall silent almost at once.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { withReadyBackup } from '../copy.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, type Service, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';

/** Crashes both servers. Of two pings that leave together, that of `first` arrives first. */
export async function crashBoth(cluster: Service, first: NodeId, second: NodeId): Promise<void> {
  const link = { kind: 'link', atMs: cluster.nowMs, to: VIEW_SERVICE } as const;
  cluster.inject({ ...link, from: second, delayMs: 8 });
  cluster.inject({ ...link, from: first, delayMs: 6 });
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
  cluster.crash('s2');
}

/** The time at which the view service last heard a server. */
export function heardAtMs(cluster: Service, server: NodeId): number {
  return (
    cluster.delivered(({ from, node }) => from === server && node === VIEW_SERVICE).at(-1)?.atMs ??
    0
  );
}

/** The primary is dead by the time at which its backup is. So the backup's silence calls for no view. */
export async function silenceThePrimaryFirst(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { invariants });
  await crashBoth(cluster, 's1', 's2');
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  const view = latestView(cluster);
  const isDropped = view?.data.primary === 's1' && view.data.backup === null;
  cluster.expect(
    !isDropped || heardAtMs(cluster, 's1') >= heardAtMs(cluster, 's2'),
    `${toldView(view)} begins, though s1 has been silent for longer than its backup s2`,
    view,
    'Before you take a silent backup out, check that the primary is alive. If both are silent, the view stays. A dead primary never acknowledges the next view, so a backup that was only cut off could never take over.',
  );
}
