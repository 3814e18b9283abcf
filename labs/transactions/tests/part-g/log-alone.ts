// Part G. A server restarts without its disk. No other node can repeat a step that the server kept out of its log.

import { labTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { afterEachSend, isolate, type Run, spread } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { invariants, MOVE_MS, rule, store, SWAP } from './groups.ts';

const SETTLE_MS = 1000;
const LOSS_MS = 200;

function scene(subject: Subject<Transactions>, advice: string): Run {
  return store(subject, {
    nodes: groups(1),
    network: { delayMs: 5 },
    invariants: invariants.map((one) =>
      one === rule ? isolation('strict-serializable', advice) : one,
    ),
  });
}

/** The server has time to read its whole log before the network heals. */
async function restartAndHeal(cluster: Run, node: string): Promise<void> {
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node, forMs: 30, disk: 'wiped' });
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
}

async function afterACommit(subject: Subject<Transactions>, server: string): Promise<void> {
  const advice =
    'If G4 and G7 pass, look for state that changes outside onEntry. The decision and its reads must follow from the log: append a vote too, or the decision with all lists. A group that has ended a transaction cannot vote again.';
  const cluster = scene(subject, advice);
  for (const from of cluster.nodesOf('server')) cluster.cutOneWay(from, 'c1');
  const first = cluster.request('c1', transact(SWAP));
  await cluster.runFor(SETTLE_MS);
  await restartAndHeal(cluster, server);
  const situation = `No answer to ${first.id} could reach c1 until ${server} had restarted without its disk`;
  await answeredIn(cluster, first, situation, advice);
  await answeredIn(cluster, cluster.request('c2', transact(SWAP)), situation, advice);
}

/** The shard of x goes from s1 to s2. c2 misses that configuration, so it may still ask s1. */
async function afterAMove(subject: Subject<Transactions>, server: 's1' | 's2'): Promise<void> {
  const advice =
    'If G4 and G6 pass, look for state that changes outside onEntry. Append each configuration and each shard that arrives. A restarted server must find them in its log, at their places between the transactions.';
  const cluster = scene(subject, advice);
  await commits(cluster, 'c1', 'append x');
  cluster.cutOneWay(MASTER, 'c2');
  cluster.request(MASTER, assign('g2'));
  await cluster.runFor(MOVE_MS);
  await commits(cluster, 'c1', 'append x');
  await cluster.runFor(SETTLE_MS);
  isolate(cluster, MASTER);
  const reader = cluster.request('c2', transact('read x'), { atMs: cluster.nowMs + SETTLE_MS / 2 });
  await restartAndHeal(cluster, server);
  const situation = `The shard of x moved from g1 to g2. Later ${server} restarted without its disk, and read its log before it could hear ${MASTER}`;
  await answeredIn(cluster, reader, situation, advice);
}

/** The appends of a server are lost from each step of a transaction or a move on. Then it restarts, and has only its log. */
async function afterLostAppends(subject: Subject<Transactions>, isMove: boolean): Promise<void> {
  const advice =
    'If G4 and G6 pass, look for state that changes outside onEntry. An append may be lost, so onMessageFrom only appends. Take a lock, count a vote, apply a decision or take a shard when its entry comes out of the log, and tell others only then.';
  const begin = async () => {
    const cluster = scene(subject, advice);
    await commits(cluster, 'c1', 'append x');
    await cluster.runFor(100);
    if (isMove) cluster.request(MASTER, assign('g2'));
    else cluster.request('c1', transact(SWAP));
    return cluster;
  };
  const calm = await begin();
  const beganAtMs = calm.nowMs;
  await calm.runFor(SETTLE_MS);
  const steps = afterEachSend(calm, ['l1'], Infinity).filter((atMs) => atMs > beganAtMs);
  for (const server of ['s1', 's2']) {
    for (const atMs of spread(steps, 8)) {
      const cluster = await begin();
      await cluster.runFor(atMs - beganAtMs);
      cluster.cutOneWay(server, 'l1');
      await cluster.runFor(LOSS_MS);
      cluster.inject({
        kind: 'crash',
        atMs: cluster.nowMs,
        node: server,
        forMs: 30,
        disk: 'wiped',
      });
      await cluster.runFor(20);
      cluster.heal();
      await answeredIn(
        cluster,
        cluster.request('c2', transact(SWAP)),
        `The appends of ${server} were lost for ${LOSS_MS} ms of ${isMove ? 'the move of x to g2' : 'r2'}. Then ${server} restarted without its disk`,
        advice,
      );
    }
  }
}

export const logAlone = labTest<Transactions>({
  id: 'G44',
  title: 'a restarted server finds decisions, configurations and shards in its log',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide: 'First make G4, G6 and G7 pass.',
  run: async (subject) => {
    // Either group may coordinate.
    for (const server of ['s1', 's2']) await afterACommit(subject, server);
    for (const server of ['s1', 's2'] as const) await afterAMove(subject, server);
    for (const isMove of [false, true]) await afterLostAppends(subject, isMove);
  },
});
