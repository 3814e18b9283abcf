// Part G. A shard moves while one transaction has a lock in it. Then an old message or a repeated request of a finished one arrives.

import type { ClusterSpec, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered, type Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { invariants, MOVE_MS, rule, store } from './groups.ts';

const LATE_MS = 4 * MOVE_MS;
const advice =
  'A shard that moves with locks still needs its record of finished transactions. Move both. Without the record, a late message or a repeated request looks new: it locks a key for ever, or takes effect twice.';
const once = isolation(
  'strict-serializable',
  `r1 had ended and r2 was open when their shards began to move. ${advice}`,
);
const spec: Partial<ClusterSpec<Transactions>> = {
  nodes: groups(1),
  invariants: invariants.map((one) => (one === rule ? once : one)),
};

/** r2 shares the shards of r1, but no key. The loss ends early, so the move may also wait for r2. */
async function moveWithALock(cluster: Run, from: NodeId, to: NodeId): Promise<void> {
  // While a decision of r1 is still repeated, it would free the lock of a late message.
  await cluster.runFor(500);
  // A cut would drop the late messages too.
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, lossProbability: 1, forMs: 400 });
  const open = cluster.request('c2', transact('append x2, append y2'));
  await cluster.runFor(200);
  cluster.request(MASTER, assign('g3 g3 g3'));
  await cluster.runFor(200 + MOVE_MS);
  await answeredIn(
    cluster,
    open,
    `It was open when both of its shards began to move to g3, because the messages from ${from} to ${to} were lost for 400 ms`,
    'First make G7 and G47 pass. A move waits for the transactions on its shard, or takes their locks and decisions along.',
  );
}

async function lateMessages(
  subject: Subject<Transactions>,
  from: NodeId,
  to: NodeId,
): Promise<void> {
  const late = { kind: 'link', atMs: 0, delayMs: LATE_MS, forMs: 200 } as const;
  const cluster = store(subject, {
    ...spec,
    faults: [
      { ...late, from, to },
      { ...late, from: to, to: from },
    ],
  });
  await answered(cluster, cluster.request('c1', transact('append x, append y')));
  await moveWithALock(cluster, from, to);
  // The late messages are on their way to the first owners.
  cluster.request(MASTER, assign('g1 g2 g3'));
  await cluster.runFor(MOVE_MS);
  // A move that never ends fails here, and is not blamed on the record.
  await answered(cluster, cluster.request('c2', transact('read x3, read y3')));
  await cluster.runFor(Math.max(0, LATE_MS + 300 - cluster.nowMs));
  await answeredIn(
    cluster,
    cluster.request('c2', transact('read x, read y, append x, append y')),
    'It needs the keys of r1, which had ended. Their shards moved to g3 while r2 was open on other keys, and came back. Then late messages of r1 arrived',
    advice,
  );
}

async function repeatedRequest(
  subject: Subject<Transactions>,
  from: NodeId,
  to: NodeId,
): Promise<void> {
  const cluster = store(subject, spec);
  for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
  const finished = cluster.request('c1', transact('append x, append y'));
  await moveWithALock(cluster, from, to);
  cluster.heal();
  await answeredIn(
    cluster,
    finished,
    'No answer could reach c1 until the shards of r1 had moved to g3. r2 was open on other keys when that move began',
    advice,
  );
  await answered(cluster, cluster.request('c2', transact('read x, read y')));
}

/** Either group may coordinate, so the loss that keeps r2 open is tried in both directions. */
export async function lockedShard(subject: Subject<Transactions>): Promise<void> {
  for (const [from, to] of [
    ['s2', 's1'],
    ['s1', 's2'],
  ] as const) {
    await lateMessages(subject, from, to);
    await repeatedRequest(subject, from, to);
  }
}
