// Part D. Transactions with more rows than the other tests have.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { afterEachSend, answered, ends, type Run } from '../run.ts';
import { IN_D } from '../several-parts/designs.ts';

const guide = 'First make D2 and D4 pass.';

/** A client that waits twice `PATIENCE_MS` for each lock still answers in time. */
const LOCKED = ['x1', 'x2', 'y1', 'y2', 'z1', 'z2'];

function writeEachKey(subject: Subject<Transactions>): Run {
  const cluster = longCluster(subject, IN_D, guide);
  for (const key of LOCKED) cluster.request('c1', transact(`append ${key}`));
  return cluster;
}

async function manyCleanUps(subject: Subject<Transactions>): Promise<void> {
  const calm = writeEachKey(subject);
  await answered(calm, ...calm.operations);
  for (const atMs of afterEachSend(calm, ['c1'], 8)) {
    const cluster = writeEachKey(subject);
    await cluster.runFor(atMs);
    cluster.crash('c1');
    await ends(
      cluster,
      cluster.request('c2', transact(LOCKED.map((key) => `read ${key}`).join(', '))),
      'committed',
      `it only reads. c1 crashed with ${LOCKED.length} open transactions, one for each of these keys`,
      'A reader never gives up. It cleans up every older lock that stays in its way, however many there are.',
    );
  }
}

/** c2 begins while one prewrite of c1 is missing. It reads that key at once, and the next one after the commit. */
async function onePrewriteIsLate(subject: Subject<Transactions>): Promise<void> {
  const writer = transact('append d, append e, append f, append g');
  for (const [late, next] of [
    ['e', 'f'],
    ['f', 'g'],
  ] as const) {
    const advice = `${guide} c1 could not reach the row ${late} when c2 began. Ask for the commit timestamp only after the last prewrite has succeeded, however many keys there are.`;
    const calm = longCluster(subject, IN_D, advice);
    await answered(calm, calm.request('c1', writer));
    for (const atMs of afterEachSend(calm, ['c1'], 12)) {
      const cluster = longCluster(subject, IN_D, advice);
      cluster.inject({ kind: 'cut', atMs, links: [['c1', storeOf(late)]], forMs: 100 });
      cluster.inject({ kind: 'cut', atMs, links: [['c2', storeOf(next)]], forMs: 300 });
      await answered(
        cluster,
        cluster.request('c1', writer),
        cluster.request('c2', transact(`read ${late}, read ${next}`), { atMs: atMs + 40 }),
      );
    }
  }
}

export const manyRows = labTest<Transactions>({
  id: 'D36',
  title: 'a reader cleans up many locks, and a writer waits for the last of many prewrites',
  reading: IN_D.reading,
  guide,
  run: async (subject) => {
    await manyCleanUps(subject);
    await onePrewriteIsLate(subject);
  },
});
