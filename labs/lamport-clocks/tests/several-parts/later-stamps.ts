// Parts C and E: the first of a queue does not wait for those behind it.

import { labTest, type Act, type Cluster, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex, TotalOrderBroadcast } from '../../contract.ts';
import { contenders, everyoneIsServed } from '../part-c/contenders.ts';
import { expectAWordAfterARelease, expectRoundsOfTies } from '../part-c/owed-acknowledgements.ts';
import { everythingIsDelivered, processes, TOTAL_ORDER } from '../part-e.ts';
import { handedOver, transmitted } from '../causes/payloads.ts';
import { EVERY_MS, isReachedInAStream, STREAM_MS } from '../stream.ts';

type Queueing = Mutex | TotalOrderBroadcast;

/** The processes that ask later, one in each run. A mistake that shows only with p1 itself is in its own requests. */
const LATECOMERS = ['p2', 'p1'];
/** So many that the last one has a greater time than the acknowledgement of p3. */
const LATER = 6;
const WAIT_MS = 300;

export const aRequestDoesNotWaitForLaterOnes = labTest<Mutex>({
  id: 'C11',
  title: 'a request is granted while later ones still lack their acknowledgements, or keep coming',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, rule 5 (ii)' },
  guide:
    'Rule 5 (ii) compares what you have heard with the time of the first request in your queue: not with a later ' +
    'request, and not with your clock. Keep what you have heard when you make another request. Otherwise nobody enters for as long as new requests keep coming.',
  run: async (subject) => {
    for (const latecomer of LATECOMERS) {
      const cluster = contenders(subject, {});
      await askBehindTheFirst(cluster, latecomer, { kind: 'use', forMs: 1 });
      const word = lastWordForTheFirst(cluster);
      cluster.expect(
        word === undefined || cluster.outputs('entered').length > 0,
        `the first request of p1 is the earliest of all, and since #${word?.event} p1 has heard something later from every ` +
          `other process. It has not entered in ${WAIT_MS} ms. Only the later requests of ${latecomer} lack a word of p3`,
        word,
        whyItWaits(latecomer, 'request'),
      );
      cluster.heal();
      await everyoneIsServed(cluster, 2000);
    }
    await expectEntryInAStream(subject);
    await expectRoundsOfTies(subject);
    await expectAWordAfterARelease(subject);
  },
});

export const aBroadcastDoesNotWaitForLaterOnes = labTest<TotalOrderBroadcast>({
  id: 'E9',
  title:
    'a broadcast is delivered while later ones still lack their acknowledgements, or keep coming',
  reading: TOTAL_ORDER,
  guide:
    'Compare what you have heard with the time of the first broadcast in your queue: not with a later broadcast, and ' +
    'not with your clock. Keep what you have heard when you make another broadcast. Otherwise nothing is delivered for as long as new broadcasts keep coming.',
  run: async (subject) => {
    for (const latecomer of LATECOMERS) {
      const cluster = processes(subject, {});
      await askBehindTheFirst(cluster, latecomer, { kind: 'broadcast', text: 'news' });
      const word = lastWordForTheFirst(cluster);
      cluster.expect(
        word === undefined || cluster.outputs('delivered').some(({ node }) => node === 'p1'),
        `the first broadcast of p1 is the earliest of all, and since #${word?.event} p1 has heard something later from every ` +
          `other process. It has not delivered it in ${WAIT_MS} ms. Only the later broadcasts of ${latecomer} lack a word of p3`,
        word,
        whyItWaits(latecomer, 'broadcast'),
      );
      cluster.heal();
      await everythingIsDelivered(cluster, 2000);
    }
    await expectDeliveryInAStream(subject);
  },
});

/** Advice for a first entry of the queue that waits behind later ones of `latecomer`. */
function whyItWaits(latecomer: NodeId, kind: 'request' | 'broadcast'): string {
  return latecomer === 'p1'
    ? `The same run passed when p2 made the later ${kind}s, so look at onRequest. Keep what you have heard when you make another ${kind}, and go on comparing it with the time of the first one.`
    : `The later ${kind}s hold up the first one. Decide on the first of your queue alone: compare what you have heard with its time, not with that of a later ${kind} or with your clock.`;
}

/** p1 broadcasts without a pause. Its first broadcast must not wait for the end of the stream. */
async function expectDeliveryInAStream(subject: Subject<TotalOrderBroadcast>): Promise<void> {
  const cluster = processes(subject, {});
  const goal = (): boolean => cluster.outputs('delivered').some(({ node }) => node === 'p1');
  if (await isReachedInAStream(cluster, 'p1', { kind: 'broadcast', text: 'news' }, goal)) return;
  blameTheStream(cluster, 'broadcast', 'has delivered none');
}

/** p1 makes requests without a pause. Its first request must not wait for the end of the stream. */
async function expectEntryInAStream(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {});
  const goal = (): boolean => cluster.outputs('entered').length > 0;
  if (await isReachedInAStream(cluster, 'p1', { kind: 'use', forMs: 1 }, goal)) return;
  blameTheStream(cluster, 'request', 'has not entered');
}

/** Fails a run in which p1 got nowhere. It names a process that has acknowledged nothing, if there is one. */
function blameTheStream<P extends Queueing>(
  cluster: Cluster<P>,
  kind: 'request' | 'broadcast',
  outcome: string,
): void {
  const stalled = `p1 made a ${kind} every ${EVERY_MS} ms for ${STREAM_MS} ms, and ${outcome}`;
  for (const peer of ['p2', 'p3']) {
    cluster.expect(
      transmitted(cluster.acts, peer, 'p1').length > 0,
      `${stalled}. ${peer} has acknowledged none of them`,
      handedOver(cluster.acts, 'p1', peer)[1]?.act,
      `Acknowledge each ${kind} at once. If a timer sends your acknowledgements, never set that timer anew while it runs: it would not fire while ${kind}s keep coming.`,
    );
  }
  cluster.expect(false, stalled, lastWordForTheFirst(cluster));
}

/** Everyone gets the first request of p1. Before p1 hears from p3, it knows of later requests that do not reach p3. */
async function askBehindTheFirst<P extends Queueing>(
  cluster: Cluster<P>,
  latecomer: NodeId,
  request: P['request'],
): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: 'p3', to: 'p1', delayMs: 25, forMs: 20 });
  cluster.request('p1', request);
  await cluster.runFor(15);
  cluster.cutOneWay(latecomer, 'p3');
  // Further acknowledgements of p2 would hide that p1 has forgotten the first one.
  if (latecomer === 'p1') cluster.cutOneWay('p1', 'p2');
  for (let count = 1; count <= LATER; count++) cluster.request(latecomer, request);
  await cluster.runFor(WAIT_MS);
}

/** The receipt since which p1 has heard, from both others, something later than its first message. */
function lastWordForTheFirst<P extends Queueing>(cluster: Cluster<P>): Act<P> | undefined {
  const acts = cluster.acts as readonly Act<Queueing>[];
  const time = transmitted(acts, 'p1', 'p2')[0]?.payload.time ?? Infinity;
  const words = ['p2', 'p3'].flatMap(
    (peer) => handedOver(acts, peer, 'p1').find(({ payload }) => payload.time > time)?.act ?? [],
  );
  return words.toSorted((a, b) => a.event - b.event)[1] as Act<P> | undefined;
}
