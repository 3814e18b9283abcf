// A master gets further requests all the time, while the entry of an earlier one is lost.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { ANSWER_WITHIN_MS, ask, join, query, store } from '../store.ts';

/** Shorter than the way to the log and back, so that a later request is always open. */
const EVERY_MS = 8;

export async function expectRetryWhileBusy(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1'));
  cluster.cutOneWay('m1', LOG);
  const early = cluster.request('m1', join('g2'));
  await cluster.runFor(EVERY_MS);
  cluster.heal();
  const endMs = cluster.nowMs + ANSWER_WITHIN_MS;
  while (!early.answered && cluster.nowMs < endMs) {
    cluster.request('m1', query());
    await cluster.runFor(EVERY_MS);
  }
  cluster.expect(
    early.answered,
    `m1 could not reach the log when it was asked for join g2. Then the network healed, and m1 got a query every ${EVERY_MS} ms. After ${ANSWER_WITHIN_MS} ms, it has not answered the join`,
    early,
    'New requests must not put off a retry. Append the oldest open request again, however many came after it. If you count ticks until a retry, a new request must not set that count back.',
  );
}
