// Part B: the retries of earlier commands must not slow a client down for good.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { invariants } from '../rules.ts';
import { ANSWER_WITHIN_MS, ask, done, join, put, store } from '../store.ts';

/** A pause that grows by one tick with each retry is longer than three seconds by then. */
const COMMANDS = 64;

/** Loses the first try of each command. */
export async function expectQuickRetries(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { groups: 1, clients: 1, invariants });
  await ask(cluster, join('g1'));
  await done(cluster, put('a', '0'));
  let firstMs: number | undefined;
  for (let count = 1; count <= COMMANDS; count++) {
    for (const server of cluster.nodesOf('server')) cluster.cutOneWay('c1', server);
    const asked = cluster.request('c1', put('a', String(count)));
    await cluster.runFor(ROUND_TRIP_MS / 2);
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c1 answers a ← ${count}, whose first try was lost`,
      cause: () =>
        firstMs === undefined
          ? undefined
          : {
              sentence: `The first try of each command since a ← 1 was lost, and c1 answered that one after ${firstMs} ms`,
              at: asked,
              advice:
                'Look for a pause or a count of retries that grows from command to command. Set it back when a command is answered, or give the pause a limit of a second or less.',
            },
    });
    firstMs ??= Math.round(cluster.nowMs - asked.invokedAtMs);
  }
}
