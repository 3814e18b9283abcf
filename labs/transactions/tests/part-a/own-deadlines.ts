// Part A. A scene of A11, in which the patience with one transaction ends while newer ones are open.

import { PATIENCE_MS } from '../../given.ts';
import { begin } from '../commit-rules.ts';
import { answered, type Asked, isolate, type Run } from '../run.ts';

/** Whenever the first patience ends, the newest transaction is at most this old. */
const BETWEEN_MS = 0.6 * PATIENCE_MS;
/** A coordinator may count its patience in ticks. */
const SHORTEST_WAIT_MS = 0.8 * PATIENCE_MS;
const LONGEST_WAIT_MS = 3 * PATIENCE_MS;

export async function keepsOwnDeadlines(cluster: Run): Promise<void> {
  // At time 0, a deadline and a delay are the same number.
  await cluster.runFor(LONGEST_WAIT_MS);
  isolate(cluster, 'p3');
  const asked: Asked[] = [];
  for (const transaction of ['t1', 't2', 't3', 't4']) {
    asked.push(begin(cluster, transaction));
    await cluster.runFor(BETWEEN_MS);
  }
  await answered(cluster, ...asked);
  for (const [at, one] of asked.entries()) {
    const waitedMs = Math.round((one.answeredAtMs ?? 0) - one.invokedAtMs);
    cluster.expect(
      waitedMs >= SHORTEST_WAIT_MS,
      `c1 gave up on t${at + 1} only ${waitedMs} ms after its request. p3 is silent, and a new transaction begins every ${BETWEEN_MS} ms`,
      one,
      'Each transaction has its own deadline: PATIENCE_MS after its request. A timeout aborts only the transaction that it belongs to.',
    );
    cluster.expect(
      waitedMs <= LONGEST_WAIT_MS,
      `c1 gave up on t${at + 1} ${waitedMs} ms after its request at ${Math.round(one.invokedAtMs)} ms, and may wait at most twice PATIENCE_MS`,
      one,
      'The patience is the same late in a run, and with other transactions open. setTimer takes a delay, not the time of the deadline.',
    );
  }
}
