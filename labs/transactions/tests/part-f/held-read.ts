// Part F. One writer holds a read back and ends. The next writer takes the lock before the read comes again.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { isolate, WITHIN_MS } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';

const guide = 'First make F3 and F9 pass.';
const FIRST_WRITER_STUCK_MS = 300;
const SECOND_WRITER_AT_MS = 1000;
const HEALED_AT_MS = 1200;

/** The first writer is stuck, because `node` pauses at `atMs`. With a rival, it then finds y locked. */
async function waitsForOneWriter(
  subject: Subject<Transactions>,
  node: string,
  atMs: number,
  hasRival = false,
): Promise<void> {
  const cluster = longCluster(subject, IN_F, guide);
  isolate(cluster, 's3');
  cluster.inject({ kind: 'pause', atMs, node, forMs: FIRST_WRITER_STUCK_MS - atMs });
  cluster.inject({
    kind: 'cut',
    atMs: FIRST_WRITER_STUCK_MS,
    links: [
      ['c2', 's1'],
      ['s1', 'c2'],
    ],
    forMs: HEALED_AT_MS - FIRST_WRITER_STUCK_MS,
  });
  cluster.request('c1', transact('append x, append y'), { atMs: hasRival ? 5 : 0 });
  const reader = cluster.request('c2', transact('read x'), { atMs: 60 });
  cluster.request('c3', transact('append x, append z'), { atMs: SECOND_WRITER_AT_MS });
  if (hasRival) cluster.request('c3', transact('append y'));
  await cluster.runUntil(() => reader.answered, {
    withinMs: HEALED_AT_MS + WITHIN_MS,
    what: 'r2 (read x) is answered, which reached s1 long before the writer r3 began',
    cause: () => ({
      sentence: `r1 was writing x when the read first came. r3 cannot end, and may hold the lock on x. c2 reaches s1 again from ${HEALED_AT_MS} ms on`,
      at: reader,
      advice: `${guide} A store counts the timestamp of a read as used when the read arrives, also if it holds the read back. Then the proposal for each later writer is above it. Neither the commit nor the abort of a writer may lower that mark.`,
    }),
  });
}

export const heldRead = labTest<Transactions>({
  id: 'F31',
  title: 'a read that waited for one writer does not wait for a much later one',
  reading: IN_F.reading,
  guide,
  run: async (subject) => {
    await waitsForOneWriter(subject, 's2', 0);
    // r1 pauses in its commit wait, so its timestamp is below that of the read.
    await waitsForOneWriter(subject, 'c1', 45);
    await waitsForOneWriter(subject, 's2', 0, true);
  },
});
