// Parts C and E: ties and a silent process among more than nine processes.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Protocol,
} from '@netsplit/harness';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { deliveredOnAGuess } from '../causes/early-delivery.ts';
import { blameEntryInACut } from '../causes/entry-in-a-cut.ts';
import { numbered } from '../many-peers.ts';
import { contenders, everyoneIsServed } from '../part-c.ts';
import { everythingIsDelivered, processes } from '../part-e.ts';

const ORDERING = { work: 'lamport-1978', section: 'Ordering the Events Totally' };
/** Some of these names agree in their first digit and some in their last. As texts, they sort otherwise than as numbers. */
const TIED = ['p11', 'p10', 'p2', 'p1'];
/** p1 asks twice: packed into one number, (2, p1) equals (1, p11). */
const ASKED = [...TIED, 'p1'];
/** Late among the peers of p1, whether they are sorted as texts or as numbers. */
const SILENT = 'p9';

function wholeNames(simplerTest: string): string {
  return (
    `If ${simplerTest} passes, look at the names: here p1, p2, p10 and p11 have equal times. Break a tie by the whole ` +
    'name, not by one digit of it, and use the same comparison everywhere: that of part A. Do not pack a time and a name into one number.'
  );
}

const elevenContenders = labTest<Mutex>({
  id: 'C12',
  title:
    'among eleven processes too, requests with equal times are granted one after another, and every word counts',
  reading: ORDERING,
  guide: wholeNames('C2'),
  run: async (subject) => {
    const cluster = contenders(subject, { nodes: numbered(11, 'contender') });
    for (const node of ASKED) cluster.request(node, { kind: 'use', forMs: 20 });
    await everyoneIsServed(cluster, 2000);
    const cut = contenders(subject, { nodes: numbered(11, 'contender') });
    cut.cutOneWay(SILENT, 'p1');
    cut.request('p1', { kind: 'use', forMs: 20 });
    await cut.runFor(100);
    blameEntryInACut(cut, cut.outputs('entered')[0], SILENT);
  },
});

const elevenBroadcasters = labTest<TotalOrderBroadcast>({
  id: 'E10',
  title:
    'among eleven processes too, broadcasts with equal times are delivered in one order, and every word counts',
  reading: ORDERING,
  guide: wholeNames('E2'),
  run: async (subject) => {
    const cluster = processes(subject, { nodes: numbered(11, 'total') });
    for (const node of ASKED) cluster.request(node, { kind: 'broadcast', text: `of ${node}` });
    await everythingIsDelivered(cluster, 2000);
    const cut = processes(subject, { nodes: numbered(11, 'total') });
    cut.cutOneWay(SILENT, 'p1');
    // No broadcast can have a smaller time than the first, so only the second has to wait.
    for (const text of ['first', 'second']) cut.request('p1', { kind: 'broadcast', text });
    await cut.runFor(100);
    const early = deliveredOnAGuess(cut);
    if (early !== undefined) cut.expect(false, early.sentence, early.at, early.advice);
  },
});

/** Gives the advice about names only in a run with ties. */
function aboutTies<P extends Protocol>(
  { operations }: Cluster<P>,
  simplerTest: string,
): Finding<P> | undefined {
  return operations.length === ASKED.length ? { advice: wholeNames(simplerTest) } : undefined;
}

export const tiesOfRequests: readonly LabTest[] = explained([elevenContenders], (cluster) =>
  aboutTies(cluster, 'C2'),
);
export const tiesOfBroadcasts: readonly LabTest[] = explained([elevenBroadcasters], (cluster) =>
  aboutTies(cluster, 'E2'),
);
