// Part A: one service decides which server is primary, and which is backup.

import {
  crashes,
  type LabTest,
  linkFaults,
  oneWayCuts,
  partitions,
  pauses,
  restartLoops,
  scene,
} from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../given.ts';
import { whyNoBackup } from './causes/lonely-primary.ts';
import { leaveTimeToCopy, withReadyBackup } from './copy.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from './long-runs.ts';
import { aBackupTookOver, aPrimaryWasCutOff, aServerCameBack } from './needs.ts';
import { crashBoth, heardAtMs, silenceThePrimaryFirst } from './part-a/both-silent.ts';
import {
  cutOff,
  latestView,
  NEXT_VIEW_WITHIN_MS,
  primaryAndBackup,
  reachView,
  service,
  type Service,
  settleAs,
  toldView,
  type ViewAct,
} from './service.ts';
import {
  expectEveryPingCounts,
  expectNoHaste,
  expectNoLongerPatience,
  expectOwnClock,
} from './part-a/patience.ts';
import { viewRules } from './view-rules.ts';
import { example, property } from './test-kinds.ts';

const invariants = viewRules;
const reading = { work: 'liskov-cowling-2012', section: '4.2 View Changes' };

/** Long enough for several new views, if something caused them. */
const A_WHILE_MS = 3 * NEXT_VIEW_WITHIN_MS;

const theFirstServerIsPrimary = example({
  id: 'A1',
  title: 'the first server that pings is the primary, and the next one is its backup',
  reading,
  guide:
    'In Server.onStart ping the view service, and set a timer to ping again. In ViewService.onMessage begin the first view when the ' +
    "first ping comes, say output('view', { number, primary, backup }), and tell the server which view it is. Its next ping says that it knows.",
  run: async (subject) => {
    const cluster = service(subject, { servers: 2, invariants });
    cluster.cutOneWay('s2', VIEW_SERVICE);
    await reachView(cluster, 's1', null, 'it is the only server that pings');
    await cluster.runFor(A_WHILE_MS);
    expectView(cluster, 's1', null, 's2 has not been heard yet');
    cluster.heal();
    await reachView(cluster, 's1', 's2', 's2 pings as well now');
    await cluster.runFor(A_WHILE_MS);
    expectView(cluster, 's1', 's2', 'both are alive');
    const views = cluster.outputs('view').length;
    cluster.expect(
      views === 2,
      `s1 became primary, and then s2 its backup: these are two views, and there were ${views}`,
    );
  },
});

const theBackupTakesOver = example({
  id: 'A2',
  title:
    'when the primary is silent, its backup becomes primary, and an idle server becomes backup',
  reading,
  guide:
    'Remember when each server was heard last, and look at it in onTimer. A server that was silent for DEAD_AFTER_MS is taken for dead.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, invariants });
    await settleAs(cluster, 's2', 's3');
    await leaveTimeToCopy(cluster);
    cluster.crash('s2');
    await reachView(cluster, 's3', 's1', 's2 has crashed, s3 was its backup, and s1 is idle');
    await cluster.runFor(A_WHILE_MS);
    const views = cluster.outputs('view').length;
    cluster.crash('s3');
    await reachView(cluster, 's1', null, 's3 has crashed too, and nobody else is left');
    const swapped = cluster
      .outputs('view')
      .find(({ data }, at) => at >= views && data.backup === 's3');
    cluster.expect(
      swapped === undefined,
      `s3 has crashed, and is taken for dead. Yet it is the backup of ${toldView(swapped)}`,
      swapped,
      'A primary that was silent for DEAD_AFTER_MS is not an idle server. If no other server is alive, the next view has no backup.',
    );
  },
});

const aDeadBackupIsReplaced = example({
  id: 'A3',
  title: 'a backup that is silent is replaced, and not by a server that is silent, too',
  reading,
  guide:
    'Choose the next backup among the servers that were heard of lately. If there is none, the primary is alone.',
  run: async (subject) => {
    // The cut comes first, so that only code which passes it hears about restarts.
    for (const isCrash of [false, true]) {
      const cluster = service(subject, { servers: 3, invariants });
      await settleAs(cluster, 's1', 's2');
      if (isCrash) cluster.crash('s3');
      else cutOff(cluster, 's3');
      await cluster.runFor(A_WHILE_MS);
      expectView(cluster, 's1', 's2', 's3 was idle when it fell silent');
      cluster.crash('s2');
      await reachView(cluster, 's1', null, 's2 has crashed, and s3 was silent before');
      await cluster.runFor(A_WHILE_MS);
      if (isCrash) cluster.restart('s3');
      else cluster.heal();
      await reachView(cluster, 's1', 's3', 's3 is back');
    }
    await expectNoLongerPatience(subject);
    await expectNoHaste(subject);
    await expectOwnClock(subject);
    await expectEveryPingCounts(subject);
  },
});

const theOldPrimaryComesBack = example({
  id: 'A4',
  title: 'a primary that was only cut off comes back as a backup',
  reading,
  guide:
    'It was taken for dead, and its backup is primary now. A server that is heard again is an idle server like any other.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { invariants });
    cutOff(cluster, 's1');
    await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
    await cluster.runFor(A_WHILE_MS);
    cluster.heal();
    await reachView(cluster, 's2', 's1', 's1 is heard again, and s2 is primary by now');
  },
});

const aViewWaitsForItsPrimary = example({
  id: 'A5',
  title: 'a view does not end before its primary has acknowledged it',
  reading: { work: 'liskov-cowling-2012', section: '4.2 View Changes' },
  guide:
    'Let each ping say which view its server knows. Until the primary has pinged with the number of the present view, there is no next one, ' +
    'whoever else is silent.',
  run: async (subject) => {
    // The view service hears s1, but s1 hears nothing. So s1 does not know that it is primary.
    const alone = service(subject, { servers: 2, invariants, maxEvents: MANY_EVENTS });
    alone.cutOneWay('s2', VIEW_SERVICE);
    alone.cutOneWay(VIEW_SERVICE, 's1');
    await reachView(alone, 's1', null, 'it is the only server that pings');
    alone.heal();
    alone.cutOneWay(VIEW_SERVICE, 's1');
    await alone.runFor(OVER_A_MINUTE_MS);
    expectView(alone, 's1', null, 's1 cannot have heard of this view');
    alone.heal();
    await reachView(alone, 's1', 's2', 's1 has heard of the first view');

    // s2 becomes primary, and crashes before it has heard of that.
    const cluster = service(subject, { servers: 3, invariants });
    await settleAs(cluster, 's1', 's2');
    await leaveTimeToCopy(cluster);
    cluster.crash('s1');
    cluster.cutOneWay(VIEW_SERVICE, 's2');
    await reachView(cluster, 's2', undefined, 's1 has crashed');
    const view = latestView(cluster);
    cluster.crash('s2');
    await cluster.runFor(A_WHILE_MS);
    expectNoViewSince(cluster, view, 's2 has crashed, and had not heard that it is primary');

    // Only the backup hears of the second view. The rules of views fail these scenes if a third one begins.
    for (const silent of ['s1', 's2']) {
      const unaware = service(subject, { servers: 2, invariants });
      unaware.cutOneWay('s2', VIEW_SERVICE);
      await reachView(unaware, 's1', null, 'it is the only server that pings');
      await unaware.runFor(4 * PING_EVERY_MS);
      unaware.heal();
      for (const from of [VIEW_SERVICE, 's2']) unaware.cutOneWay(from, 's1');
      await reachView(unaware, 's1', 's2', 's2 pings as well now');
      await unaware.runFor(4 * PING_EVERY_MS);
      unaware.cutOneWay(silent, VIEW_SERVICE);
      await unaware.runFor(NEXT_VIEW_WITHIN_MS);
    }
  },
});

const anIdleServerIsNeverPrimary = example({
  id: 'A6',
  title: 'when the primary and its backup are gone, no idle server takes their place',
  reading,
  guide:
    'A server that was neither has none of the data. No service is better than one that has forgotten everything.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, invariants });
    await settleAs(cluster, 's1', 's2');
    await crashBoth(cluster, 's2', 's1');
    await cluster.runFor(A_WHILE_MS);
    // The view service may notice one silence before the other, and begin one more view. The rules of views keep s3 from leading it.
    const view = latestView(cluster);
    cluster.expect(
      view?.data.primary === 's1' || heardAtMs(cluster, 's2') >= heardAtMs(cluster, 's1'),
      `${toldView(view)} begins, though s2 has been silent for longer than s1`,
      view,
      'Promote the backup only if it is alive. A dead one never acknowledges its view, so the primary could not return.',
    );
    cluster.restart('s1');
    cluster.restart('s2');
    await cluster.runFor(A_WHILE_MS);
    expectNoViewSince(
      cluster,
      view,
      's1 and s2 have crashed and come back with nothing: nobody has the data any more',
    );

    // s1 has acknowledged a view without a backup. The rules of views fail this scene if s2 ever takes over.
    const alone = service(subject, { servers: 2, invariants, maxEvents: MANY_EVENTS });
    alone.cutOneWay('s2', VIEW_SERVICE);
    await reachView(alone, 's1', null, 'it is the only server that pings');
    await alone.runFor(4 * PING_EVERY_MS);
    alone.crash('s1');
    await alone.runFor(NEXT_VIEW_WITHIN_MS);
    alone.heal();
    await alone.runFor(OVER_A_MINUTE_MS);
  },
});

const aRestartIsADeath = example({
  id: 'A7',
  title: 'a server that restarts between two pings has lost its place',
  reading,
  guide:
    'It pings again before anybody misses it, and it has lost all that it stored. Let each server draw a number in onStart and send it with ' +
    'each ping: another number is another server.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { invariants });
    restart(cluster, 's1');
    await reachView(cluster, 's2', undefined, 's1 has restarted with nothing, and s2 has the data');
    await reachView(cluster, 's2', 's1', 's1 can be the backup now');
    await cluster.runFor(A_WHILE_MS);
    const before = latestView(cluster)?.data.number ?? 0;
    restart(cluster, 's1');
    await cluster.runUntil(() => (latestView(cluster)?.data.number ?? 0) > before, {
      withinMs: NEXT_VIEW_WITHIN_MS,
      what: `there is a view after view ${before}: its backup s1 has restarted, and has to copy the data again`,
      cause: () => ({
        sentence: `${VIEW_SERVICE} noticed the restart of s1 when s1 was the primary`,
        at: cluster.delivered(({ from, node }) => from === 's1' && node === VIEW_SERVICE).at(-1),
        advice:
          'Check the backup for a restart as you check the primary. A restarted backup may be chosen again at once. That is a new view, although it has the same names.',
      }),
    });

    const alone = service(subject, { servers: 1, invariants });
    await reachView(alone, 's1', null, 'it is the only server');
    await alone.runFor(4 * PING_EVERY_MS);
    restart(alone, 's1');
    await alone.runFor(NEXT_VIEW_WITHIN_MS);
    const [, next] = alone.outputs('view');
    alone.expect(
      next === undefined,
      `s1 was primary without a backup, and has restarted with nothing. Yet ${toldView(next)} begins`,
      next,
      'A server that has restarted is idle, also if it is the only one. Nobody has the data then, so no view follows.',
    );
  },
});

const pingsAreFew = example({
  id: 'A8',
  title: 'while nothing fails, views do not change, and a server pings once in each interval',
  reading,
  guide:
    'Each view is one output. A server sends a ping when it starts, when it learns of a newer view, and once every PING_EVERY_MS.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, invariants });
    await settleAs(cluster, 's1', 's2');
    const views = cluster.outputs('view').length;
    const fromMs = cluster.nowMs;
    await cluster.runFor(100 * PING_EVERY_MS);
    cluster.expect(
      cluster.outputs('view').length === views,
      `nothing failed for ${100 * PING_EVERY_MS} ms, and there was a change to ${toldView(latestView(cluster))}`,
    );
    for (const server of cluster.nodesOf('server')) {
      const [first] = cluster.sent(({ node, to }) => node === server && to === VIEW_SERVICE);
      cluster.expect(
        first === undefined || first.atMs < PING_EVERY_MS,
        `${server} started at 0 ms, and sent its first ping at ${Math.round(first?.atMs ?? 0)} ms`,
        first,
        'Send the first ping in onStart. The timer sends the later ones.',
      );
      const pings = cluster.sent(
        ({ node, to, atMs }) => node === server && to === VIEW_SERVICE && atMs > fromMs,
      ).length;
      cluster.expect(
        pings >= 75 && pings <= 200,
        `${server} sent ${pings} messages to ${VIEW_SERVICE} in 100 intervals: a ping in each is due`,
      );
    }
  },
});

const inAllWeather = property({
  id: 'A9',
  title: 'whatever is lost, cut and crashed, views keep their rules',
  reading: { work: 'liskov-cowling-2012', section: '4.2 View Changes' },
  guide:
    'Write down what the view service had heard when it began the view that is named: from whom, when, and which view that server knew.',
  violates: 'only a view that is acknowledged is followed by another one',
  scene: scene<PrimaryBackup>({
    nodes: { 'view-service': 1, server: [2, 4] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    withinMs: 3000,
    faults: [
      partitions({ forMs: [100, 800] }),
      oneWayCuts({ forMs: [100, 800] }),
      linkFaults({ lossProbability: [0.3, 1], forMs: [100, 800] }),
      linkFaults({ delayMs: [50, 300], forMs: [100, 800] }),
      pauses({ roles: ['server'], forMs: [100, 600] }),
      crashes({ roles: ['server'], forMs: [10, 800] }),
      restartLoops({ roles: ['server'] }),
    ],
  }),
  invariants,
  liveness: {
    // After a crash the data may be gone, and then there is no next view.
    goal: (cluster) =>
      cluster.acts.some(({ kind }) => kind === 'crashed') ||
      (latestView(cluster)?.data.backup ?? null) !== null,
    withinMs: 10 * NEXT_VIEW_WITHIN_MS,
    what: 'there is a view with a primary and a backup: all servers are alive, and none has crashed',
    cause: whyNoBackup,
  },
  needs: [aPrimaryWasCutOff, aBackupTookOver, aServerCameBack],
});

const theSilentReturn = example({
  id: 'A11',
  title: 'views go on when a silent primary that nobody could replace is heard again',
  reading,
  guide:
    'If no server can take over, the view stays. So keep what you know of its primary: it is alive again when it is heard, and it still has the data.',
  run: async (subject) => {
    const cluster = await primaryAndBackup(subject, { invariants });
    cutOff(cluster, 's2');
    await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
    await cluster.runFor(4 * PING_EVERY_MS);
    cutOff(cluster, 's1');
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    cluster.heal();
    await reachView(cluster, 's1', 's2', 'both were only cut off, and are heard again');
    await silenceThePrimaryFirst(subject);
  },
});

function expectView(cluster: Service, primary: string, backup: string | null, why: string): void {
  const view = latestView(cluster);
  cluster.expect(
    view?.data.primary === primary && view.data.backup === backup,
    `there is ${toldView(view)}. It is ${primary} with ${backup === null ? 'no backup' : `backup ${backup}`} that is due: ${why}`,
  );
}

function expectNoViewSince(cluster: Service, view: ViewAct | undefined, why: string): void {
  const latest = latestView(cluster);
  cluster.expect(
    latest?.event === view?.event,
    `there is ${toldView(latest)}. None is due after ${toldView(view)}: ${why}`,
  );
}

/** Restarts a server at once, before the view service can notice its silence. */
function restart(cluster: Service, server: string): void {
  cluster.crash(server);
  cluster.restart(server);
}

export const partA: readonly LabTest[] = [
  theFirstServerIsPrimary,
  theBackupTakesOver,
  aDeadBackupIsReplaced,
  theOldPrimaryComesBack,
  aViewWaitsForItsPrimary,
  anIdleServerIsNeverPrimary,
  aRestartIsADeath,
  pingsAreFew,
  inAllWeather,
  theSilentReturn,
];
