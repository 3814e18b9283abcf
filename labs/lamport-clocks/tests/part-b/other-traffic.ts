// Part B: a lost text is sent again while other texts keep coming, on whichever link.

import type { Cluster, StallCause, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { deliveredTexts, fifoOrder, whyUndelivered } from '../fifo.ts';
import { sendsIn } from '../link-needs.ts';

/** A stream of texts, and advice for a sender whose retry waits for its end. */
interface Traffic {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The time between two texts, if it is not `EVERY_MS`. */
  readonly everyMs?: number;
  readonly advice: string;
}

/** Shorter than any timer, so a timer that each text sets anew never fires. */
const EVERY_MS = ROUND_TRIP_MS / 2;
const TRAFFIC_MS = 3000;
const PAUSE_MS = 1000;

const SAME_LINK: Traffic = {
  from: 'p1',
  to: 'p2',
  advice:
    'Each new text puts the retry off: setTimer with the same name begins the timer again. In onRequest, set the timer only if no earlier text waits for that receiver.',
};
const OTHER_LINKS: readonly Traffic[] = [
  {
    from: 'p2',
    to: 'p1',
    advice:
      'A text of p2 does not say that p2 has got the text of p1: each direction loses messages by itself. Leave the timer alone when a text arrives.',
  },
  {
    from: 'p1',
    to: 'p3',
    advice:
      'Neither a text to p3 nor its acknowledgement may put off the retry to p2. Give each receiver a timer of its own, or never set a shared timer anew while it runs.',
  },
  {
    from: 'p1',
    to: 'p3',
    // Each text is confirmed before the next, so this link is busy and idle in turns.
    everyMs: ROUND_TRIP_MS,
    advice:
      'The link to p3 must not put off the retry to p2: neither when a text is the first to wait there, nor when its last one is confirmed. Give each receiver a timer of its own, or leave a shared timer alone while any text waits.',
  },
  {
    from: 'p3',
    to: 'p1',
    advice:
      'A text of p3 says nothing of the link to p2. Leave the timer alone when a text arrives.',
  },
];
const REPLIES_PUT_IT_OFF =
  'Each reply of p2 puts the retry off, though none confirms the first text. Set the timer anew only when an acknowledgement confirms the oldest text that waits.';
const TEXTS_CONFIRM_NOTHING =
  'A text that arrives confirms none of your own, whatever its number is. Keep the numbers, the waiting texts and the timer for what you send apart from what you receive.';
const TEXT_FORGOTTEN =
  'If p1 dropped the first text at this reply, the reply confirmed too much, or p1 read too much into it: p2 may confirm only texts that it has. If p1 kept the text, its timer has to run for as long as the text waits.';

/** Loses the first text from p1 to p2, once for each kind of traffic. The retry must not wait for the end of the traffic. */
export async function expectProgressUnderTraffic(subject: Subject<FifoLinks>): Promise<void> {
  for (const traffic of [SAME_LINK, ...OTHER_LINKS]) {
    const cluster = withALostText(subject);
    if (await isDeliveredDuring(cluster, traffic)) continue;
    const { sentence, at, advice } = await whyNoRetry(subject, cluster, traffic);
    cluster.expect(
      false,
      `the first text of p1 to p2 was lost, and p2 did not deliver it in ${TRAFFIC_MS} ms, in which ${traffic.from} was ` +
        `given a text for ${traffic.to} every ${traffic.everyMs ?? EVERY_MS} ms. ${sentence}`,
      at,
      advice,
    );
  }
}

function withALostText(subject: Subject<FifoLinks>): Cluster<FifoLinks> {
  const cluster = subject.cluster({
    nodes: { p1: 'endpoint', p2: 'endpoint', p3: 'endpoint' },
    invariants: [fifoOrder],
    network: { delayMs: 8 },
    faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
  });
  cluster.request('p1', { kind: 'transmit', to: 'p2', text: 'text 1' });
  return cluster;
}

async function isDeliveredDuring(cluster: Cluster<FifoLinks>, traffic?: Traffic): Promise<boolean> {
  for (let count = 2; cluster.nowMs < TRAFFIC_MS; count++) {
    await cluster.runFor(traffic?.everyMs ?? EVERY_MS);
    if (isDelivered(cluster)) return true;
    if (traffic === undefined) continue;
    cluster.request(traffic.from, { kind: 'transmit', to: traffic.to, text: `text ${count}` });
  }
  return false;
}

function isDelivered(cluster: Cluster<FifoLinks>): boolean {
  return deliveredTexts(cluster, 'p1', 'p2').length > 0;
}

/** Tells the causes apart by further runs: without traffic, with a pause, and without replies. */
async function whyNoRetry(
  subject: Subject<FifoLinks>,
  cluster: Cluster<FifoLinks>,
  traffic: Traffic,
): Promise<StallCause<FifoLinks>> {
  const [lost, next] = cluster.acts.filter(({ kind }) => kind === 'requested');
  const [heard] = cluster.delivered(({ node }) => node === 'p1');
  if (!(await isDeliveredDuring(withALostText(subject)))) {
    const advice = 'Let the timer for the first retry last a few times ROUND_TRIP_MS, no longer.';
    return { sentence: 'Without other texts it takes as long', at: lost, advice };
  }
  const hasRetried = cluster.acts.some(
    ({ kind, node }, at) => kind === 'timer' && node === 'p1' && sendsIn(cluster, at),
  );
  await cluster.runFor(PAUSE_MS);
  if (!isDelivered(cluster)) {
    const sentence = 'Nor did p2 deliver it when the texts had stopped';
    if (traffic === SAME_LINK && !hasRetried && heard !== undefined) {
      const reply = `${sentence}. p1 got the first reply of p2 at #${heard.event}`;
      return { sentence: reply, at: heard, advice: TEXT_FORGOTTEN };
    }
    const hasFired = cluster.acts.some(({ kind, node }) => kind === 'timer' && node === 'p1');
    if (traffic !== SAME_LINK && !hasFired) {
      const cancelled = `${sentence}. No timer of p1 has fired, and without these texts p1 does send it again`;
      return { sentence: cancelled, at: heard, advice: traffic.advice };
    }
    if (traffic.to === 'p1') {
      const dropped = `${sentence}. Without these texts p2 does deliver it`;
      return { sentence: dropped, at: heard, advice: TEXTS_CONFIRM_NOTHING };
    }
    return whyUndelivered(cluster) ?? { sentence, at: lost };
  }
  const sentence = 'p2 delivered it only when the texts had stopped';
  if (traffic !== SAME_LINK) return { sentence, at: heard, advice: traffic.advice };
  const unanswered = withALostText(subject);
  unanswered.cutOneWay('p2', 'p1');
  return (await isDeliveredDuring(unanswered, traffic))
    ? {
        sentence: `${sentence}. In a run in which no reply of p2 arrives, p1 does send it again`,
        at: heard,
        advice: REPLIES_PUT_IT_OFF,
      }
    : {
        sentence: `${sentence}. It is the same in a run in which no reply of p2 arrives`,
        at: next,
        advice: traffic.advice,
      };
}
