// Part C: messages that reach a process while it is inside.

import { labTest } from '@netsplit/harness';
import type { Mutex } from '../contract.ts';
import { contenders, everyoneIsServed } from './part-c.ts';

const STAY_MS = 100;

export const messagesDoNotProlongAStay = labTest<Mutex>({
  id: 'C10',
  title: 'a process leaves in time, also if messages arrive while it is inside',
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
    const [entry] = cluster.outputs('entered');
    const [left] = cluster.outputs('left');
    const stayedMs = Math.round((left?.atMs ?? 0) - (entry?.atMs ?? 0));
    // A process may look at its clock at intervals, and so leave a little late.
    cluster.expect(
      stayedMs <= 2 * STAY_MS,
      `p1 stayed inside for ${stayedMs} ms, and its user asked for ${STAY_MS}. Meanwhile p2 made requests`,
      left,
    );
  },
});
