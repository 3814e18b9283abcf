// Part B: a lost text is sent again while other texts keep coming, on whichever link.

import type { Act, Cluster, StallCause, Subject } from '@netsplit/harness';
import type { Fault, NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { noTimerAfterARest } from '../causes/retries.ts';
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

/** The way in which a text of p1 to p2 is lost. */
interface Loss {
  /** The time at which p1 is given the text. If it is not 0, p1 and p2 have exchanged texts before. */
  readonly atMs: number;
  readonly forMs: number;
  /** Whether the messages of p2 to p1 arrive twice. */
  readonly hasCopies?: boolean;
  readonly sentence: string;
}

/** Shorter than any timer, so a timer that each text sets anew never fires. */
const EVERY_MS = ROUND_TRIP_MS / 2;
const TRAFFIC_MS = 3000;
const PAUSE_MS = 1000;
/** By this time, the texts that p1 and p2 exchange at the start are confirmed. */
const USED_MS = 200;
/** Longer than a usual first pause, so the first retry is lost too. */
const CUT_MS = 5 * ROUND_TRIP_MS;
const LOST_TEXT = 'text 1';

export const ON_A_NEW_LINK: Loss = {
  atMs: 0,
  forMs: 1,
  sentence: 'the first text of p1 to p2 was lost',
};
export const ON_A_USED_LINK: readonly Loss[] = [
  {
    atMs: USED_MS,
    forMs: 1,
    sentence: 'p1 and p2 had exchanged texts. Then a text of p1 to p2 was lost',
  },
  {
    atMs: USED_MS,
    forMs: CUT_MS,
    hasCopies: true,
    sentence: `the messages of p2 to p1 arrived twice. A text of p1 to p2 was lost, with its retries of the first ${CUT_MS} ms`,
  },
];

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
      'A text of p2 does not say that p2 has got the text of p1: each direction loses messages by itself. Leave the timer alone when a text arrives, or a copy of one.',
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
const RETRY_SOON = 'Let the timer for the first retry last a few times ROUND_TRIP_MS, no longer.';
const REPLIES_PUT_IT_OFF =
  'Each reply of p2 puts the retry off, though none confirms the lost text. Set the timer anew only when an acknowledgement confirms the oldest text that waits.';
const TEXTS_CONFIRM_NOTHING =
  'A text that arrives confirms none of your own, whatever its number is. Keep the numbers, the waiting texts and the timer for what you send apart from what you receive.';
const TEXT_FORGOTTEN =
  'If p1 dropped the lost text at this reply, the reply confirmed too much, or p1 read too much into it: p2 may confirm only texts that it has. If p1 kept the text, its timer has to run for as long as the text waits.';

/** Loses a text from p1 to p2 in each of these ways, under each kind of traffic. The retry must not wait for the end of the traffic. */
export async function expectProgressUnderTraffic(
  subject: Subject<FifoLinks>,
  losses: readonly Loss[],
): Promise<void> {
  for (const loss of losses) {
    for (const traffic of [SAME_LINK, ...OTHER_LINKS]) {
      const cluster = await withALostText(subject, loss);
      if (await isDeliveredDuring(cluster, traffic)) continue;
      const { sentence, at, advice } = await whyNoRetry(subject, cluster, loss, traffic);
      cluster.expect(
        false,
        `${loss.sentence}, and p2 did not deliver it in ${TRAFFIC_MS} ms, in which ${traffic.from} was ` +
          `given a text for ${traffic.to} every ${traffic.everyMs ?? EVERY_MS} ms. ${sentence}`,
        at,
        advice,
      );
    }
  }
}

async function withALostText(
  subject: Subject<FifoLinks>,
  { atMs, forMs, hasCopies }: Loss,
): Promise<Cluster<FifoLinks>> {
  const copies: Fault = { kind: 'link', atMs, from: 'p2', to: 'p1', duplicateProbability: 1 };
  const cluster = subject.cluster({
    nodes: { p1: 'endpoint', p2: 'endpoint', p3: 'endpoint' },
    invariants: [fifoOrder],
    network: { delayMs: 8 },
    faults: [
      { kind: 'link', atMs, from: 'p1', to: 'p2', lossProbability: 1, forMs },
      ...(hasCopies === true ? [copies] : []),
    ],
  });
  if (atMs > 0) {
    cluster.request('p1', { kind: 'transmit', to: 'p2', text: 'hello' });
    cluster.request('p2', { kind: 'transmit', to: 'p1', text: 'welcome' });
    await cluster.runFor(atMs);
  }
  cluster.request('p1', { kind: 'transmit', to: 'p2', text: LOST_TEXT });
  return cluster;
}

async function isDeliveredDuring(cluster: Cluster<FifoLinks>, traffic?: Traffic): Promise<boolean> {
  const endMs = cluster.nowMs + TRAFFIC_MS;
  for (let count = 2; cluster.nowMs < endMs; count++) {
    await cluster.runFor(traffic?.everyMs ?? EVERY_MS);
    if (isDelivered(cluster)) return true;
    if (traffic === undefined) continue;
    cluster.request(traffic.from, { kind: 'transmit', to: traffic.to, text: `text ${count}` });
  }
  return false;
}

function isDelivered(cluster: Cluster<FifoLinks>): boolean {
  return deliveredTexts(cluster, 'p1', 'p2').includes(LOST_TEXT);
}

/** Tells the causes apart by further runs: without traffic, with a pause, and without replies. */
async function whyNoRetry(
  subject: Subject<FifoLinks>,
  cluster: Cluster<FifoLinks>,
  loss: Loss,
  traffic: Traffic,
): Promise<StallCause<FifoLinks>> {
  const isOfP1 = ({ node, atMs }: Act<FifoLinks>): boolean => node === 'p1' && atMs >= loss.atMs;
  const isTimer = (act: Act<FifoLinks>): boolean => act.kind === 'timer' && isOfP1(act);
  const [lost, next] = cluster.acts.filter((act) => act.kind === 'requested' && isOfP1(act));
  const [heard] = cluster.delivered(isOfP1);
  const quiet = await withALostText(subject, loss);
  if (!(await isDeliveredDuring(quiet))) {
    const sentence = 'Without other texts it takes as long';
    if (loss.atMs === 0) return { sentence, at: lost, advice: RETRY_SOON };
    const cause = noTimerAfterARest(quiet) ?? whyUndelivered(quiet);
    return { sentence, at: lost, advice: cause?.advice ?? RETRY_SOON };
  }
  const hasRetried = cluster.acts.some((act, at) => isTimer(act) && sendsIn(cluster, at));
  await cluster.runFor(PAUSE_MS);
  if (!isDelivered(cluster)) {
    const sentence = 'Nor did p2 deliver it when the texts had stopped';
    if (traffic === SAME_LINK && !hasRetried && heard !== undefined) {
      const reply = `${sentence}. p1 got the first reply of p2 at #${heard.event}`;
      return { sentence: reply, at: heard, advice: TEXT_FORGOTTEN };
    }
    const hasFired = cluster.acts.some(isTimer);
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
  const unanswered = await withALostText(subject, loss);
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
