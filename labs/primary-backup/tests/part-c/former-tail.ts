// Part C: a server has got a successor, and holds a write that the new tail lacks.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, MASTER, PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, leaveTimeToJoin, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import type { Asked, Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** An answer of the master that takes this long gives no lease any more. */
const TOO_LATE_MS = DEAD_AFTER_MS + PING_EVERY_MS;

/** Makes the chain s1 → s2, in which x holds 'old'. The master does not hear s3 until the network heals. */
async function beforeTheNewTail(subject: Subject<PrimaryBackup>): Promise<Service> {
  const cluster = await chainOf(subject, {
    servers: 2,
    idle: 1,
    clients: 3,
    invariants: chainRules,
  });
  await done(cluster, 'c2', put('x', 'old'));
  for (const reader of ['c1', 'c3']) await done(cluster, reader, get('x'));
  return cluster;
}

/** If the read of c1 has shown the new value, c3 must not get the old one. */
async function expectNoStepBack(
  cluster: Service,
  first: Asked,
  story = '',
  advice?: string,
): Promise<void> {
  const sawTheWrite = first.response?.result === 'new';
  const second = cluster.request('c3', get('x'));
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.expect(
    !sawTheWrite || second.response?.result !== 'old',
    `c1 reads 'new' from x at the former tail s2. That write has not reached the new tail s3, and later c3 reads 'old'${story}`,
    first,
    advice,
  );
  expectLinearizable(cluster);
}

async function readUnderTheOldLease(
  subject: Subject<PrimaryBackup>,
  copyMs: number,
): Promise<void> {
  const cluster = await beforeTheNewTail(subject);
  cluster.heal();
  cluster.partition(['c1'], [MASTER, 's1', 's3']);
  await reachChain(cluster, ['s1', 's2', 's3'], `${MASTER} hears s3 now`);
  await cluster.runFor(copyMs);
  cluster.cutOneWay('s2', 's3');
  cluster.request('c2', put('x', 'new'));
  await cluster.runFor(PING_EVERY_MS / 2);
  const first = cluster.request('c1', get('x'));
  await cluster.runFor(PING_EVERY_MS / 2);
  await expectNoStepBack(cluster, first);
}

/** A read reaches the tail s2 while it has no lease. s2 gets its next lease when it has a successor. */
async function readBetweenTwoLeases(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await beforeTheNewTail(subject);
  const delayTheMaster = (): void => {
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'link', atMs, from: MASTER, to: 's2', delayMs: TOO_LATE_MS });
  };
  const healAllButC1 = (): void => {
    cluster.heal();
    for (const server of cluster.nodesOf('server-in-chain')) cluster.cutOneWay('c1', server);
  };
  delayTheMaster();
  await cluster.runFor(TOO_LATE_MS);
  const first = cluster.request('c1', get('x'));
  await cluster.runFor(ROUND_TRIP_MS);
  healAllButC1();
  delayTheMaster();
  await reachChain(cluster, ['s1', 's2', 's3'], `${MASTER} hears s3 now`);
  await leaveTimeToJoin(cluster);
  cluster.cutOneWay('s2', 's3');
  cluster.request('c2', put('x', 'new'));
  await cluster.runFor(ROUND_TRIP_MS);
  healAllButC1();
  cluster.cutOneWay('s2', 's3');
  await cluster.runFor(2 * PING_EVERY_MS);
  await expectNoStepBack(
    cluster,
    first,
    '. The read of c1 had reached s2 when s2 was the tail, and its lease was over',
    'A read that waits for a lease may outlast the place of its server. Check that the server is the tail when it answers the read, and not only when the read arrives.',
  );
}

export const formerTail = example({
  id: 'C47',
  title: 'a former tail shows no write that the new tail lacks',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Coping with Server Failures' },
  guide:
    'A lease says that a server is still in the chain, and not that it is still the tail. Once a server has a successor, its store may hold writes that the tail lacks. So check the place as well as the lease before each read.',
  run: async (subject) => {
    // The old lease has to last until the read, and some code needs longer for the copy.
    for (const copyMs of [PING_EVERY_MS, 2 * PING_EVERY_MS])
      await readUnderTheOldLease(subject, copyMs);
    await readBetweenTwoLeases(subject);
  },
});
