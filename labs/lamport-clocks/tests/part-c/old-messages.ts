// Part C: a message that is older than a request does not count for it, however late it arrives.

import { labTest, type Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { whyNotServed } from '../causes/not-served.ts';
import { contenders, everyoneIsServed } from './contenders.ts';

export const anOlderWordDoesNotCount = labTest<Mutex>({
  id: 'C4',
  title: 'a message that is older than the request does not count as an answer to it',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, rule 5 (ii)' },
  guide:
    'Rule 5 (ii) says: timestamped later than the request. What was heard in an earlier turn may have been ' +
    'followed by a request that is still under way.',
  run: async (subject) => {
    const cluster = contenders(subject, {});
    for (const node of ['p3', 'p1']) {
      const alone = cluster.request(node, { kind: 'use', forMs: 10 });
      await cluster.runUntil(() => alone.answered, {
        withinMs: 1000,
        what: `${node} is served, with nobody else there`,
        cause: () => whyNotServed(cluster),
      });
      await cluster.runFor(100);
    }
    // The clocks of p2 and p3 show the same now, so p2 is first. p3 has heard from all others, but only in its first turn.
    for (const node of ['p3', 'p2']) cluster.request(node, { kind: 'use', forMs: 40 });
    await everyoneIsServed(cluster, 2000);
    await expectALateArrivalDoesNotCount(subject);
    await expectALateReleaseDoesNotCount(subject);
    await expectALateRequestDoesNotCount(subject, 'p1', 'p2');
    await expectALateRequestDoesNotCount(subject, 'p2', 'p1');
    await expectAnOldReleaseLetsNobodyIn(subject);
  },
});

/**
 * p2 acknowledges the first request of p1, and then makes a request that a cut holds up. The acknowledgement arrives
 * when p1 has made six more requests, and it is older than the last of them.
 */
async function expectALateArrivalDoesNotCount(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    nodes: { p1: 'contender', p2: 'contender' },
    faults: [{ kind: 'cut', atMs: 11, links: [['p2', 'p1']], forMs: 200 }],
  });
  cluster.request('p1', { kind: 'use', forMs: 1 });
  for (const forMs of [1, 1, 1, 1, 1, 300]) {
    cluster.request('p1', { kind: 'use', forMs }, { atMs: 4 });
  }
  cluster.request('p2', { kind: 'use', forMs: 20 }, { atMs: 8 });
  await cluster.runFor(10);
  await everyoneIsServed(cluster, 3000);
}

/** The same with a release: p2 leaves at 30 ms, before the requests of p1 reach it. */
async function expectALateReleaseDoesNotCount(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    nodes: { p1: 'contender', p2: 'contender' },
    faults: [{ kind: 'cut', atMs: 36, links: [['p2', 'p1']], forMs: 200 }],
  });
  for (const atMs of [0, 32]) cluster.request('p2', { kind: 'use', forMs: 20 }, { atMs });
  for (const forMs of [1, 1, 1, 1, 1, 1, 1, 300]) {
    cluster.request('p1', { kind: 'use', forMs }, { atMs: 29 });
  }
  await cluster.runFor(35);
  await everyoneIsServed(cluster, 3000);
}

/** The same with a request. `first` wins a tie, is served and asks again, when it has heard only two of the many requests of `busy`. */
async function expectALateRequestDoesNotCount(
  subject: Subject<Mutex>,
  first: string,
  busy: string,
): Promise<void> {
  const cluster = contenders(subject, {
    nodes: { p1: 'contender', p2: 'contender' },
    faults: [
      { kind: 'cut', atMs: 8, links: [[busy, first]], forMs: 10 },
      { kind: 'cut', atMs: 13, links: [[first, busy]], forMs: 200 },
    ],
  });
  for (const atMs of [0, 9]) cluster.request(first, { kind: 'use', forMs: 1 }, { atMs });
  for (let nth = 1; nth <= 12; nth++) {
    cluster.request(busy, { kind: 'use', forMs: nth < 12 ? 1 : 300 }, { atMs: nth <= 2 ? 1 : 4 });
  }
  await cluster.runFor(10);
  await everyoneIsServed(cluster, 3000);
}

/**
 * An old release makes the request of p1 the first in its queue, and the next request of p2 is still earlier.
 * The clock of p1 is that far ahead because p1 gets the releases of p3 late, when p2 no longer hears from it.
 */
async function expectAnOldReleaseLetsNobodyIn(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    faults: [
      { kind: 'cut', atMs: 12, links: [['p3', 'p1']], forMs: 40 },
      { kind: 'cut', atMs: 45, links: [['p1', 'p2']], forMs: 100 },
    ],
  });
  for (let nth = 1; nth <= 12; nth++) cluster.request('p3', { kind: 'use', forMs: 1 });
  cluster.request('p2', { kind: 'use', forMs: 60 }, { atMs: 30 });
  cluster.request('p1', { kind: 'use', forMs: 300 }, { atMs: 70 });
  cluster.request('p2', { kind: 'use', forMs: 20 }, { atMs: 102 });
  await cluster.runFor(105);
  await everyoneIsServed(cluster, 3000);
}
