// Part G. A shard moves while a transaction waits for the lock of a newer one.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { isolate } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';
import { invariants, MOVE_MS, rule, store } from './groups.ts';

const LATE_MS = 200;

const advice =
  'A move must not change the holder of a lock. If the waiters move too, they stay behind the holder, although they may be older.';

export const olderWaiter = labTest<Transactions>({
  id: 'G51',
  title: 'a move keeps the holder of a lock ahead of an older waiter',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: 'First make G7 and G47 pass.',
  run: async (subject) => {
    // The newer transaction holds y in whichever direction it takes the shards.
    for (const [other, silent, move] of [
      ['z', 's3', 'g1 g1'],
      ['x', 's1', 'g1 g3'],
    ] as const) {
      const situation = `r2 waited for the silent ${silent}, and may have locked y before the older r1 came. Then the shard of y moved`;
      const ownRule = isolation('strict-serializable', `${situation}. ${advice}`);
      const cluster = store(subject, {
        nodes: groups(1),
        network: { delayMs: 5 },
        invariants: invariants.map((one) => (one === rule ? ownRule : one)),
      });
      isolate(cluster, silent);
      cluster.inject({ kind: 'cut', atMs: 0, links: [['c1', 's2']], forMs: LATE_MS });
      const asked = [
        cluster.request('c1', transact('read y, append y')),
        cluster.request('c2', transact(`read y, append y, append ${other}`), { atMs: 1 }),
      ];
      await cluster.runFor(3 * LATE_MS);
      cluster.request(MASTER, assign(move));
      await cluster.runFor(MOVE_MS);
      cluster.heal();
      for (const one of asked)
        await answeredIn(
          cluster,
          one,
          situation,
          `First make G7 and G47 pass. ${advice} A waiter that does not move has to ask again.`,
        );
      await audit(cluster);
    }
  },
});
