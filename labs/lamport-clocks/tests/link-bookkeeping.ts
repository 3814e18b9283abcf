// Part B: what an endpoint has to remember of many texts, of two senders, and after a late acknowledgement.

import { labTest, type Cluster, type LabTest } from '@netsplit/harness';
import type { FifoLinks } from '../contract.ts';
import { undelivered, whyUndelivered } from './fifo.ts';
import { ACKNOWLEDGEMENTS, CALM, endpoints, IN_ORDER, transmit } from './part-b.ts';

/** More than a buffer of 128 holds. */
const TEXTS = Array.from({ length: 140 }, (_, index) => `text ${index + 1}`);
/** Long enough for many attempts. */
const PATIENCE_MS = 2000;

const manyTextsWait = labTest<FifoLinks>({
  id: 'B9',
  title: 'no text is lost, however many wait',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'The sender keeps every text until it is confirmed, however many there are. Compare numbers as numbers: as ' +
    'texts, 10 is smaller than 9. A receiver that has no room for an early text must not confirm it.',
  run: async (subject) => {
    // The first nine texts arrive and are confirmed. All others are lost.
    const tail = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 1, from: 'p1', to: 'p2', lossProbability: 1, forMs: 2 }],
    });
    transmit(tail, 'p1', 'p2', ...TEXTS.slice(0, 9));
    await tail.runFor(2);
    transmit(tail, 'p1', 'p2', ...TEXTS.slice(9));
    await expectAllDelivered(tail);
    // Only the first text is lost, so all others come too early.
    const head = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
    });
    transmit(head, 'p1', 'p2', ...TEXTS.slice(0, 1));
    await head.runFor(2);
    transmit(head, 'p1', 'p2', ...TEXTS.slice(1));
    await expectAllDelivered(head);
  },
});

const sendersAreKeptApart = labTest<FifoLinks>({
  id: 'B10',
  title: 'texts of two senders that come too early are not mixed up',
  reading: IN_ORDER,
  guide:
    'Each sender numbers its texts from 1. If you keep texts that came too early, keep them by sender and number.',
  run: async (subject) => {
    const senders = ['p1', 'p2'];
    const cluster = endpoints(subject, {
      network: CALM,
      faults: senders.map((from) => ({
        kind: 'link',
        atMs: 0,
        from,
        to: 'p3',
        delayMs: 15,
        forMs: 1,
      })),
    });
    for (const from of senders) transmit(cluster, from, 'p3', `first of ${from}`);
    await cluster.runFor(2);
    for (const from of senders) transmit(cluster, from, 'p3', `second of ${from}`);
    await expectAllDelivered(cluster);
  },
});

const aLateAcknowledgementDoesNoHarm = labTest<FifoLinks>({
  id: 'B11',
  title: 'an acknowledgement that arrives after a newer one does no harm',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'Acknowledgements may overtake each other too. One that confirms nothing new must change nothing: neither how ' +
    'far the texts are confirmed, nor the number that the next text gets.',
  run: async (subject) => {
    const cluster = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 0, from: 'p2', to: 'p1', delayMs: 300, forMs: 20 }],
    });
    transmit(cluster, 'p1', 'p2', 'a');
    await cluster.runFor(20);
    transmit(cluster, 'p1', 'p2', 'b');
    await cluster.runFor(400);
    transmit(cluster, 'p1', 'p2', 'c');
    await expectAllDelivered(cluster);
  },
});

/** Waits for as long as texts are delivered. A sender may send only one text again each time its timer fires. */
async function expectAllDelivered(cluster: Cluster<FifoLinks>): Promise<void> {
  for (let before = Infinity; undelivered(cluster) < before;) {
    before = undelivered(cluster);
    await cluster.runFor(PATIENCE_MS);
    if (undelivered(cluster) === 0) return;
  }
  const cause = whyUndelivered(cluster);
  cluster.expect(
    false,
    cause?.sentence ??
      `${undelivered(cluster)} texts are not delivered, and their sender sent nothing`,
    cause?.at,
  );
}

export const linkBookkeeping: readonly LabTest[] = [
  manyTextsWait,
  sendersAreKeptApart,
  aLateAcknowledgementDoesNoHarm,
];
