// Part C: the first message with a write reaches a former head, which is in the middle by now.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, ROUND_TRIP_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, leaveTimeToJoin, NEXT_CHAIN_WITHIN_MS, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { join, pairOfC } from '../pair.ts';
import { cutOff } from '../service.ts';

/** Long enough for three chains, and for the client to repeat its write at the new head. */
const LATE_MS = 3 * NEXT_CHAIN_WITHIN_MS;

/** s1 has the write from the new head when the late message arrives. The tail s3 lacks it. */
export async function writeLateToAFormerHead(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, {
    servers: 2,
    idle: 1,
    clients: 2,
    invariants: chainRules,
  });
  await done(cluster, 'c1', put('x', 'old'));
  const atMs = cluster.nowMs;
  cluster.inject({ kind: 'link', atMs, from: 'c1', to: 's1', delayMs: LATE_MS });
  const write = cluster.request('c1', put('x', 'new'));
  await cluster.runFor(1);
  for (const node of ['c1', 's1']) cutOff(cluster, node);
  await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
  cluster.heal();
  for (const node of ['c1', 's3']) cutOff(cluster, node);
  await join(pairOfC, cluster, 's2', 's1');
  cluster.heal();
  cutOff(cluster, 'c1');
  await reachChain(cluster, ['s2', 's1', 's3'], `${MASTER} hears s3 now`);
  await leaveTimeToJoin(cluster);
  cluster.heal();
  cluster.cutOneWay('s1', 's3');
  await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + ROUND_TRIP_MS);
  if (!write.answered) return;
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
  const isLate = (write.answeredAtMs ?? 0) >= atMs + LATE_MS;
  const stale =
    "c1 was told that x holds 'new', and then c2 reads 'old': that write has not reached the tail s3";
  const onlyTheTail = 'A write is done only when the tail has it, also if it comes a second time.';
  cluster.expect(
    read.response?.result !== 'old',
    isLate
      ? `${stale}. c1 got its answer after its first message had reached the former head s1, which is in the middle now`
      : stale,
    write,
    isLate
      ? `${onlyTheTail} A server in the middle has results that the tail lacks. So check the place of the server before you look up the last answer to a client.`
      : onlyTheTail,
  );
}
