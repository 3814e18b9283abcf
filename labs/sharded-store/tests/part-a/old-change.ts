import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { ask, configurationFrom, join, move, query, store } from '../store.ts';
import { lastingStore, LONG_WAIT_MS, longWait } from '../several-parts/long-wait.ts';

const LATE_MS = 2000;
const CHANGES = 40;

async function expectOnceAfterMinutes(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = lastingStore(subject);
  await ask(cluster, join('g1', 'g2'));
  await ask(cluster, move(0, 'g2'));
  const delayMs = LONG_WAIT_MS + LATE_MS;
  cluster.inject({ kind: 'link', from: 'm1', to: LOG, delayMs, atMs: cluster.nowMs });
  const old = cluster.request('m1', move(0, 'g1'));
  await cluster.runFor(120);
  cluster.heal();
  await configurationFrom(cluster, old);
  await longWait(cluster);
  await ask(cluster, move(0, 'g2'));
  await cluster.runFor(LATE_MS);
  const { shards } = await ask(cluster, query());
  cluster.expect(
    shards[0] === 'g2',
    `the last move gave shard 0 to g2, and now it is with ${shards[0] ?? 'nobody'}. A copy of an earlier move reached the log after more than six minutes`,
    cluster.outputs('configuration').at(-1),
    'A copy may reach the log at any later time. So the id of a change never expires.',
  );
}

export const oldChange = labTest<ShardedStore>({
  id: 'A16',
  title: 'a copy of a change has no effect, however many changes or minutes came in between',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide:
    'A copy may reach the log at any later time. Remember the ids of all changes, and not only the latest ones.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g1', 'g2'));
    cluster.inject({ kind: 'link', from: 'm1', to: LOG, delayMs: LATE_MS, atMs: cluster.nowMs });
    const old = cluster.request('m1', move(0, 'g1'));
    await cluster.runFor(120);
    cluster.heal();
    await configurationFrom(cluster, old);
    for (let made = 0; made < CHANGES; made++)
      await ask(cluster, move(0, made % 2 === 0 ? 'g1' : 'g2'));
    await cluster.runFor(LATE_MS);
    const { shards } = await ask(cluster, query());
    cluster.expect(
      shards[0] === 'g2',
      `the last move gave shard 0 to g2, and now it is with ${shards[0] ?? 'nobody'}. A copy of the first move reached the log after up to ${CHANGES} later ones`,
      cluster.outputs('configuration').at(-1),
    );
    await expectOnceAfterMinutes(subject);
  },
});
