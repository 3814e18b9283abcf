// Part D. A writer holds all its locks and pauses briefly. No rival may clean them up yet, on any of its ways to a lock.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { changesBy } from '../causes/row-traffic.ts';
import { answered, type Asked, ends, type Run } from '../run.ts';
import { IN_D } from '../several-parts/designs.ts';
import { audit } from '../workloads.ts';
import { scene, untilAct, untilLocked } from './row-changes.ts';

const guide = 'First make D2 to D4 pass.';
const KEYS = ['x', 'y'];
const PAUSE_MS = 200;
/** The older rival is still younger than `PATIENCE_MS` when the writer has committed. */
const HEAD_START_MS = 100;
const OTHER_READERS = 20;
const NOT_YET =
  'Clean up a lock only once that lock or your own transaction is PATIENCE_MS old. Until then, a read waits and a prewrite aborts.';

function pause(cluster: Run, node: string, forMs: number): void {
  cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node, forMs });
}

async function keepsItsLocks(cluster: Run, writer: Asked, rival: string): Promise<void> {
  await ends(
    cluster,
    writer,
    'committed',
    `it had locked all its keys, and then paused for only ${PAUSE_MS} ms. ${rival}`,
    NOT_YET,
  );
  await answered(cluster, ...cluster.operations.filter(({ abandoned }) => !abandoned));
}

async function laterWriter(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(subject, guide);
  const writer = await untilLocked(cluster, 'c1', KEYS);
  pause(cluster, 'c1', PAUSE_MS);
  const rival = cluster.request('c2', transact(`append ${key}`));
  await keepsItsLocks(cluster, writer, `Meanwhile c2 began ${rival.id}, which appends to ${key}`);
}

/** The rival has read the row before it was locked, so only its prewrite meets the lock. */
async function earlierWriter(subject: Subject<Transactions>, key: string): Promise<void> {
  const cluster = scene(subject, guide);
  const rival = cluster.request('c2', transact(`append ${key}`));
  await untilAct(
    cluster,
    rival,
    `reads ${key}`,
    (act) => act.kind === 'delivered' && act.node === storeOf(key),
  );
  pause(cluster, 'c2', HEAD_START_MS);
  const writer = await untilLocked(cluster, 'c1', KEYS);
  // The rival may rightly win against code that is slow to lock, or that locks with its first call.
  if (cluster.nowMs > HEAD_START_MS || changesBy(cluster, 'c2') !== '') return;
  pause(cluster, 'c1', PAUSE_MS);
  await keepsItsLocks(
    cluster,
    writer,
    `${rival.id} of c2 had read ${key} before that, and came to prewrite it meanwhile`,
  );
  await audit(cluster);
}

async function readerAfterACleanUp(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(subject, guide);
  await untilLocked(cluster, 'c3', ['z']);
  cluster.crash('c3');
  await answered(cluster, cluster.request('c2', transact('read z')));
  const writer = await untilLocked(cluster, 'c1', KEYS);
  pause(cluster, 'c1', PAUSE_MS);
  for (let count = 0; count < OTHER_READERS; count++) cluster.request('c2', transact('read z'));
  const reader = cluster.request('c2', transact('read x, read y'), { atMs: cluster.nowMs + 20 });
  await keepsItsLocks(
    cluster,
    writer,
    `Meanwhile c2 took ${OTHER_READERS} timestamps, and then began the reader ${reader.id}. Earlier, c2 had cleaned up a lock of the crashed c3`,
  );
}

export const youngLocks = labTest<Transactions>({
  id: 'D37',
  title: 'neither a rival writer nor a busy reader cleans up a young lock',
  reading: IN_D.reading,
  guide,
  run: async (subject) => {
    for (const key of KEYS) {
      await laterWriter(subject, key);
      await earlierWriter(subject, key);
    }
    await readerAfterACleanUp(subject);
  },
});
