// Part A: something calls for the next view, and the present one has to stay.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { withReadyBackup } from '../copy.ts';
import { NEXT_VIEW_WITHIN_MS, reachView, service, type Service, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'liskov-cowling-2012', section: '4.2 View Changes' };

/** Makes a cluster in which s1 has acknowledged the first view. The view service does not hear s2 until the network heals. */
async function lonePrimary(subject: Subject<PrimaryBackup>): Promise<Service> {
  const cluster = service(subject, { invariants });
  cluster.cutOneWay('s2', VIEW_SERVICE);
  await reachView(cluster, 's1', null, 'it is the only server that pings');
  await cluster.runFor(4 * PING_EVERY_MS);
  return cluster;
}

async function expectFirstViewStays(cluster: Service, why: string, advice: string): Promise<void> {
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  const [, next] = cluster.outputs('view');
  cluster.expect(next === undefined, `${why}. Yet ${toldView(next)} begins`, next, advice);
}

const nobodyTakesOver = example({
  id: 'A12',
  title: 'a primary without a backup is silent or has restarted: its view stays',
  reading,
  guide:
    'If no server can take over from the primary, the view stays. It gets a backup when that primary is heard again, unless it has restarted.',
  run: async (subject) => {
    const silent = await lonePrimary(subject);
    silent.cutOneWay('s1', VIEW_SERVICE);
    await expectFirstViewStays(
      silent,
      's1 is silent, and no server can take over',
      'Begin a view only if its primary is alive. If the primary is silent and has no backup, the view stays as it is, with its number.',
    );
    silent.heal();
    silent.cutOneWay('s1', VIEW_SERVICE);
    await expectFirstViewStays(
      silent,
      's1 is taken for dead, and s2 is only an idle server',
      'Before you give the primary a backup, check that the primary is alive. A dead one can neither acknowledge the view nor send the state.',
    );
    silent.heal();
    await reachView(silent, 's1', 's2', 's1 was only cut off, and is heard again');

    const restarted = await lonePrimary(subject);
    restarted.crash('s1');
    restarted.restart('s1');
    // A view service may take the new life for another server, and wait until the old one is silent for long enough.
    await restarted.runFor(NEXT_VIEW_WITHIN_MS);
    restarted.heal();
    await expectFirstViewStays(
      restarted,
      's1 was primary without a backup, and has restarted with nothing before s2 was heard',
      'Before you give the primary a backup, check that the primary has not restarted. Otherwise it serves an empty store, and copies that to its backup. Nobody has the data, so no view follows.',
    );
  },
});

/** Lets no message reach a server, so that it cannot hear of the next view. */
function deafen(cluster: Service, server: string): void {
  for (const from of cluster.nodes) if (from !== server) cluster.cutOneWay(from, server);
}

/** The rules of views fail these scenes if a view follows the one that its primary has not heard of. */
const nothingSparesTheAcknowledgement = example({
  id: 'A13',
  title: 'a view waits for its acknowledgement, also after a promotion or a restart',
  reading,
  guide:
    'Each view needs its own acknowledgement. Check for it first, before you look at any reason for the next view.',
  run: async (subject) => {
    // One server loses its part and is heard again. The other does not know that it is primary without a backup.
    for (const [gone, primary] of [
      ['s1', 's2'],
      ['s2', 's1'],
    ] as const) {
      const cluster = await withReadyBackup(subject, { invariants });
      cluster.cutOneWay(gone, VIEW_SERVICE);
      deafen(cluster, primary);
      await reachView(cluster, primary, null, `${VIEW_SERVICE} hears nothing from ${gone}`);
      cluster.heal();
      deafen(cluster, primary);
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      cluster.heal();
      await reachView(cluster, primary, gone, `${primary} has heard of its view now`);
    }

    // Only the backup hears of the second view. Then one of the two restarts.
    for (const server of ['s1', 's2']) {
      const cluster = await lonePrimary(subject);
      cluster.heal();
      deafen(cluster, 's1');
      await reachView(cluster, 's1', 's2', 's2 pings as well now');
      await cluster.runFor(4 * PING_EVERY_MS);
      cluster.crash(server);
      cluster.restart(server);
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    }

    // The first primary falls silent before it has heard of its view.
    const cluster = service(subject, { invariants });
    cluster.cutOneWay('s2', VIEW_SERVICE);
    deafen(cluster, 's1');
    await reachView(cluster, 's1', null, 'it is the only server that pings');
    cluster.heal();
    deafen(cluster, 's1');
    cluster.cutOneWay('s1', VIEW_SERVICE);
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    cluster.heal();
    await reachView(cluster, 's1', 's2', 's1 is heard again, and has heard of its view');
  },
});

export const waitingViews: readonly LabTest[] = [nobodyTakesOver, nothingSparesTheAcknowledgement];
