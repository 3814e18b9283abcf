// Scenes of B5: nothing is lost, so no text needs a retry, also while other links are busy.

import type { Cluster, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { fifoOrder } from '../fifo.ts';
import { attemptsFor } from './attempts.ts';

type Link = readonly [from: NodeId, to: NodeId];

interface Traffic {
  readonly links: readonly Link[];
  readonly meanwhile: string;
  /** Advice for a retry that a timer has sent. */
  readonly whenOverdue: string;
}

/** Leaves half of a round trip to a receiver that collects its acknowledgements. */
const DELAY_MS = ROUND_TRIP_MS / 4;
/** Longer than the longest first pause, so a text that is never confirmed is sent again. */
const REST_MS = 30 * ROUND_TRIP_MS;
const NUMBERS = Array.from({ length: 12 }, (_, index) => index + 1);
const TRAFFIC: readonly Traffic[] = [
  {
    links: [
      ['p1', 'p2'],
      ['p3', 'p2'],
    ],
    meanwhile: 'p1 and p3 both sent texts to p2',
    whenOverdue:
      'Each sender needs its own acknowledgement in time. If a timer sends your acknowledgements, remember every sender that waits for one, not only the latest.',
  },
  {
    links: [
      ['p1', 'p2'],
      ['p2', 'p1'],
    ],
    meanwhile: 'p1 and p2 sent texts to each other',
    whenOverdue:
      'An endpoint has to acknowledge texts in time, also while it sends texts of its own. A text replaces an acknowledgement only if it says how far its sender has delivered, and the other end reads that. Keep the numbers and the timers of the two directions apart.',
  },
];
const ONLY_THE_TIMER =
  'A message that arrives does not say that your own texts are lost: they are under way. Leave the retries to the timer.';

export async function expectNoRetryOnBusyLinks(subject: Subject<FifoLinks>): Promise<void> {
  for (const traffic of TRAFFIC) {
    const cluster = subject.cluster({
      nodes: { p1: 'endpoint', p2: 'endpoint', p3: 'endpoint' },
      invariants: [fifoOrder],
      network: { delayMs: DELAY_MS },
    });
    for (const number of NUMBERS) {
      for (const [from, to] of traffic.links) {
        cluster.request(from, { kind: 'transmit', to, text: textOf(from, number) });
      }
      await cluster.runFor(DELAY_MS);
      // A sender that answers each text with retries floods the network, so this check cannot wait for the end.
      expectNoRetry(cluster, traffic);
    }
    await cluster.runFor(REST_MS);
    expectNoRetry(cluster, traffic);
  }
}

/** An acknowledgement may quote the text that it confirms, so the two directions need different texts. */
function textOf(sender: NodeId, number: number): string {
  return `text ${number} of ${sender}.`;
}

function expectNoRetry(cluster: Cluster<FifoLinks>, traffic: Traffic): void {
  for (const [from, to] of traffic.links) {
    const attempts = NUMBERS.map((number) => textOf(from, number)).map((text) => ({
      text,
      sent: attemptsFor(cluster, from, to, text),
    }));
    // An earlier text may travel with a new one: that costs no message.
    const firsts = new Set(attempts.map(({ sent }) => sent[0]));
    for (const { text, sent } of attempts) {
      const retry = sent.find((one) => !firsts.has(one));
      if (retry === undefined) continue;
      const [arrival] = cluster.delivered(({ event }) => event === retry.event);
      const when =
        arrival === undefined ? 'when its timer fired' : `when a message of ${arrival.from} came`;
      cluster.expect(
        false,
        `${traffic.meanwhile}, and no message was lost. ${from} sent '${text}' at #${sent[0]?.event}, and again at #${retry.event}, ${when}`,
        retry,
        arrival === undefined ? traffic.whenOverdue : ONLY_THE_TIMER,
      );
    }
  }
}
