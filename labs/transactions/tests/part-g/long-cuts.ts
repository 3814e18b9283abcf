// Part G. Scenes of G25, in which some links are cut for long while the other nodes go on.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { afterEachSend, CUT_MS, isolate, type Run } from '../run.ts';
import { answeredIn, healFor } from '../stalls.ts';
import { audit, commits } from '../workloads.ts';
import { MOVE_MS } from './groups.ts';

const GROUPS = { nodes: groups(1), level: 'strict-serializable' } as const;
const WRITER = 'read x, append x, append y';
const LATER_WRITERS = 20;
/** The groups of the first three shards. The shard of x goes to g2 once, and that of z goes to and fro between the others. */
const MOVES = ['g2 g2 g3', 'g2 g2 g1', 'g2 g2 g3', 'g2 g2 g1', 'g2 g2 g3', 'g2 g2 g1'];

function cutGroups(cluster: Run): void {
  cluster.cutOneWay('s1', 's2');
  cluster.cutOneWay('s2', 's1');
}

export async function cutAtTheDecision(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'Repeat each message until it has its reply, with no limit on the tries. This holds for the decision too. A group that has voted keeps its locks until it learns the decision.';
  const calm = longCluster(subject, GROUPS, advice);
  await commits(calm, 'c1', WRITER);
  // The last steps before the answer are the votes and the decision.
  for (const atMs of afterEachSend(calm, ['l1'], Infinity).slice(-4)) {
    const cluster = longCluster(subject, GROUPS, advice);
    const writer = cluster.request('c1', transact(WRITER));
    await cluster.runFor(atMs);
    cutGroups(cluster);
    await cluster.runFor(CUT_MS);
    await healFor(cluster, writer);
    const situation = `g1 and g2 could not reach each other for ${CUT_MS} ms, from the middle of r1 on`;
    await answeredIn(cluster, writer, situation, advice);
    await answeredIn(cluster, cluster.request('c2', transact('read x, read y')), situation, advice);
  }
}

export async function lostAnswer(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'A client may repeat its request after many other transactions. Keep the answer of every finished transaction, and give it again.';
  const cluster = longCluster(subject, GROUPS, advice);
  for (const server of ['s1', 's2', 's3']) cluster.cutOneWay(server, 'c1');
  const writer = cluster.request('c1', transact(WRITER));
  await cluster.runFor(200);
  isolate(cluster, 'c1');
  await cluster.runFor(CUT_MS);
  for (let count = 0; count < LATER_WRITERS; count++) await commits(cluster, 'c2', WRITER);
  await healFor(cluster, writer);
  const situation = `c1 was cut off for ${CUT_MS} ms, and then during ${LATER_WRITERS} other transactions`;
  await answeredIn(cluster, writer, situation, advice);
  await audit(cluster);
}

export async function cutDuringAMove(subject: Subject<Transactions>): Promise<void> {
  const advice =
    'Repeat the messages of a move with no limit on the tries. The old group keeps the shard until the new one has it, however much time or however many configurations pass. The new group takes no further configuration until then.';
  const cluster = longCluster(subject, GROUPS, advice);
  await commits(cluster, 'c1', WRITER);
  await cluster.runFor(200);
  cutGroups(cluster);
  for (const text of MOVES) {
    cluster.request(MASTER, assign(text));
    await cluster.runFor(CUT_MS / MOVES.length);
  }
  cluster.heal();
  // Groups that waited for the move have all other configurations to take.
  await cluster.runFor(MOVES.length * MOVE_MS);
  await answeredIn(
    cluster,
    cluster.request('c2', transact('read x')),
    `The shard of x goes from g1 to g2, which could not reach each other for ${CUT_MS} ms and ${MOVES.length} configurations`,
    advice,
  );
}
