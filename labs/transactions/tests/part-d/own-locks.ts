import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered, ends } from '../run.ts';
import { waitsAnew } from './fresh-patience.ts';
import { readsAfterTheAnswer, readsBeforeTheTimestamp } from './one-client.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

const advice =
  'A client runs several transactions at once. A reader waits for a lock of its own client as for any other, and cleans it up only after PATIENCE_MS.';

/** The writer has committed, and the reply is lost. So its client still takes it for open. */
async function readsDuringTheCommit(subject: Subject<Transactions>): Promise<void> {
  const cluster = scene(
    subject,
    'c1 missed the reply to the commit of r1, and began r2 before it asked again. A writer of the same client may have committed already, so a read waits for its lock as for any other.',
  );
  const writer = await untilLocked(cluster, 'c1', ['x', 'y']);
  await untilNextWrite(cluster, writer);
  const links = ['x', 'y'].map((key): [string, string] => [storeOf(key), 'c1']);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: 1 });
  await answered(cluster, writer, cluster.request('c1', transact('read x, read y')));
}

export const ownLocks = labTest<Transactions>({
  id: 'D24',
  title: 'a reader lets a running writer commit, also late in a run or at its own client',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide: 'First make D2 pass.',
  run: async (subject) => {
    // Either key may be the primary.
    for (const [primary, other] of [
      ['x', 'y'],
      ['y', 'x'],
    ] as const) {
      const cluster = scene(subject, advice);
      const writer = cluster.request('c1', transact('append x, append y'));
      await untilNextWrite(cluster, writer);
      const slow = { from: 'c1', to: storeOf(other), delayMs: 10 };
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, ...slow });
      const reader = cluster.request('c1', transact(`read ${primary}`));
      await ends(
        cluster,
        writer,
        'committed',
        'no message was lost, and the other transaction only reads',
        advice,
      );
      await answered(cluster, reader);
    }
    await waitsAnew(subject);
    await readsDuringTheCommit(subject);
    await readsAfterTheAnswer(subject);
    await readsBeforeTheTimestamp(subject, 'x', 'y');
    await readsBeforeTheTimestamp(subject, 'y', 'x');
  },
});
