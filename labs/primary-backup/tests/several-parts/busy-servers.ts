// Parts B and C: commands come faster than pings.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { DEAD_AFTER_MS, MASTER, VIEW_SERVICE } from '../../given.ts';
import { chainOf } from '../chain.ts';
import { put, Workers } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const work = 'vanrenesse-schneider-2004';
const title = 'a busy server still pings';

async function expectPings(cluster: Service, watcher: NodeId): Promise<void> {
  const workers = new Workers(cluster, (client, count) => put(client, `${count}`));
  const fromMs = cluster.nowMs;
  await workers.workFor(2 * DEAD_AFTER_MS);
  await workers.finish();
  for (const server of ['s1', 's2']) {
    const pings = cluster.sent(
      ({ node, to, atMs }) => node === server && to === watcher && atMs > fromMs,
    );
    const times = [fromMs, ...pings.map(({ atMs }) => atMs), cluster.nowMs];
    const sinceMs = times.find((ms, at) => (times[at + 1] ?? ms) - ms >= DEAD_AFTER_MS);
    if (sinceMs === undefined) continue;
    cluster.expect(
      false,
      `nothing has failed, and the clients keep writing. From ${Math.round(sinceMs)} ms on, ${server} sent ${watcher} no ping for ${DEAD_AFTER_MS} ms, so it counts as dead`,
      cluster
        .delivered(({ node, atMs }) => node === server && atMs <= sinceMs + DEAD_AFTER_MS)
        .at(-1),
      'setTimer replaces a running timer of the same name. Give the pings a timer that no command or update sets anew.',
    );
  }
}

export const busyServers: Readonly<Record<'B' | 'C', LabTest>> = {
  B: example({
    id: 'B51',
    title,
    reading: { work, section: 'Primary/Backup Protocols' },
    guide: 'First make B1 pass.',
    run: async (subject) =>
      expectPings(await withReadyBackup(subject, { clients: 2 }), VIEW_SERVICE),
  }),
  C: example({
    id: 'C45',
    title,
    reading: { work, section: '3, Chain Replication Protocol' },
    guide: 'First make C1 and C2 pass.',
    run: async (subject) => expectPings(await chainOf(subject, { servers: 2, clients: 2 }), MASTER),
  }),
};
