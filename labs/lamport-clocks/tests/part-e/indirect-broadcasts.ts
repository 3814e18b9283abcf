// Part E: a broadcast that happened before another one only by way of a third process.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { handedOver, transmitted } from '../causes/payloads.ts';
import { orderOverLinks } from '../link-order.ts';
import { everythingIsDelivered, processes } from '../part-e.ts';

/** So many that the last one has a greater time than p3 reaches by its own events. */
const EARLIER = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'];
/** More than a round trip, so that the times of p1 grow faster than the number of messages that p3 gets. */
const APART_MS = 12;
const LATER = 'later';

export const anAcknowledgementMovesTheClock = labTest<TotalOrderBroadcast>({
  id: 'E11',
  title: 'a broadcast is delivered after those that its sender heard of through a third process',
  reading: { work: 'lamport-1978', section: 'Logical Clocks, IR2' },
  guide:
    'An acknowledgement carries the time of its sender too. In onDelivery, take the greater of your time and ' +
    "the message's, and add 1, before you look at its kind or at your queue.",
  run: async (subject) => {
    await expectNewsToCount(subject);
    for (const node of ['p2', 'p3']) await expectNewsToCount(subject, node);
  },
});

/**
 * p3 learns how late it is at p1 only from the acknowledgements of p2.
 * @param opener makes a broadcast at the start, which waits at p3 while the acknowledgements come
 */
async function expectNewsToCount(
  subject: Subject<TotalOrderBroadcast>,
  opener?: NodeId,
): Promise<void> {
  const cluster = processes(subject, {
    faults: [{ kind: 'cut', atMs: 0, links: [['p1', 'p3']], forMs: 250 }],
  });
  if (opener !== undefined) cluster.request(opener, { kind: 'broadcast', text: 'opening' });
  for (const [at, text] of EARLIER.entries()) {
    cluster.request('p1', { kind: 'broadcast', text }, { atMs: APART_MS * at });
  }
  await cluster.runFor(200);
  cluster.request('p3', { kind: 'broadcast', text: LATER });
  await everythingIsDelivered(cluster, 2000);
  expectEarlierOnesFirst(cluster);
}

/** All processes deliver in one order, so this looks at p3 only. */
function expectEarlierOnesFirst(cluster: Cluster<TotalOrderBroadcast>): void {
  const { acts } = cluster;
  const requests = acts.filter((act) => act.kind === 'requested');
  const later = requests.find(({ request }) => request.text === LATER);
  if (later === undefined) return;
  const texts = cluster
    .outputs('delivered')
    .flatMap(({ node, data }) => (node === 'p3' ? [data.text] : []));
  const overtaken = texts.slice(texts.indexOf(LATER) + 1);
  const order = orderOverLinks(acts);
  const earlier = requests.find(
    (act) => overtaken.includes(act.request.text) && order.happenedBefore(act, later),
  );
  if (earlier === undefined) return;
  const word = handedOver(acts, 'p2', 'p3').findLast(({ act }) => act.event < later.event);
  const sent = transmitted(acts, 'p3', 'p2').findLast(
    ({ payload }) => payload.kind === 'broadcast',
  );
  cluster.expect(
    false,
    `all deliver '${LATER}' of p3 before '${earlier.request.text}' of p1, which happened before it by way of p2. ` +
      `p3 got an acknowledgement of p2 with the time ${word?.payload.time} at #${word?.act.event}, and then ` +
      `sent its broadcast with the time ${sent?.payload.time}`,
    later,
  );
}
