// Part A: a client retries as soon after many requests as it does for its first one.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { LONGEST_PAUSE_MS, WAIT_LESS } from '../causes/long-timer.ts';
import { ask, exchange, type Exchange } from '../exchange.ts';

/** This many round trips are longer than the longest pause. */
const MANY = 80;

/** Fails a client whose pause grows with the time, with the number of a request, or with the count of open requests. */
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

  await expectRetries(
    exchange(subject),
    MANY,
    `c1 had ${MANY} requests open`,
    'Wait at most one second before a retry, however many requests are open.',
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
  cluster.expect(
    last === undefined,
    `${circumstance}. It was cut off, and sent nothing for more than ${LONGEST_PAUSE_MS} ms after #${last?.event}`,
    last,
    advice,
  );
}

function echo(number: number): FirstContact['request'] {
  return { kind: 'echo', text: `text ${number}` };
}
