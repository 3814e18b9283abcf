// Part A: a view service may look for silent servers only now and then, but it measures DEAD_AFTER_MS, and on its own clock.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { withReadyBackup } from '../copy.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, reachView, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';

/** A view service that looks once in DEAD_AFTER_MS notices one of these crashes at once, and the others later. */
const CRASHES = DEAD_AFTER_MS / PING_EVERY_MS;
const LONGEST_SILENCE_MS = DEAD_AFTER_MS + 3 * PING_EVERY_MS;

/** A view service that counts the ticks of its timer may be up to one interval early. */
const SHORTEST_SILENCE_MS = DEAD_AFTER_MS - PING_EVERY_MS;

const CLOCK_AHEAD_MS = 60_000;

/** The primary or the backup crashes. It must keep its part while only a few of its pings are missing. */
export async function expectNoHaste(subject: Subject<PrimaryBackup>): Promise<void> {
  for (const [gone, other] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const) {
    const cluster = await withReadyBackup(subject, { invariants });
    cluster.crash(gone);
    await reachView(cluster, other, null, `${gone} has crashed`);
    const view = latestView(cluster);
    const last = cluster
      .delivered(({ node, from }) => node === VIEW_SERVICE && from === gone)
      .at(-1);
    const silentMs = Math.round((view?.atMs ?? 0) - (last?.atMs ?? 0));
    cluster.expect(
      silentMs >= SHORTEST_SILENCE_MS,
      `${VIEW_SERVICE} heard ${gone} last at #${last?.event}, and began ${toldView(view)} after only ${silentMs} ms of silence`,
      view,
      `A server is dead after a silence of DEAD_AFTER_MS, which is ${DEAD_AFTER_MS} ms. Until then it keeps its part: a few pings in a row may be lost.`,
    );
  }
}

/** The idle s3 hears nothing any more, and becomes backup. Its pings name the view before, and still arrive. */
export async function expectEveryPingCounts(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { servers: 3 });
  await cluster.runFor(2 * PING_EVERY_MS);
  for (const from of [VIEW_SERVICE, 's1']) cluster.cutOneWay(from, 's3');
  cluster.crash('s2');
  await reachView(cluster, 's1', 's3', 's2 has crashed, and the pings of s3 arrive');
  const view = latestView(cluster);
  await cluster.runFor(2 * DEAD_AFTER_MS);
  const next = cluster.outputs('view').find(({ event }) => event > (view?.event ?? 0));
  cluster.expect(
    next === undefined,
    `s3 cannot hear of ${toldView(view)}, and all its pings reach ${VIEW_SERVICE}. Yet ${toldView(next)} begins`,
    next,
    'Each ping shows that its server is alive, whichever view it names. Note its arrival first. Compare its view with the present one only to see whether the primary acknowledges it.',
  );
}

/** The backup crashes, and its clock was a minute ahead. */
export async function expectOwnClock(subject: Subject<PrimaryBackup>): Promise<void> {
  const faults = [{ kind: 'clock', atMs: 0, node: 's2', jumpMs: CLOCK_AHEAD_MS }] as const;
  const cluster = await withReadyBackup(subject, { faults, invariants });
  cluster.crash('s2');
  await cluster.runUntil(() => latestView(cluster)?.data.backup === null, {
    withinMs: NEXT_VIEW_WITHIN_MS,
    what: `${VIEW_SERVICE} begins a view without a backup: s2 has crashed`,
    cause: () => ({
      sentence: `The clock of s2 was a minute ahead. ${VIEW_SERVICE} noticed such a crash when the clocks were equal`,
      at: cluster.delivered(({ node, from }) => node === VIEW_SERVICE && from === 's2').at(-1),
      advice:
        'The view service notes its own this.now() when a ping arrives, and compares its clock only with that. A time in a ping is from another clock.',
    }),
  });
}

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
