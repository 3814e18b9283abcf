// Parts C and E: ties among more than nine processes.

import { explained, labTest, type LabTest } from '@netsplit/harness';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { contenders, everyoneIsServed } from '../part-c.ts';
import { everythingIsDelivered, processes } from '../part-e.ts';

const ORDERING = { work: 'lamport-1978', section: 'Ordering the Events Totally' };
/** Some of these names agree in their first digit and some in their last. As texts, they sort otherwise than as numbers. */
const TIED = ['p11', 'p10', 'p2', 'p1'];

function eleven(role: string): Record<string, string> {
  return Object.fromEntries(Array.from({ length: 11 }, (_, index) => [`p${index + 1}`, role]));
}

function wholeNames(simplerTest: string): string {
  return (
    `If ${simplerTest} passes, look at the names: here p1, p2, p10 and p11 have equal times. Break a tie by the whole ` +
    'name, not by one digit of it, and use the same comparison everywhere: that of part A.'
  );
}

const elevenContenders = labTest<Mutex>({
  id: 'C12',
  title: 'among eleven processes too, requests with equal times are granted one after another',
  reading: ORDERING,
  guide: wholeNames('C2'),
  run: async (subject) => {
    const cluster = contenders(subject, { nodes: eleven('contender') });
    for (const node of TIED) cluster.request(node, { kind: 'use', forMs: 20 });
    await everyoneIsServed(cluster, 2000);
  },
});

const elevenBroadcasters = labTest<TotalOrderBroadcast>({
  id: 'E10',
  title: 'among eleven processes too, broadcasts with equal times are delivered in one order',
  reading: ORDERING,
  guide: wholeNames('E2'),
  run: async (subject) => {
    const cluster = processes(subject, { nodes: eleven('total') });
    for (const node of TIED) cluster.request(node, { kind: 'broadcast', text: `of ${node}` });
    await everythingIsDelivered(cluster, 2000);
  },
});

export const tiesOfRequests: readonly LabTest[] = explained([elevenContenders], () => ({
  advice: wholeNames('C2'),
}));
export const tiesOfBroadcasts: readonly LabTest[] = explained([elevenBroadcasters], () => ({
  advice: wholeNames('E2'),
}));
