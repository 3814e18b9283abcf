// Part A: a view service may look for silent servers only now and then, but it must not ask for a longer silence.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { withReadyBackup } from '../copy.ts';
import { latestView, reachView, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';

/** A view service that looks once in DEAD_AFTER_MS notices one of these crashes at once, and the others later. */
const CRASHES = DEAD_AFTER_MS / PING_EVERY_MS;
const LONGEST_SILENCE_MS = DEAD_AFTER_MS + 3 * PING_EVERY_MS;

/** The backup crashes a little later in each cluster. At least one crash must be noticed in time. */
export async function expectNoLongerPatience(subject: Subject<PrimaryBackup>): Promise<void> {
  for (let crash = 1; crash <= CRASHES; crash++) {
    const cluster = await withReadyBackup(subject, { invariants });
    await cluster.runFor(crash * PING_EVERY_MS);
    cluster.crash('s2');
    await reachView(cluster, 's1', null, 's2 has crashed');
    const view = latestView(cluster);
    const last = cluster
      .delivered(({ node, from }) => node === VIEW_SERVICE && from === 's2')
      .at(-1);
    const silentMs = Math.round((view?.atMs ?? 0) - (last?.atMs ?? 0));
    if (silentMs <= LONGEST_SILENCE_MS) return;
    cluster.expect(
      crash < CRASHES,
      `${VIEW_SERVICE} heard s2 last at #${last?.event}, and began ${toldView(view)} only ${silentMs} ms later. ` +
        `It also waited more than ${LONGEST_SILENCE_MS} ms after ${CRASHES - 1} crashes at other moments`,
      view,
      `A server is dead after a silence of DEAD_AFTER_MS, which is ${DEAD_AFTER_MS} ms. Compare the time since its last ping with that constant, and do so every PING_EVERY_MS.`,
    );
  }
}
