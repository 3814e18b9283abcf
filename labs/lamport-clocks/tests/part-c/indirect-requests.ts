// Part C: a request that happened before another one only by way of a third process.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from '../part-c.ts';

export const everyMessageMovesTheClock = labTest<Mutex>({
  id: 'C9',
  title: 'a request is granted after those that its process heard of through a third one',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, requirement (II)' },
  guide:
    'An acknowledgement and a release carry the time of their sender too. Move the clock by IR2 at every message, ' +
    'whatever its kind.',
  run: async (subject) => {
    // p3 learns how late it is at p1 only from the acknowledgement of p2.
    const byAcknowledgement = withBusyP1(subject);
    for (const atMs of [40, 70])
      byAcknowledgement.request('p3', { kind: 'use', forMs: 1 }, { atMs });
    await everyoneIsServed(byAcknowledgement, 3000);
    // p3 learns it only from the release of p2.
    const byRelease = withBusyP1(subject);
    byRelease.request('p2', { kind: 'use', forMs: 60 });
    byRelease.request('p3', { kind: 'use', forMs: 1 }, { atMs: 120 });
    await everyoneIsServed(byRelease, 3000);
  },
});

/** p1 makes six requests at 30 ms. p2 gets them at once, and p3 only after a cut. */
function withBusyP1(subject: Subject<Mutex>): Cluster<Mutex> {
  const cluster = contenders(subject, {
    faults: [{ kind: 'cut', atMs: 25, links: [['p1', 'p3']], forMs: 150 }],
  });
  for (let count = 1; count <= 6; count++) {
    cluster.request('p1', { kind: 'use', forMs: 1 }, { atMs: 30 });
  }
  return cluster;
}
