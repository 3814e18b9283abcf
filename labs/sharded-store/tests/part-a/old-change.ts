import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS, ROUND_TRIP_MS } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import {
  ask,
  configurationFrom,
  join,
  move,
  query,
  start,
  stop,
  type Store,
  store,
} from '../store.ts';
import { lastingStore, LONG_WAIT_MS, longWait } from '../several-parts/long-wait.ts';

const LATE_MS = 2000;
/** More than a table of 500 or 512 ids holds. Twice as many changes would take three times as long. */
const CHANGES = 520;
/** A master that appends each request at once has made all those changes by then. */
const AFTER_THE_CHANGES_MS = CHANGES * ROUND_TRIP_MS;

/** Asks m1 to move shard 0 to g1, and delays its first entries by `delayMs`. A later entry makes the change. */
async function moveWithLateCopy(cluster: Store, delayMs: number): Promise<void> {
  cluster.inject({ kind: 'link', from: 'm1', to: LOG, delayMs, atMs: cluster.nowMs });
  const old = cluster.request('m1', move(0, 'g1'));
  await cluster.runFor(120);
  cluster.heal();
  await configurationFrom(cluster, old);
}

/** Waits for the late copy, and expects shard 0 at g2. */
async function expectNoEffect(cluster: Store, story: string, advice?: string): Promise<void> {
  await cluster.runFor(LATE_MS);
  const { shards } = await ask(cluster, query());
  cluster.expect(
    shards[0] === 'g2',
    `the last move gave shard 0 to g2, and now it is with ${shards[0] ?? 'nobody'}. ${story}`,
    cluster.outputs('configuration').at(-1),
    advice,
  );
}

async function expectOnceAfterRestart(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1', 'g2'));
  await moveWithLateCopy(cluster, LATE_MS);
  await ask(cluster, move(0, 'g2'));
  await cluster.runFor(LATE_MS / 2);
  stop(cluster, MASTERS);
  start(cluster, MASTERS);
  await expectNoEffect(
    cluster,
    'Both masters restarted, and then a copy of an earlier move reached the log',
    'A master needs the ids of all changes after a restart, too. Store them in onEntry, for every entry that it reads again.',
  );
}

async function expectOnceBesideARequest(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1', 'g2'));
  await moveWithLateCopy(cluster, LATE_MS);
  await ask(cluster, move(0, 'g2'));
  cluster.cutOneWay('m2', LOG);
  const asked = cluster.request('m2', query());
  await cluster.runFor(LATE_MS);
  cluster.heal();
  const { shards } = await configurationFrom(cluster, asked, ': the network has healed');
  cluster.expect(
    shards[0] === 'g2',
    `the last move gave shard 0 to g2, and m2 answers that it is with ${shards[0] ?? 'nobody'}. A copy of an earlier move reached the log while m2 had that query open`,
    asked,
    'Only the ids that have come out of the log say whether an entry is a copy. The open requests of a master play no part in that.',
  );
}

async function expectOnceAfterMinutes(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = lastingStore(subject);
  await ask(cluster, join('g1', 'g2'));
  await ask(cluster, move(0, 'g2'));
  await moveWithLateCopy(cluster, LONG_WAIT_MS + LATE_MS);
  await longWait(cluster);
  await ask(cluster, move(0, 'g2'));
  await expectNoEffect(
    cluster,
    'A copy of an earlier move reached the log after more than six minutes',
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
    const copyAtMs = cluster.nowMs + AFTER_THE_CHANGES_MS;
    await moveWithLateCopy(cluster, AFTER_THE_CHANGES_MS);
    for (let made = 0; made < CHANGES; made++)
      await ask(cluster, move(0, made % 2 === 0 ? 'g1' : 'g2'));
    await cluster.runFor(Math.max(0, copyAtMs - cluster.nowMs));
    await expectNoEffect(
      cluster,
      `A copy of the first move reached the log after up to ${CHANGES} later ones`,
    );
    await expectOnceAfterRestart(subject);
    await expectOnceBesideARequest(subject);
    await expectOnceAfterMinutes(subject);
  },
});
