// Part C: nothing puts off a retry of the links under a contender, neither on a new link nor on a used one.

import type { Cluster, SentAct, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';

/** The way in which a message of p1 to p2 is lost. */
interface Loss {
  readonly isLinkUsed: boolean;
  readonly isRetryLost: boolean;
  readonly sentence: string;
}

/** The events that follow the loss. */
interface Traffic {
  /** The process that gets one request after another. */
  readonly asked?: NodeId;
  /** The processes whose messages do not reach p1. */
  readonly unheard: readonly NodeId[];
  readonly sentence: string;
  readonly advice: string;
}

const DELAY_MS = 5;
/** By this time, the messages of the first use are confirmed. */
const USED_MS = 200;
/** Part B allows a first pause of 20 round trips, and a second one of twice that. */
const RETRY_WITHIN_MS = 50 * ROUND_TRIP_MS;

const LOSSES: readonly Loss[] = [
  { isLinkUsed: false, isRetryLost: false, sentence: 'the first message of p1 to p2 was lost' },
  {
    isLinkUsed: true,
    isRetryLost: false,
    sentence: 'p1 and p2 had exchanged messages. Then a message of p1 to p2 was lost',
  },
  {
    isLinkUsed: true,
    isRetryLost: true,
    sentence: 'a message of p1 to p2 was lost on a used link, and its first retry too',
  },
];

/** Each adds one kind of event to those before it, so the first that fails names the cause. */
const TRAFFIC: readonly Traffic[] = [
  {
    unheard: [],
    sentence: 'No further request was made',
    advice:
      'A timer has to run for as long as a message waits. LinkedNode of given/links.ts sets it for a message if no other one waits, again each time it fires, and for the rest when an ack confirms only some.',
  },
  {
    asked: 'p1',
    unheard: ['p2', 'p3'],
    sentence: `p1 made a request every ${ROUND_TRIP_MS} ms, and nothing reached it. Without these requests it does retry`,
    advice:
      'Each new message puts the retry off. LinkedNode of given/links.ts sets the timer in transmit only if no other message waits for that receiver, whatever the link has sent or confirmed before.',
  },
  {
    asked: 'p1',
    unheard: ['p3'],
    sentence: `p1 made a request every ${ROUND_TRIP_MS} ms, and p2 sent acks that confirmed nothing new. Without these acks p1 does retry`,
    advice:
      'An ack that confirms nothing new has to leave the timer and the waiting messages alone. Its field below is one more than the last number that it confirms: compare that number with what is confirmed already, as LinkedNode of given/links.ts does.',
  },
  {
    asked: 'p1',
    unheard: [],
    sentence: `p1 made a request every ${ROUND_TRIP_MS} ms, and p3 answered. Without the messages of p3, p1 does retry`,
    advice:
      'The link to p3 must not put off the retry to p2. LinkedNode of given/links.ts has a timer for each receiver, and an ack touches only that of its sender.',
  },
  {
    asked: 'p2',
    unheard: [],
    sentence: `p2 made a request every ${ROUND_TRIP_MS} ms. If p1 makes the requests, it does retry`,
    advice:
      'A data message of p2 does not say that p2 has got the message of p1. LinkedNode of given/links.ts leaves the timer for retries alone when data arrives.',
  },
];

export async function expectRetriesUnderTraffic(subject: Subject<Mutex>): Promise<void> {
  for (const loss of LOSSES) {
    for (const traffic of TRAFFIC) await expectARetry(subject, loss, traffic);
  }
}

async function expectARetry(subject: Subject<Mutex>, loss: Loss, traffic: Traffic): Promise<void> {
  const cluster = subject.cluster({
    nodes: { p1: 'contender', p2: 'contender', p3: 'contender' },
    network: { delayMs: DELAY_MS },
  });
  if (loss.isLinkUsed) {
    cluster.request('p1', { kind: 'use', forMs: 1 });
    await cluster.runFor(USED_MS);
  }
  const cutMs = cluster.nowMs;
  const isToP2 = ({ node, to, message }: SentAct<Mutex>): boolean =>
    node === 'p1' && to === 'p2' && message.kind === 'data';
  const lost = (): SentAct<Mutex> | undefined =>
    cluster.sent(isToP2).find(({ atMs }) => atMs >= cutMs);
  const expectARetryFromNow = async (sentence: string, asked?: NodeId): Promise<void> => {
    const fromMs = cluster.nowMs;
    const hasRetried = (): boolean =>
      retriesIn(cluster).some((act) => isToP2(act) && act.atMs >= fromMs);
    while (!hasRetried() && cluster.nowMs < fromMs + RETRY_WITHIN_MS) {
      if (asked !== undefined) cluster.request(asked, { kind: 'use', forMs: 1 });
      await cluster.runFor(ROUND_TRIP_MS);
    }
    cluster.expect(
      hasRetried(),
      `${sentence}. In the next ${RETRY_WITHIN_MS} ms p1 did not send it again. ${traffic.sentence}`,
      lost(),
      traffic.advice,
    );
  };

  cluster.cutOneWay('p1', 'p2');
  cluster.request('p1', { kind: 'use', forMs: 1 });
  // A process may collect its messages before it sends them.
  do await cluster.runFor(DELAY_MS);
  while (lost() === undefined && cluster.nowMs < cutMs + RETRY_WITHIN_MS);
  if (lost() === undefined) return;
  if (loss.isRetryLost) await expectARetryFromNow('a message of p1 to p2 was lost');
  // The cut lasts until the last attempt has run into it.
  await cluster.runFor(DELAY_MS + 1);
  cluster.heal();
  for (const node of traffic.unheard) cluster.cutOneWay(node, 'p1');
  await expectARetryFromNow(loss.sentence, traffic.asked);
}

/** The data messages whose number their link has used before. */
export function retriesIn(cluster: Cluster<Mutex>): readonly SentAct<Mutex>[] {
  const used = new Set<string>();
  return cluster.sent().filter(({ node, to, message }) => {
    if (message.kind !== 'data') return false;
    const key = `${node} ${to} ${message.number}`;
    const isRetry = used.has(key);
    used.add(key);
    return isRetry;
  });
}
