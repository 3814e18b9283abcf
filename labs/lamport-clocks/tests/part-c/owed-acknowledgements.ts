// Part C: a process may still owe acknowledgements when it leaves.

import type { Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { whyNotServed } from '../causes/not-served.ts';
import { contenders, everyoneIsServed } from './contenders.ts';

/** Whenever a process leaves, its next request ties with requests of both others. */
export async function expectRoundsOfTies(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {});
  for (const node of cluster.nodes) {
    for (const forMs of [30, 20, 10]) cluster.request(node, { kind: 'use', forMs });
  }
  await everyoneIsServed(cluster, 3000);
}

/** A request reaches p1 just before it leaves, so its release may do as the acknowledgement. The next request needs one again. */
export async function expectAWordAfterARelease(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, { nodes: { p1: 'contender', p2: 'contender' } });
  cluster.request('p1', { kind: 'use', forMs: 6 });
  await cluster.runUntil(() => cluster.outputs('entered').length > 0, {
    withinMs: 1000,
    what: 'p1 enters',
    cause: () => whyNotServed(cluster),
  });
  for (let count = 1; count <= 2; count++) {
    cluster.request('p2', { kind: 'use', forMs: 1 });
    await everyoneIsServed(cluster, 2000);
  }
}
