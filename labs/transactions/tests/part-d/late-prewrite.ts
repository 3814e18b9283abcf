// Part D. One store misses the calls of a writer, while a reader cleans up at the other.

import { labTest, nameOf, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { PERCOLATOR, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { changesBy } from '../causes/row-traffic.ts';
import { afterEachSend, answered } from '../run.ts';
import { audit, commits } from '../workloads.ts';
import { scene, untilAct, untilLocked } from './row-changes.ts';

const guide =
  'Lock the primary first. If you prewrite in parallel, a rollback leaves a record in the primary row, also if that has no lock yet, and a prewrite that finds the record aborts. Answer committed only when the primary row shows your write.';
const rule = isolation('snapshot-isolation', guide, (cluster) => changesBy(cluster, 'c2'));
const spec = { nodes: PERCOLATOR, invariants: [rule], network: { delayMs: 5 } };
const WRITER = 'append x, append y';
/** Either key may be the primary. */
const ORDERS = [
  ['x', 'y'],
  ['y', 'x'],
] as const;

const KEEP_ROLLBACKS =
  'First make D4 and D12 pass. If you prewrite in parallel, a rollback leaves a record in the primary row, also if another transaction has its lock there. Later prewrites and rollbacks must keep that record.';

/** While the prewrite of `late` is missing, a rival locks that row and is rolled back too. */
async function rivalInThePrimaryRow(
  subject: Subject<Transactions>,
  [late, other]: readonly [string, string],
  isRivalFirst: boolean,
): Promise<void> {
  const cluster = scene(subject, KEEP_ROLLBACKS);
  const read = (key: string) => answered(cluster, cluster.request('c2', transact(`read ${key}`)));
  const asked = cluster.request('c1', transact(WRITER));
  await untilAct(
    cluster,
    asked,
    'sends a prewrite',
    (act) => act.kind === 'sent' && nameOf(act.message) === 'write-row',
  );
  cluster.cutOneWay('c1', storeOf(late));
  await cluster.runFor(10);
  if (!isRivalFirst) await read(other);
  await untilLocked(cluster, 'c3', [late]);
  cluster.crash('c3');
  if (isRivalFirst) await read(other);
  await read(late);
  cluster.heal();
  await answered(cluster, asked);
  await audit(cluster, 'c2');
}

export const latePrewrite = labTest<Transactions>({
  id: 'D10',
  title: 'a prewrite that arrives after a rollback commits no half of a transaction',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide,
  run: async (subject) => {
    const calm = subject.cluster(spec);
    await commits(calm, 'c1', WRITER);
    for (const [late, other] of ORDERS) {
      for (const atMs of afterEachSend(calm, ['c1'], 10)) {
        const cluster = subject.cluster(spec);
        const asked = cluster.request('c1', transact(WRITER));
        await cluster.runFor(atMs);
        cluster.cutOneWay('c1', storeOf(late));
        await answered(cluster, cluster.request('c2', transact(`read ${other}`)));
        cluster.heal();
        await answered(cluster, asked);
        await audit(cluster, 'c3');
      }
    }
    for (const keys of ORDERS)
      for (const isRivalFirst of [false, true])
        await rivalInThePrimaryRow(subject, keys, isRivalFirst);
  },
});
