// Part B: how long a sender pauses before a retry: late in a run, during a cut, and after one.

import { labTest, type Act, type Cluster, type Subject } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { undelivered, whyUndelivered } from '../fifo.ts';
import { ACKNOWLEDGEMENTS, CALM, endpoints, transmit } from '../part-b.ts';
import { attemptsFor } from './attempts.ts';
import { expectAllDelivered } from './link-bookkeeping.ts';

/** So late that a timer which is set for this.now() plus a pause fires long after the test has given up. */
const LATE_MS = 10_000;
const CUT_MS = 3000;
/** Room for a sender that looks at its clock at intervals, or adds a random part to each pause. */
const LEEWAY = 2;
/** A timer with a fixed period may fire soon after the first attempt. So a pause up to this one passes, whatever came before. */
const SHORT_MS = 20 * ROUND_TRIP_MS;
/** A sender may keep a long pause until it has seen texts confirmed without a retry. */
const TEXTS_BETWEEN_CUTS = 20;
/** So many that a pause which grows with each of them is soon longer than SHORT_MS. */
const LATER_TEXTS = 20;
/** These come when a pause may have grown already. */
const TEXTS_IN_THE_CUT = 5;
const BEGIN_SHORT =
  'The pause begins at a few round trips again once a link has worked. If yours is still that of the first cut, set it back when an acknowledgement confirms the oldest text that waits. If your code does that, see whether the pause has grown for p3: keep one for each receiver. A fixed pause is simplest.';
const FIRST_PAUSE =
  'The pause begins at a few round trips: 2 * ROUND_TRIP_MS will do. Every later text of the link waits behind a lost one, so a long pause holds them all up.';
const ALSO_IF_TEXTS_WAIT =
  'Set the pause back, and begin the timer again, whenever an acknowledgement confirms the oldest text that waits. Do so also if other texts still wait: on a busy link, some always do. A fixed pause is simplest.';
const AT_MOST_DOUBLE =
  'A pause may at most double from one attempt for a text to the next. If your pauses grow, keep one for each receiver, and set it back when an acknowledgement confirms the oldest text that waits. A fixed pause is simplest.';
const ONCE_FOR_EACH_TIMER =
  'With one waiting text, your pauses are right. Let a pause grow only once each time the timer fires: not for each text that waits or is sent, and not for each repeated acknowledgement. A fixed pause is simplest.';

export const pausesStayShort = labTest<FifoLinks>({
  id: 'B16',
  title: 'the pause before a retry begins short, also late in a run, and at most doubles',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'First make B2 and B5 pass. Then check each call of setTimer, also the one after an acknowledgement: it takes ' +
    'the length of the pause, so do not add this.now() to it.',
  run: async (subject) => {
    await expectRetriesLateInARun(subject);
    await expectPausesAtMostDouble(subject);
    await expectAShortPauseOnABusyLink(subject);
    await expectPausesWhileManyTextsWait(subject);
  },
});

/** Only the second text is lost, so an acknowledgement sets the timer. In the next run, several attempts for both are lost. */
async function expectRetriesLateInARun(subject: Subject<FifoLinks>): Promise<void> {
  for (const loss of [
    { atMs: LATE_MS + 1, forMs: 2 },
    { atMs: LATE_MS - 1, forMs: 5 * ROUND_TRIP_MS },
  ]) {
    const cluster = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', from: 'p1', to: 'p2', lossProbability: 1, ...loss }],
    });
    await cluster.runFor(LATE_MS);
    transmit(cluster, 'p1', 'p2', 'a');
    await cluster.runFor(2);
    transmit(cluster, 'p1', 'p2', 'b');
    await expectAllDelivered(cluster);
  }
}

/** p1 is cut off twice. In the second cut, pauses may have grown before: on the link to p2, and on that to p3. */
async function expectPausesAtMostDouble(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = endpoints(subject, { network: CALM });
  const first = await expectAFirstCut(cluster);
  for (let count = 1; count <= TEXTS_BETWEEN_CUTS; count++) {
    await cluster.runFor(2 * ROUND_TRIP_MS);
    transmit(cluster, 'p1', 'p2', `text ${count}`);
  }
  await expectAllDelivered(cluster);
  cluster.partition(['p1', 'p2'], ['p3']);
  transmit(cluster, 'p1', 'p3', 'never arrives');
  await cluster.runFor(CUT_MS);
  await expectASecondCut(cluster, first, 'only the link to p3 was cut', BEGIN_SHORT);
}

/** Between two cuts, p1 gets each text before the previous one is confirmed. So a text waits all the time. */
async function expectAShortPauseOnABusyLink(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = endpoints(subject, { network: CALM });
  const first = await expectAFirstCut(cluster);
  for (let count = 1; count <= TEXTS_BETWEEN_CUTS; count++) {
    transmit(cluster, 'p1', 'p2', `text ${count}`);
    await runUntilDelivered(cluster);
  }
  await expectASecondCut(cluster, first, 'p1 always had a text that waited', ALSO_IF_TEXTS_WAIT);
}

/** The first text is lost. Later texts arrive and are answered, and then the link is cut. More texts come during the cut. */
async function expectPausesWhileManyTextsWait(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = endpoints(subject, {
    network: CALM,
    faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
  });
  const text = 'the oldest';
  transmit(cluster, 'p1', 'p2', text);
  await cluster.runFor(2);
  for (let count = 1; count <= LATER_TEXTS; count++) transmit(cluster, 'p1', 'p2', `text ${count}`);
  await cluster.runFor(CALM.delayMs + 1);
  cluster.cutOneWay('p1', 'p2');
  await cluster.runFor(SHORT_MS);
  for (let count = 1; count <= TEXTS_IN_THE_CUT; count++)
    transmit(cluster, 'p1', 'p2', `more ${count}`);
  await cluster.runFor(CUT_MS - SHORT_MS);
  // A sender that makes its first attempt on a timer has got the text through.
  if (cluster.outputs('delivered').length > 0) return;
  // A sender may repeat the text with a new one, or at a reply. That attempt ends no pause.
  const timers = new Set(cluster.acts.flatMap((act) => (act.kind === 'timer' ? [act.event] : [])));
  const attempts = attemptsFor(cluster, 'p1', 'p2', text).filter(
    ({ event, atMs }, at) => at === 0 || (timers.has(event) && atMs > ROUND_TRIP_MS),
  );
  const waiting = `'${text}' of ${1 + LATER_TEXTS + TEXTS_IN_THE_CUT} waiting texts`;
  expectNoLongPause(cluster, attempts, waiting, ONCE_FOR_EACH_TIMER);
}

/** Expects a short first pause, and runs until p2 delivers the text. */
async function expectAFirstCut(cluster: Cluster<FifoLinks>): Promise<Retries> {
  const first = await expectPausesInACut(cluster, 'in the first cut');
  cluster.expect(
    (first.pausesMs[0] ?? 0) <= SHORT_MS,
    `p1 paused for ${firstPause(first)} after its first attempt for 'in the first cut', and a round trip takes at most ${ROUND_TRIP_MS} ms`,
    first.attempt,
    FIRST_PAUSE,
  );
  await runUntilDelivered(cluster);
  return first;
}

/** Expects that the pause begins about as short as in the first cut. */
async function expectASecondCut(
  cluster: Cluster<FifoLinks>,
  first: Retries,
  meanwhile: string,
  advice: string,
): Promise<void> {
  const second = await expectPausesInACut(cluster, 'in the second cut');
  const limitMs = Math.max(SHORT_MS, LEEWAY * Math.max(...first.pausesMs.slice(0, 2)));
  cluster.expect(
    (second.pausesMs[0] ?? 0) <= limitMs,
    `p1 paused for ${firstPause(second)} after its first attempt for 'in the second cut', and for only ` +
      `${firstPause(first)} in the first cut. In between, p2 confirmed ${TEXTS_BETWEEN_CUTS} texts, and ${meanwhile}`,
    second.attempt,
    advice,
  );
}

/** Stops at the last delivery, before its acknowledgement arrives. */
async function runUntilDelivered(cluster: Cluster<FifoLinks>): Promise<void> {
  await cluster.runUntil(() => undelivered(cluster) === 0, {
    withinMs: 20 * CUT_MS,
    what: 'p2 delivers the text, once the cut is over',
    cause: () => whyUndelivered(cluster),
  });
}

function firstPause({ pausesMs }: Retries): string {
  return `${pausesMs.length === 1 ? 'at least ' : ''}${pausesMs[0]} ms`;
}

interface Retries {
  /** The first attempt. */
  readonly attempt: Act<FifoLinks> | undefined;
  /** The last pause lasts until the end of the cut. */
  readonly pausesMs: readonly number[];
}

/** Cuts the link to p2, and gives p1 a text. Earlier texts can still be confirmed, so each message to p2 is an attempt for this one. */
async function expectPausesInACut(cluster: Cluster<FifoLinks>, text: string): Promise<Retries> {
  const beganMs = cluster.nowMs;
  cluster.cutOneWay('p1', 'p2');
  transmit(cluster, 'p1', 'p2', text);
  await cluster.runFor(CUT_MS);
  const attempts = cluster.sent(({ to, atMs }) => to === 'p2' && atMs >= beganMs);
  const pausesMs = expectNoLongPause(cluster, attempts, `'${text}'`, AT_MOST_DOUBLE);
  cluster.heal();
  return { attempt: attempts[0], pausesMs };
}

/** Expects that the pauses between these attempts at most double, and returns them. The last pause lasts until now. */
function expectNoLongPause(
  cluster: Cluster<FifoLinks>,
  attempts: readonly Act<FifoLinks>[],
  what: string,
  advice: string,
): readonly number[] {
  const timesMs = [...new Set(attempts.map(({ atMs }) => atMs)), cluster.nowMs];
  const pausesMs = timesMs.slice(1).map((atMs, at) => Math.round(atMs - (timesMs[at] ?? 0)));
  const firstMs = Math.max(pausesMs[0] ?? 0, 2 * ROUND_TRIP_MS);
  let longestMs = firstMs;
  const long = pausesMs.findIndex((pauseMs, at) => {
    const doubledMs = Math.min(firstMs * 2 ** at, 2 * longestMs);
    longestMs = Math.max(longestMs, pauseMs);
    return pauseMs > Math.max(SHORT_MS, LEEWAY * doubledMs);
  });
  const isLast = long === pausesMs.length - 1;
  cluster.expect(
    long === -1,
    `p1 could not reach p2, and between its attempts for ${what} it paused for ${pausesMs.slice(0, long).join(', ')} ` +
      `and then ${isLast ? 'at least ' : ''}${pausesMs[long]} ms: its pauses more than double`,
    attempts.find(({ atMs }) => atMs === timesMs[long]),
    isLast ? `${advice} If yours is fixed, set the timer again each time it fires.` : advice,
  );
  return pausesMs;
}
