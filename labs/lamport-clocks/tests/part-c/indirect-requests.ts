// Part C: a request that happened before another one only by way of a third process.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { Fault, NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from './contenders.ts';

interface Scene {
  readonly uses: readonly (readonly [node: NodeId, atMs: number, forMs: number])[];
  readonly cuts?: readonly Fault[];
}

/** So many that the last one has a greater time than p3 reaches by its own events. */
const REQUESTS_OF_P1 = 12;

/** In each scene, one message of p2 tells p3 how late it is at p1. Then p3 makes its last request. */
const NEWS_OF_P1: readonly Scene[] = [
  // An acknowledgement comes while p3 waits.
  {
    uses: [
      ['p3', 40, 1],
      ['p3', 70, 1],
    ],
  },
  // A release comes while p3 has no request.
  {
    uses: [
      ['p2', 0, 60],
      ['p3', 120, 1],
    ],
  },
  // A release comes while p3 waits.
  {
    uses: [
      ['p2', 0, 60],
      ['p3', 10, 1],
      ['p3', 120, 1],
    ],
  },
  // An acknowledgement comes while p3 is inside.
  {
    uses: [
      ['p3', 0, 100],
      ['p3', 40, 1],
      ['p3', 70, 1],
    ],
  },
  // An acknowledgement comes after p3 has left: a later request of p2 had let it in.
  {
    uses: [
      ['p3', 0, 1],
      ['p1', 8, 1],
      ['p2', 16, 200],
      ['p3', 120, 1],
    ],
    cuts: [{ kind: 'cut', atMs: 0, links: [['p3', 'p2']], forMs: 60 }],
  },
];

export const everyMessageMovesTheClock = labTest<Mutex>({
  id: 'C9',
  title: 'a request is granted after those that its process heard of through a third one',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, requirement (II)' },
  guide:
    'An acknowledgement and a release carry the time of their sender too. Move the clock by IR2 at every message, ' +
    'whatever its kind, and whether you wait, are inside or have no request.',
  run: async (subject) => {
    for (const { uses, cuts = [] } of NEWS_OF_P1) {
      const cluster = withBusyP1(subject, cuts);
      for (const [node, atMs, forMs] of uses) {
        cluster.request(node, { kind: 'use', forMs }, { atMs });
      }
      await everyoneIsServed(cluster, 3000);
    }
  },
});

/** p1 makes its requests at 30 ms. p2 gets them at once, and p3 only after a cut. */
function withBusyP1(subject: Subject<Mutex>, cuts: readonly Fault[]): Cluster<Mutex> {
  const cluster = contenders(subject, {
    faults: [{ kind: 'cut', atMs: 25, links: [['p1', 'p3']], forMs: 150 }, ...cuts],
  });
  for (let count = 1; count <= REQUESTS_OF_P1; count++) {
    cluster.request('p1', { kind: 'use', forMs: 1 }, { atMs: 30 });
  }
  return cluster;
}
