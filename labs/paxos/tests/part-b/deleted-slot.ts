// Part B: a deleted slot may stay in memory through a late message, or through the promises that named it.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MIN_MS, ROUND_TRIP_MS } from '../../given.ts';
import { cutOff, doneWith, except, getDone, lastHeardBy, logCluster, put } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { expectToCatchUp } from './catching-up.ts';
import { largeFields, onDisk, sizeOf } from './memory.ts';

/** A value of this length outweighs everything else that a replica keeps. */
const LONG = 20_000;

/** The two seconds of step 7, and time for all to apply the slot. */
const DELETED_MS = 2500;

/** A long value is accepted and not known to be chosen, so the promises for the next leader name it. */
async function slotInPromises(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { invariants: logLaws });
  await getDone(cluster, 'c1', put('x', 'a'));
  const old = lastHeardBy(cluster, 'c1');
  const others = except(cluster, old);
  for (const replica of others) cluster.cutOneWay(replica, old);
  const long = cluster.request('c1', put('x', 'b'.repeat(LONG)));
  await cluster.runFor(ROUND_TRIP_MS);
  cutOff(cluster, old);
  await doneWith(cluster, long);
  // A replica may remember the latest request of each client. Without an answer, c1 brings a short one to each.
  for (const replica of others) cluster.cutOneWay(replica, 'c1');
  const short = cluster.request('c1', put('x', 'c'));
  await cluster.runFor(4 * LEADER_TIMEOUT_MIN_MS);
  cluster.heal();
  await doneWith(cluster, short);
  await expectToCatchUp(cluster, old, 'c1');
  await cluster.runFor(DELETED_MS);
  for (const replica of others) {
    const fields = cluster.inspect(replica);
    cluster.expect(
      sizeOf(fields) < LONG,
      `a new leader took over a long value from ${old}. Now the store holds one short value, and ${replica} still keeps ${sizeOf(fields)} characters in its fields${largeFields(fields, LONG)}`,
      undefined,
      'First make B9 pass. Promises hold commands, too. When a new leader has proposed what they name, it needs them no more. Take a deleted slot out of every field that holds its command.',
    );
  }
}

export const deletedSlot: LabTest = labTest<ReplicatedLog>({
  id: 'B74',
  title: 'neither a late message nor an old promise keeps a deleted slot for good',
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
    await slotInPromises(subject);
  },
});
