// Part B: a primary may answer reads alone under a lease. Its own clock has to measure that lease.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS, VIEW_SERVICE } from '../../given.ts';
import { done, get, put } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { invariants } from '../part-b.ts';
import { cutOff, reachView, type Service } from '../service.ts';

/** Cuts s1 and c1 off after a write, and tells whether s1 still answers a read. */
async function leaveS1Alone(cluster: Service): Promise<boolean> {
  await done(cluster, 'c1', put('x', 'old'));
  cutOff(cluster, 's1', 'c1');
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(ROUND_TRIP_MS);
  return read.answered;
}

async function replaceS1(cluster: Service): Promise<void> {
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
  await done(cluster, 'c2', put('x', 'new'));
}

async function expectNoOldRead(cluster: Service, situation: string, advice: string): Promise<void> {
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(PING_EVERY_MS);
  cluster.expect(
    read.response?.result !== 'old',
    `${situation}. s2 has replaced s1, and x holds 'new'. But s1 still answers alone, and c1 reads 'old' there`,
    read,
    `First make B7 pass. ${advice}`,
  );
}

/** Asks nothing of a primary whose backup confirms each read. */
export async function outlastALease(subject: Subject<PrimaryBackup>): Promise<void> {
  const paused = await withReadyBackup(subject, { clients: 2, invariants });
  if (!(await leaveS1Alone(paused))) return;
  paused.inject({ kind: 'pause', node: 's1', atMs: paused.nowMs });
  await replaceS1(paused);
  paused.resume('s1');
  await expectNoOldRead(
    paused,
    's1 has just ended a pause',
    'A timer fires late after a pause, so its ticks do not measure a lease. At each read, compare this.now() with the end of the lease.',
  );
  // Either of these nodes may grant the lease.
  for (const node of [VIEW_SERVICE, 's2']) {
    const faults = [{ kind: 'clock', atMs: 0, node, jumpMs: 60_000 }] as const;
    const cluster = await withReadyBackup(subject, { clients: 2, faults, invariants });
    await leaveS1Alone(cluster);
    await replaceS1(cluster);
    await expectNoOldRead(
      cluster,
      `the clock of ${node} is a minute ahead`,
      'Compare a time only with the clock that it came from. The primary counts its lease from the time at which it asked for it.',
    );
  }
}
