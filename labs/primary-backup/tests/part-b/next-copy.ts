// Part B: stops a run between the copy of the state and the first command that follows it.

import type { NodeId } from '@netsplit/simulator';
import { PING_EVERY_MS } from '../../given.ts';
import { NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';

/** Runs the cluster until `backup` outputs its next 'copied'. The view for that may still have to begin. */
export async function waitForTheNextCopy(cluster: Service, backup: NodeId): Promise<void> {
  const copies = (): number =>
    cluster.outputs('copied').filter(({ node }) => node === backup).length;
  const before = copies();
  await cluster.runUntil(() => copies() > before, {
    withinMs: 2 * NEXT_VIEW_WITHIN_MS,
    what: `the new backup ${backup} outputs 'copied'`,
  });
}

/** The next backup gets the state and no command that follows it. Then the primary crashes, and the backup has time to take over. */
export async function failOverAfterTheCopy(
  cluster: Service,
  primary: NodeId,
  backup: NodeId,
): Promise<void> {
  await waitForTheNextCopy(cluster, backup);
  cluster.cutOneWay(primary, backup);
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.crash(primary);
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
}
