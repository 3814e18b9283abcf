// Part C: makes a cluster of contenders that checks the requirements, and waits until all are served.

import type { Cluster, ClusterSpec, Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { whyNotServed } from '../causes/not-served.ts';
import { acknowledgementsEnd } from '../endless-acknowledgements.ts';
import {
  atMostOneInside,
  eachRequestHasItsTime,
  grantedInOrder,
  leavesForItsRequest,
  staysForAsLong,
} from '../mutual-exclusion.ts';
import { entersForItsRequest } from './request-times.ts';

export type Spec = Partial<Omit<ClusterSpec<Mutex>, 'invariants'>>;

export const THREE = { p1: 'contender', p2: 'contender', p3: 'contender' };
export const REQUIREMENTS = [
  atMostOneInside,
  grantedInOrder,
  eachRequestHasItsTime,
  staysForAsLong,
  leavesForItsRequest,
  entersForItsRequest,
  acknowledgementsEnd<Mutex>('request'),
];
export const CALM = { delayMs: 5 };

export function contenders(subject: Subject<Mutex>, spec: Spec): Cluster<Mutex> {
  return subject.cluster({ nodes: THREE, network: CALM, invariants: REQUIREMENTS, ...spec });
}

export async function everyoneIsServed(cluster: Cluster<Mutex>, withinMs: number): Promise<void> {
  await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
    withinMs,
    what: 'every request is granted and released',
    cause: () => whyNotServed(cluster),
  });
}
