// Part A: two requests are open at once, and each keeps its own answer and its retries.

import type { Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { whoIgnores } from '../causes/fruitless-retries.ts';
import { timerEndedWithAnother } from '../causes/idle-timers.ts';
import { leftTheQueueWithoutATimer } from '../causes/queues.ts';
import { forgotTheFirstOfTwo } from '../causes/silent-server.ts';
import { ANSWER_WITHIN_MS, exchange, silence } from '../exchange.ts';
import { noEchoIsMixedUp } from './own-answers.ts';

const APART_MS = 2;

const LOSSES: readonly (readonly [what: string, ...faults: Fault[]])[] = [
  ['the reply to the first was lost', silence(SERVER, 'c1', 6)],
  ['the second was lost', { ...silence('c1', SERVER, 1), atMs: APART_MS }],
  ['all that c1 sent in the first 100 ms was lost', silence('c1', SERVER, 100)],
  // A client with a queue sends the second only when it has the answer to the first.
  [
    'all that c1 sent for 100 ms after the first was lost',
    { ...silence('c1', SERVER, 100), atMs: APART_MS },
  ],
  // A server that keeps the order performs both at once, and has to remember both answers.
  [
    'the first was lost, and so were all replies for 100 ms',
    silence('c1', SERVER, 1),
    silence(SERVER, 'c1', 100),
  ],
];

/** Fails a client that mixes up two requests, or their timers. Longer runs fail it too, but their reports hide the wrong step. */
export async function expectTwoRequestsKeptApart(subject: Subject<FirstContact>): Promise<void> {
  for (const [what, ...faults] of LOSSES) {
    const cluster = exchange(subject, { faults, invariants: [noEchoIsMixedUp] });
    const first = cluster.request('c1', { kind: 'echo', text: 'first' });
    await cluster.runFor(APART_MS);
    const second = cluster.request('c1', { kind: 'echo', text: 'second' });
    await cluster.runFor(1);
    const pending = cluster.pending();
    await cluster.runUntil(() => first.answered && second.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `two requests are answered, though ${what}`,
      cause: () =>
        leftTheQueueWithoutATimer(cluster, second) ??
        timerEndedWithAnother(cluster, second, pending) ??
        forgotTheFirstOfTwo(cluster) ??
        whoIgnores(cluster, first.answered ? second : first),
    });
  }
}
