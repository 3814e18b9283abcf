// Part A: two requests are open at once, and each keeps its own answer and its retries.

import type { Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { whoIgnores } from '../causes/fruitless-retries.ts';
import { timerEndedWithAnother } from '../causes/idle-timers.ts';
import { ANSWER_WITHIN_MS, exchange, silence } from '../exchange.ts';
import { noEchoIsMixedUp } from './own-answers.ts';

const APART_MS = 2;

const LOSSES: readonly (readonly [what: string, fault: Fault])[] = [
  ['the reply to the first was lost', silence(SERVER, 'c1', 6)],
  ['the second was lost', { ...silence('c1', SERVER, 1), atMs: APART_MS }],
  ['all that c1 sent in the first 100 ms was lost', silence('c1', SERVER, 100)],
];

/** Fails a client that mixes up two requests, or their timers. Longer runs fail it too, but their reports hide the wrong step. */
export async function expectTwoRequestsKeptApart(subject: Subject<FirstContact>): Promise<void> {
  for (const [what, fault] of LOSSES) {
    const cluster = exchange(subject, { faults: [fault], invariants: [noEchoIsMixedUp] });
    const first = cluster.request('c1', { kind: 'echo', text: 'first' });
    await cluster.runFor(APART_MS);
    const second = cluster.request('c1', { kind: 'echo', text: 'second' });
    await cluster.runFor(1);
    const pending = cluster.pending();
    await cluster.runUntil(() => first.answered && second.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `two requests are answered, though ${what}`,
      cause: () =>
        timerEndedWithAnother(cluster, second, pending) ??
        whoIgnores(cluster, first.answered ? second : first),
    });
  }
}
