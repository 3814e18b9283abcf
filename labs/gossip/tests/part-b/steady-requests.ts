// Part B: a site gets requests all the time, and still begins its contacts.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy, ReplicaRequest } from '../../contract.ts';
import { remove, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

const CYCLES = 4;
const REQUESTS: readonly ReplicaRequest[] = [
  write('tea', 'green'),
  remove('milk'),
  { kind: 'read', key: 'tea' },
  { kind: 'resolve', direction: 'push-pull' },
];

export async function compareBetweenRequests(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  for (let atMs = cycles(0.25); atMs < cycles(CYCLES); atMs += cycles(0.5)) {
    for (const request of REQUESTS) cluster.request('s1', request, { atMs });
  }
  await cluster.runFor(cycles(CYCLES + 0.5));
  const { length } = cluster.sent(
    ({ node, message }) => node === 's1' && message.kind === 'compare',
  );
  cluster.expect(
    length >= CYCLES,
    `s1 got requests twice in each cycle, and sent ${length} compares in ${CYCLES} cycles`,
    cluster.operations.at(-1),
    'A timer that you set again begins its wait anew. Set the cycle timer in onStart and when it fires, and let no request put it off.',
  );
}
