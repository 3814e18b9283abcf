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

const withoutAMove = isolation(
  'strict-serializable',
  `No shard moved in this run. ${HOLDERS.length} transactions held different keys of a shard, and each got a rival. A transaction waits for the holder of its key, however many others have come to the shard in between.`,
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

/** The new group takes the configuration. Then the shard may arrive with its locks while that group cannot append. */
async function withALostAppend(subject: Subject<Transactions>): Promise<void> {
  for (const [old, other, move] of [
    ['s1', 's2', 'g3 g2 g3'],
    ['s2', 's1', 'g1 g3 g3'],
  ] as const) {
    const cluster = store(subject, { nodes: groups(1), network: { delayMs: 5 } });
    cluster.cutOneWay(old, other);
    const asked = cluster.request('c1', transact('append x, append y'));
    await cluster.runFor(200);
    cluster.inject({ kind: 'cut', atMs: 200, links: [[old, 's3']], forMs: 200 });
    cluster.inject({ kind: 'cut', atMs: 400, links: [['s3', 'l1']], forMs: 400 });
    cluster.request(MASTER, assign(move));
    await cluster.runFor(600);
    cluster.heal();
    await answeredIn(
      cluster,
      asked,
      `r1 was undecided when its shard of ${old} began to move to s3. The appends of s3 were lost for 400 ms of that move`,
      `${guide} An append may be lost. Acknowledge a shard only when it has come out of the log, also one with locks or open transactions. Until then, repeat the messages of the move.`,
    );
  }
}

export const movedLocks = labTest<Transactions>({
  id: 'G47',
  title: 'a move keeps all locks of a shard, and all open transactions end',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide,
  run: async (subject) => {
    // The runs without a move come first, so a mistake that needs no move is not blamed on one.
    for (const [moved, from, to, move] of [
      ['x', 's1', 's2', undefined],
      ['y', 's2', 's1', undefined],
      ['x', 's1', 's2', 'g3 g2 g3'],
      ['y', 's2', 's1', 'g1 g3 g3'],
    ] as const) {
      const ownRule = move === undefined ? withoutAMove : allLocks;
      const cluster = store(subject, {
        nodes: groups(1),
        invariants: invariants.map((one) => (one === rule ? ownRule : one)),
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
      if (move !== undefined) cluster.request(MASTER, assign(move));
      await cluster.runFor(200);
      for (const n of HOLDERS)
        cluster.request('c2', transact(`read ${moved}${n}, append ${moved}${n}`));
      await answered(cluster, ...cluster.operations.filter(({ wantsAnswer }) => wantsAnswer));
      await audit(cluster);
    }
    await withoutItsClient(subject);
    await withALostAppend(subject);
  },
});
