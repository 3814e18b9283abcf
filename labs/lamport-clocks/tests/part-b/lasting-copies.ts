// Part B: one copy must not cause the next one. TFTP had this mistake, the "Sorcerer's Apprentice".

import { labTest } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { fifoOrder, undelivered, whyUndelivered } from '../fifo.ts';
import { ACKNOWLEDGEMENTS, CALM } from '../part-b.ts';

const TEXTS = 50;
/** Less than a round trip, so some text waits whenever an acknowledgement arrives. */
const EVERY_MS = ROUND_TRIP_MS / 2;
/** A sender may take the copy for the sign of a loss, and repeat some texts before it calms down. */
const SPARE_MESSAGES = 20;

export const aCopyDiesOut = labTest<FifoLinks>({
  id: 'B13',
  title: 'one repeated message does not make a sender repeat texts for ever',
  reading: ACKNOWLEDGEMENTS,
  guide: 'First make B3 and B5 pass. Send a text again only when its answer is overdue.',
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: { p1: 'endpoint', p2: 'endpoint' },
      invariants: [fifoOrder],
      network: CALM,
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', duplicateProbability: 1, forMs: 1 }],
    });
    for (let count = 1; count <= TEXTS; count++) {
      cluster.request('p1', { kind: 'transmit', to: 'p2', text: `text ${count}` });
      await cluster.runFor(EVERY_MS);
      const sent = cluster.sent(({ node }) => node === 'p1');
      if (sent.length <= count + SPARE_MESSAGES) continue;
      const replies = new Set(cluster.delivered().map(({ event }) => event));
      const prompted = sent.filter(({ event }) => replies.has(event));
      cluster.expect(
        false,
        `the network repeated one message and lost none, and p1 has sent ${sent.length} messages for ${count} texts. It sent ${prompted.length} of them when a message of p2 arrived`,
        prompted[0] ?? sent.at(-1),
        prompted.length === 0
          ? `A retry has to wait for longer than ${ROUND_TRIP_MS} ms. Check each call of setTimer, also the one that begins the timer again after an acknowledgement.`
          : 'A repeated acknowledgement does not prove a loss. If it makes you send a text again, that copy is acknowledged too, which causes the next copy. Leave the retries to the timer.',
      );
    }
    await cluster.runUntil(() => undelivered(cluster) === 0, {
      withinMs: 10 * TEXTS * ROUND_TRIP_MS,
      what: 'all texts are delivered',
      cause: () => whyUndelivered(cluster),
    });
  },
});
