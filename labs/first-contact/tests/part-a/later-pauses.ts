// Part A: the pauses of a client keep their bounds, also after many requests and many attempts.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { WRITE_A_POWER } from '../causes/computed-pauses.ts';
import { LONGEST_PAUSE_MS, WAIT_LESS } from '../causes/long-timer.ts';
import { ask, exchange, type Exchange, MANY_EVENTS, silence } from '../exchange.ts';
import { sizeOf } from '../memory.ts';

/** This many round trips are longer than the longest pause. */
const MANY = 80;

/** Long enough to raise an average of the times of answers above the longest pause. */
const STALL_MS = 15_000;

/** Fails a client whose pause grows with the time, with the number of a request, with the count of open requests, or with the time of an earlier answer. */
export async function expectLaterPausesShort(subject: Subject<FirstContact>): Promise<void> {
  const late = exchange(subject);
  await late.runFor(2 * LONGEST_PAUSE_MS);
  await expectRetries(late, 1, `c1 got its first request at ${late.nowMs} ms`, WAIT_LESS);

  const used = exchange(subject);
  for (let made = 1; made <= MANY; made++) await ask(used, 'c1', echo(made));
  await expectRetries(
    used,
    1,
    `c1 had answered ${MANY} requests before`,
    'Wait at most one second before a retry. The pause must not grow with the number of the request: that number is no count of attempts.',
  );

  await expectAHighNumberRetried(subject);

  await expectRetries(
    exchange(subject),
    MANY,
    `c1 had ${MANY} requests open`,
    'Wait at most one second before a retry, however many requests are open.',
  );

  const stalled = exchange(subject, { faults: [silence('c1', SERVER, STALL_MS)] });
  await ask(stalled, 'c1', echo(0));
  await expectRetries(
    stalled,
    1,
    `c1 had waited ${Math.round(stalled.nowMs)} ms for its last answer`,
    'Wait at most one second before a retry. If you compute the pause from the time that earlier answers took, give it that upper limit.',
  );
}

/** A client that numbers its requests is past 100 by then. */
const THREE_DIGITS = 110;

async function expectAHighNumberRetried(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { maxEvents: MANY_EVENTS });
  for (let made = 1; made <= THREE_DIGITS; made++) await ask(cluster, 'c1', echo(made));
  cluster.partition(['c1'], [SERVER]);
  const last = cluster.request('c1', echo(0));
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.heal();
  await cluster.runFor(2 * LONGEST_PAUSE_MS);
  cluster.expect(
    last.answered,
    `c1 had answered ${THREE_DIGITS} requests. The first message of the next one was lost, and ${2 * LONGEST_PAUSE_MS} ms later that request has no answer`,
    last,
    'Retry every request within a second, however high its number. If the name of its timer holds the number, read all digits of it.',
  );
}

/** Cuts c1 off, makes `count` requests at once, and expects that c1 is never silent for long. */
async function expectRetries(
  cluster: Exchange,
  count: number,
  circumstance: string,
  advice: string,
): Promise<void> {
  const fromMs = cluster.nowMs;
  cluster.partition(['c1'], [SERVER]);
  for (let made = 1; made <= count; made++) cluster.request('c1', echo(made));
  await cluster.runFor(2 * LONGEST_PAUSE_MS);
  const copies = cluster.sent(({ node, atMs }) => node === 'c1' && atMs >= fromMs);
  const last = copies.find(
    ({ atMs }, at) => (copies[at + 1]?.atMs ?? cluster.nowMs) - atMs > LONGEST_PAUSE_MS,
  );
  const hasTimer = cluster.pending().some(({ kind, node }) => kind === 'timer' && node === 'c1');
  const fired = cluster.acts.find(
    ({ kind, node, event }) =>
      kind === 'timer' && node === 'c1' && event > (last?.event ?? Infinity),
  );
  cluster.expect(
    last === undefined,
    `${circumstance}. It was cut off, and sent nothing for more than ${LONGEST_PAUSE_MS} ms after #${last?.event}`,
    last,
    hasTimer || fired === undefined || last !== copies.at(-1)
      ? advice
      : `A timer of c1 fired at #${fired.event}. c1 sent nothing, and has no timer now. Check how onTimer finds the request by the name of the timer: a number may have several digits. If you limit the attempts, remove that limit.`,
  );
}

/** Fails a client whose pause is sometimes shorter than a round trip: it is drawn from 0 upwards, or learnt from fast answers. */
export async function expectNoPauseTooShort(subject: Subject<FirstContact>): Promise<void> {
  await expectPatience(
    exchange(subject),
    30_000,
    `Each pause has to be longer than ROUND_TRIP_MS. If you draw it by chance, add the random part to a pause that is long enough. ${WRITE_A_POWER}`,
  );
  const fast = exchange(subject, { network: { delayMs: 1 } });
  for (let made = 1; made <= MANY; made++) await ask(fast, 'c1', echo(made));
  // A client may confirm its answers on a timer, and send its open requests along.
  await fast.runFor(LONGEST_PAUSE_MS);
  await expectPatience(
    fast,
    LONGEST_PAUSE_MS,
    'Each pause has to be longer than ROUND_TRIP_MS, however fast the earlier answers came. If you compute the pause from their times, give it that lower limit.',
  );
}

/**
 * Cuts c1 off for `forMs`, and expects a round trip between two attempts. The first pause does not count: one timer for all
 * requests may fire soon after a new one. The long text tells a retry from a confirmation.
 */
async function expectPatience(cluster: Exchange, forMs: number, advice: string): Promise<void> {
  const textLength = 200;
  const fromMs = cluster.nowMs;
  cluster.partition(['c1'], [SERVER]);
  cluster.request('c1', { kind: 'echo', text: 'hello'.padEnd(textLength, '.') });
  await cluster.runFor(forMs);
  const retries = cluster
    .sent(
      ({ node, atMs, message }) => node === 'c1' && atMs >= fromMs && sizeOf(message) >= textLength,
    )
    .slice(1);
  for (const [at, retry] of retries.entries()) {
    const before = retries[at - 1];
    if (before === undefined || before.event === retry.event) continue;
    const pauseMs = retry.atMs - before.atMs;
    if (Math.round(pauseMs) >= ROUND_TRIP_MS) continue;
    cluster.expect(
      false,
      `c1 sent its request at #${before.event}, and again only ${Math.round(pauseMs)} ms later: a reply may take ${ROUND_TRIP_MS} ms`,
      retry,
      advice,
    );
  }
}

function echo(number: number): FirstContact['request'] {
  return { kind: 'echo', text: `text ${number}` };
}
