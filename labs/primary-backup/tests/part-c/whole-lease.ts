// Part C: the master waits for the end of a lease, also if it looks just before that.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, MASTER, PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { cutOff, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** A new chain, a write and a read fit into one millisecond. */
const MESSAGE_MS = 0.125;

/** The tail pings this long after the timers of the other nodes. So its lease ends just after one of them fires. */
const SHIFT_MS = 2;

/** Cuts the tail off with c1. When the master has replaced the tail, c2 writes 'new', and c1 asks the old tail. */
async function readAtReplacedTail(cluster: Service, tail: NodeId) {
  cutOff(cluster, tail, 'c1');
  await reachChain(cluster, ['s1'], `${MASTER} hears nothing from ${tail}`);
  const ping = cluster.delivered(({ from, node }) => from === tail && node === MASTER).at(-1);
  const silentMs = Math.round(cluster.nowMs - (ping?.atMs ?? 0));
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(PING_EVERY_MS);
  return {
    read,
    story: `${MASTER} replaced ${tail} ${silentMs} ms after its last ping arrived (#${ping?.event}), and x holds 'new'. But ${tail} still counts on its lease`,
    isEarly: silentMs < DEAD_AFTER_MS,
  };
}

/** The tail s3 hears late of a new chain. Its lease is from a ping that it sent before that. */
async function pingWithAnOldChain(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[MASTER, 's3']] });
  cluster.crash('s2');
  await reachChain(cluster, ['s1', 's3'], 's2 has crashed');
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.heal();
  cluster.cutOneWay('s3', MASTER);
  await cluster.runFor(ROUND_TRIP_MS);
  const { read, story, isEarly } = await readAtReplacedTail(cluster, 's3');
  cluster.expect(
    read.response?.result !== 'old',
    `${story}, and c1 reads 'old' there`,
    read,
    isEarly
      ? 'The master waits for DEAD_AFTER_MS after each ping whose answer gives a lease, also if that ping names an old chain.'
      : 'A lease ends DEAD_AFTER_MS after the tail sent the ping, however late the answer comes.',
  );
}

/** The tail s2 pauses after its last ping, so its timer fires late. */
async function pauseTheTail(subject: Subject<PrimaryBackup>, forMs: number): Promise<void> {
  const network = { delayMs: MESSAGE_MS };
  const cluster = await chainOf(subject, { servers: 2, clients: 2, network, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  await cluster.runFor(PING_EVERY_MS - (cluster.nowMs % PING_EVERY_MS) + SHIFT_MS);
  cutOff(cluster, 's2', 'c1');
  cluster.inject({ kind: 'pause', node: 's2', atMs: cluster.nowMs, forMs });
  await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s2`);
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(forMs);
  cluster.expect(
    read.response?.result !== 'old',
    `s2 paused for ${forMs} ms. ${MASTER} has replaced it, and x holds 'new'. But s2 still counts on its lease, and c1 reads 'old' there`,
    read,
    'A timer fires late after a pause, so its ticks do not measure a lease. At each read, compare this.now() with the end of the lease: DEAD_AFTER_MS after the ping was sent.',
  );
}

/** The last ping of the tail s2 comes just before a timer of the master. So the master replaces s2 as early as it may. */
async function pingJustBeforeATick(subject: Subject<PrimaryBackup>): Promise<Service> {
  const network = { delayMs: MESSAGE_MS };
  const cluster = await chainOf(subject, { servers: 2, clients: 2, network, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  const atMs = (Math.ceil(cluster.nowMs / PING_EVERY_MS) + 1) * PING_EVERY_MS - SHIFT_MS;
  cluster.inject({ kind: 'pause', node: 's2', atMs, forMs: PING_EVERY_MS });
  await cluster.runFor(atMs + PING_EVERY_MS + SHIFT_MS / 2 - cluster.nowMs);
  return cluster;
}

/** Fails only if the master has waited long enough, and the tail reads on although no message came late. */
export async function outlastTheMaster(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pingJustBeforeATick(subject);
  const { read, story, isEarly } = await readAtReplacedTail(cluster, 's2');
  cluster.expect(isEarly || read.response?.result !== 'old', story, read);
}

async function replaceAtOnce(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pingJustBeforeATick(subject);
  const { read, story, isEarly } = await readAtReplacedTail(cluster, 's2');
  cluster.expect(
    read.response?.result !== 'old',
    `${story}, and c1 reads 'old' there`,
    read,
    isEarly
      ? undefined
      : 'The master has waited long enough, so the lease is too long. It ends DEAD_AFTER_MS after the tail sent the ping. Add nothing for the way of a message or for the timer of the master: both may take almost no time.',
  );
}

export const wholeLease = example({
  id: 'C34',
  title: 'a lease is over when the master replaces the tail, also if the tail has paused',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'The tail counts on DEAD_AFTER_MS from its ping, so the master must wait at least that long after the ping arrived. Compare times: five ticks of a timer may be over after little more than four intervals.',
  run: async (subject) => {
    const network = { delayMs: MESSAGE_MS };
    const cluster = await chainOf(subject, { servers: 2, clients: 2, network, invariants });
    await done(cluster, 'c1', put('x', 'old'));
    const tickMs = (Math.ceil(cluster.nowMs / PING_EVERY_MS) + 1) * PING_EVERY_MS;
    cluster.inject({ kind: 'pause', node: 's2', atMs: tickMs - SHIFT_MS, forMs: 2 * SHIFT_MS });
    await cluster.runFor(4 * PING_EVERY_MS);
    const { read, story, isEarly } = await readAtReplacedTail(cluster, 's2');
    cluster.expect(
      !read.answered,
      `${story}, and c1 reads '${read.response?.result ?? ''}' there`,
      read,
      isEarly
        ? undefined
        : 'The master has waited long enough, so the lease is too long. It ends DEAD_AFTER_MS after the tail sent the ping that the master answered. At each read, compare this.now() with that time.',
    );
    await pingWithAnOldChain(subject);
    // After the short pause, a tick comes just before the lease ends. The long one outlasts the lease.
    for (const forMs of [2 * (PING_EVERY_MS - SHIFT_MS), 2 * DEAD_AFTER_MS])
      await pauseTheTail(subject, forMs);
    await replaceAtOnce(subject);
  },
});
