// Part D. Scenes of D19, in which one client commits two transactions at once.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { audit } from '../workloads.ts';
import { scene, untilAct, untilLocked, untilNextWrite } from './row-changes.ts';

const APART =
  'Each transaction has its own primary and its own timestamps. Keep them with the transaction, not in fields of the client.';

/** c1 crashes after the first commit of two, or after the next write. */
export async function keepsTwoPrimaries(subject: Subject<Transactions>): Promise<void> {
  for (const writes of [1, 2]) {
    const cluster = scene(subject, `c1 crashed while it committed r1 and r2. ${APART}`);
    cluster.request('c1', transact('append x1, append y1'));
    const second = cluster.request('c1', transact('append x2, append y2'));
    const unchanged = new Set(['x1', 'y1', 'x2', 'y2']);
    await untilAct(
      cluster,
      second,
      'locks the keys of both transactions',
      (act) => act.kind === 'wrote' && unchanged.delete(act.key) && unchanged.size === 0,
    );
    for (let count = 0; count < writes; count++) await untilNextWrite(cluster, second);
    cluster.crash('c1');
    await audit(cluster, 'c3');
  }
}

/** A reader begins between two commits of c1. The lock on `late` outlasts both. */
export async function keepsTwoCommits(subject: Subject<Transactions>, late: string): Promise<void> {
  const cluster = scene(
    subject,
    `c1 replaced the lock of r1 on ${late} only after r2 had begun and r3 had committed. ${APART}`,
  );
  await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', storeOf(late)]], forMs: 100 });
  const reader = cluster.request('c2', transact('read x, read y'));
  await cluster.runFor(20);
  await answered(cluster, reader, cluster.request('c1', transact('append z')));
}
