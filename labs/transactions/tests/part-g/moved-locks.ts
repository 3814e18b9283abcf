// Part G. A shard moves with the locks of several transactions, or with those of a transaction whose client has crashed.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';
import { invariants, rule, store } from './groups.ts';

const LATE_MS = 1200;
const HOLDERS = [1, 2, 3];

const guide = 'First make G7 and G22 pass.';
const allLocks = isolation(
  'strict-serializable',
  `${guide} ${HOLDERS.length} transactions were open on different keys of a shard when it moved. A move waits for all transactions on its shard, or takes the locks of all of them along.`,
);

/** No repeated request can begin the transaction again at the new group. */
async function withoutItsClient(subject: Subject<Transactions>): Promise<void> {
  for (const [from, to] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const) {
    for (const move of ['g3 g2 g3', 'g1 g3 g3']) {
      const cluster = store(subject, { nodes: groups(1) });
      cluster.cutOneWay(from, to);
      cluster.request('c1', transact('append x, append y'));
      await cluster.runFor(200);
      cluster.crash('c1');
      cluster.request(MASTER, assign(move));
      await cluster.runFor(200);
      cluster.heal();
      await answeredIn(
        cluster,
        cluster.request('c2', transact('read x, read y, append x, append y')),
        'r1 was undecided when its client crashed and one of its shards moved. It may still hold a lock',
        `${guide} The groups end a transaction without its client. A move waits for the transactions that its shard coordinates, or takes them along, also those without a decision.`,
      );
    }
  }
}

export const movedLocks = labTest<Transactions>({
  id: 'G47',
  title: 'a move keeps all locks of a shard, and all open transactions end',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide,
  run: async (subject) => {
    for (const [moved, from, to, move] of [
      ['x', 's1', 's2', 'g3 g2 g3'],
      ['y', 's2', 's1', 'g1 g3 g3'],
    ] as const) {
      const cluster = store(subject, {
        nodes: groups(1),
        invariants: invariants.map((one) => (one === rule ? allLocks : one)),
        faults: [
          { kind: 'link', atMs: 0, from, to, delayMs: LATE_MS, forMs: LATE_MS },
          // The new group cannot finish these transactions either, and no repeated request locks their keys again.
          {
            kind: 'cut',
            atMs: 0,
            links: [
              ['c1', 's3'],
              ['s3', to],
            ],
            forMs: LATE_MS + 300,
          },
        ],
      });
      for (const n of HOLDERS) cluster.request('c1', transact(`append x${n}, append y${n}`));
      await cluster.runFor(200);
      cluster.request(MASTER, assign(move));
      await cluster.runFor(200);
      for (const n of HOLDERS)
        cluster.request('c2', transact(`read ${moved}${n}, append ${moved}${n}`));
      await answered(cluster, ...cluster.operations.filter(({ wantsAnswer }) => wantsAnswer));
      await audit(cluster);
    }
    await withoutItsClient(subject);
  },
});
