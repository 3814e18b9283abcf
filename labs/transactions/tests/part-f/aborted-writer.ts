// Part F. Scenes of F24 and F25. A writer of x and y finds y locked, and its link to the store of x fails.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { answered, type Run, WITHIN_MS } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';

const LATE_MS = 4 * PATIENCE_MS;

function rivals(subject: Subject<Transactions>): Run {
  const cluster = longCluster(subject, IN_F, 'First make F5 pass.');
  cluster.request('c1', transact('append y'));
  cluster.request('c2', transact('append x, append y'), { atMs: 10 });
  return cluster;
}

/** A lock that is left on x keeps a reader waiting. */
async function expectNoLock(cluster: Run, sentence: string, advice: string): Promise<void> {
  await answered(cluster, ...cluster.operations);
  const at = cluster.delivered(({ from, node }) => from === 'c2' && node === 's1').at(-1);
  const reader = cluster.request('c3', transact('read x'));
  await cluster.runUntil(() => reader.answered, {
    withinMs: WITHIN_MS,
    what: `c3 answers ${reader.id} (read x)`,
    cause: () => ({ sentence, at, advice }),
  });
}

export async function overtakenPrepare(subject: Subject<Transactions>): Promise<void> {
  const cluster = rivals(subject);
  cluster.inject({ kind: 'link', atMs: 0, from: 'c2', to: 's1', delayMs: LATE_MS, forMs: 11 });
  await cluster.runFor(LATE_MS + PATIENCE_MS);
  await expectNoLock(
    cluster,
    `The first message of r2 took ${LATE_MS} ms to s1, and may have locked x after r2 had ended`,
    'An abort may overtake its prepare. Send it to the stores of all keys. A store records it also if the transaction has no lock there, and then ignores the prepare.',
  );
}

export async function stuckAbort(subject: Subject<Transactions>): Promise<void> {
  const cluster = rivals(subject);
  await cluster.runFor(11.5);
  cluster.cutOneWay('c2', 's1');
  await longWait(cluster);
  cluster.heal();
  await expectNoLock(
    cluster,
    'r2 may still have its lock on x: after its first message, c2 could not reach s1 for two minutes',
    'A writer that aborts repeats the release of its locks until each store has replied, with no limit on the tries or on the time.',
  );
}
