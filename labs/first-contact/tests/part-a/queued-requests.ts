// Part A: a client may hold requests back, and has to send each of them in the end.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { exchange, MANY_EVENTS } from '../exchange.ts';

/** More requests than a common window has room for. */
const BURST = 70;
/** Shorter than the round trip of this run, so the client always has a request open. */
const EVERY_MS = 3;
/** A client with one request at a time needs a quarter of this for the burst. */
const BUSY_MS = 3000;

/** Fails a client whose queue does not move while newer requests keep it busy. */
export async function expectNoRequestStarves(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { maxEvents: MANY_EVENTS });
  const echo = () =>
    cluster.request('c1', { kind: 'echo', text: `text ${cluster.operations.length + 1}` });
  // These two get their answers earlier than the burst, and make room for later requests. So no window empties at once.
  for (let made = 0; made < 2; made++) {
    echo();
    await cluster.runFor(EVERY_MS);
  }
  const burst = Array.from({ length: BURST }, echo);
  const madeSoFar = cluster.operations.length;
  const waiting = () => burst.find(({ answered }) => !answered);
  while (waiting() !== undefined && cluster.nowMs < BUSY_MS) {
    await cluster.runFor(EVERY_MS);
    echo();
  }
  const starved = waiting();
  cluster.expect(
    cluster.operations.some(({ answered }) => answered),
    `c1 got a request every ${EVERY_MS} ms, and no message was lost. After ${BUSY_MS} ms, it has answered none`,
    cluster.operations[1],
    'If the client collects requests until a timer fires, a new request must not set that timer anew: setTimer replaces a timer of the same name.',
  );
  // A slow client that keeps the order answers none of these.
  const later = cluster.operations.slice(madeSoFar).filter(({ answered }) => answered);
  cluster.expect(
    starved === undefined || later.length < BURST,
    `c1 got ${BURST} requests at once, and no message was lost. After ${BUSY_MS} ms, ${starved?.id} has no answer, and ${later.length} later requests have one`,
    starved,
    'If the client holds requests back in a queue, let each answer send the oldest of them, and put a new request behind them. A busy client is never idle.',
  );
}
