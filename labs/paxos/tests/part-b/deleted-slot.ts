// Part B: the messages about a slot arrive after all replicas have deleted it.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { except, getDone, lastHeardBy, logCluster, put } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { onDisk, sizeOf } from './memory.ts';

/** A value of this length outweighs everything else that a replica keeps. */
const LONG = 20_000;

/** The two seconds of step 7, and time for all to apply the slot. */
const DELETED_MS = 2500;

export const deletedSlot: LabTest = labTest<ReplicatedLog>({
  id: 'B74',
  title: 'a late message does not bring a deleted slot back for good',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide:
    'First make B9 pass. A message may name a slot that you have deleted. Do not store that slot again, or delete all old slots each time: not only those since the last deletion.',
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await getDone(cluster, 'c1', put('x', 'a'));
    const from = lastHeardBy(cluster, 'c1');
    const [to = 'r3'] = except(cluster, from);
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, delayMs: DELETED_MS });
    await getDone(cluster, 'c1', put('x', 'b'.repeat(LONG)));
    cluster.heal();
    for (const value of ['c', 'd']) {
      await getDone(cluster, 'c1', put('x', value));
      await cluster.runFor(DELETED_MS);
    }
    for (const [where, size] of [
      ['in its fields', sizeOf(cluster.inspect(to))],
      ['on its disk', onDisk(cluster, to)],
    ] as const) {
      cluster.expect(
        size < LONG,
        `the messages of ${from} about a long value reached ${to} ${DELETED_MS} ms late. Now the store holds one short value, and ${to} still keeps ${size} characters ${where}`,
      );
    }
  },
});
