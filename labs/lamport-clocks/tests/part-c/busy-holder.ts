// Part C: a process stays inside for as long as its user asked, and the others wait.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from './contenders.ts';

const STAY_MS = 100;
/** Longer than any lease. */
const A_MINUTE_MS = 60_000;
/** More than a queue of 64 holds. */
const MANY = 70;

export const messagesDoNotProlongAStay = labTest<Mutex>({
  id: 'C10',
  title:
    'a process leaves in time, whatever arrives meanwhile, and others wait for long stays and for many',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, rule 3' },
  guide:
    'Set the timer once, when you enter, for the forMs of the request that is granted. Rule 5 still holds while you ' +
    'are inside, and setTimer with the same name begins the timer again.',
  run: async (subject) => {
    const cluster = contenders(subject, {});
    cluster.request('p1', { kind: 'use', forMs: STAY_MS });
    for (const atMs of [80, 160, 240]) cluster.request('p2', { kind: 'use', forMs: 1 }, { atMs });
    await cluster.runFor(250);
    await everyoneIsServed(cluster, 2000);
    const stayedMs = stayMs(cluster);
    // A process may look at its clock at intervals, and so leave a little late.
    cluster.expect(
      stayedMs <= 2 * STAY_MS,
      `p1 stayed inside for ${stayedMs} ms, and its user asked for ${STAY_MS}. Meanwhile p2 made requests`,
      cluster.outputs('left')[0],
    );
    await expectNoDefaultStay(subject);
    await expectAShorterSecondStay(subject);
    await expectAnotherWaits(subject, [A_MINUTE_MS]);
    await expectAnotherWaits(
      subject,
      Array.from({ length: MANY }, () => 1),
    );
  },
});

/** p1 asks for these stays at once. p2 asks when it has heard of them. */
async function expectAnotherWaits(
  subject: Subject<Mutex>,
  staysMs: readonly number[],
): Promise<void> {
  const cluster = contenders(subject, { nodes: { p1: 'contender', p2: 'contender' } });
  for (const forMs of staysMs) cluster.request('p1', { kind: 'use', forMs });
  cluster.request('p2', { kind: 'use', forMs: 1 }, { atMs: 8 });
  await everyoneIsServed(cluster, 2 * A_MINUTE_MS);
}

/** Compares two runs, so that a process which always leaves a little late passes. */
async function expectNoDefaultStay(subject: Subject<Mutex>): Promise<void> {
  const oneMs = stayMs(await usedOnce(subject, 1));
  const cluster = await usedOnce(subject, 0);
  cluster.expect(
    stayMs(cluster) <= oneMs,
    `p1 stayed inside for ${stayMs(cluster)} ms, and its user asked for 0. For a user that asks for 1 ms, it stays ${oneMs} ms`,
    cluster.outputs('left')[0],
    'A stay of 0 ms is a stay, but `forMs || …` and `if (forMs)` take it for none. Give forMs to setTimer as it is.',
  );
}

/** Fails a process that keeps the stay of its first user for the second. */
async function expectAShorterSecondStay(subject: Subject<Mutex>): Promise<void> {
  const cluster = await usedOnce(subject, 3 * STAY_MS);
  cluster.request('p1', { kind: 'use', forMs: STAY_MS });
  await everyoneIsServed(cluster, 2000);
  cluster.expect(
    stayMs(cluster, 1) <= 2 * STAY_MS,
    `p1 stayed inside for ${stayMs(cluster, 1)} ms, and its user asked for ${STAY_MS}. The user before had asked for ${3 * STAY_MS}`,
    cluster.outputs('left')[1],
    'Keep forMs with each request, and set the timer for the forMs of the request that is granted. Nothing of an earlier stay may count for it. setTimer takes the length of the stay, so do not add this.now() to it.',
  );
}

async function usedOnce(subject: Subject<Mutex>, forMs: number): Promise<Cluster<Mutex>> {
  const cluster = contenders(subject, {});
  cluster.request('p1', { kind: 'use', forMs });
  await everyoneIsServed(cluster, 2000);
  return cluster;
}

function stayMs(cluster: Cluster<Mutex>, index = 0): number {
  const entry = cluster.outputs('entered')[index];
  const left = cluster.outputs('left')[index];
  return Math.round((left?.atMs ?? 0) - (entry?.atMs ?? 0));
}
