// Part C: a server in the middle confirms a write again while it has a later one that the tail lacks.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { ANSWER_WITHIN_MS, done, expectValue, put } from '../clients.ts';
import { told } from '../told.ts';

/** A server that backs off has sent its list Sent again by then. */
const LONGEST_RETRY_MS = 600;

const STORY =
  'its write was lost between s2 and s3, while s1 repeated an earlier write whose confirmation was lost. Then s2 crashed';

const ADVICE =
  'Check that s1 still has that write in Sent. When s2 gets a write again, it confirms only what the tail has: it repeats the number that the tail confirmed, and not that of its own last write.';

/** s1 repeats a write that the tail has. s2 holds a later one by then, and crashes with it. */
export async function confirmAgain(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants: chainRules });
  for (const client of ['c1', 'c2']) await done(cluster, client, put('x', 'a'));
  cluster.cutOneWay('s2', 's1');
  cluster.request('c1', put('x', 'b'));
  await cluster.runFor(2 * ROUND_TRIP_MS);
  cluster.cutOneWay('s2', 's3');
  const second = cluster.request('c2', put('y', 'c'));
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.heal();
  cluster.cutOneWay('s2', 's3');
  const healedAt = cluster.eventCount;
  await cluster.runFor(LONGEST_RETRY_MS);
  cluster.crash('s2');
  await reachChain(cluster, ['s1', 's3'], 's2 has crashed');
  await cluster.runUntil(() => second.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c2 answers ${told(second.request)}`,
    cause: () => ({
      sentence: STORY,
      at: cluster
        .delivered(({ from, node, event }) => from === 's2' && node === 's1' && event > healedAt)
        .at(0),
      advice: ADVICE,
    }),
  });
  await expectValue(cluster, 'c1', 'y', 'c', `c2 was told so. At first, ${STORY}`, () => ADVICE);
}
