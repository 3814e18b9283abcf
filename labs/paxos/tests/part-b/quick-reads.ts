// Part B: scenes for a leader that answers a get without a slot, once a majority has confirmed that it still leads.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import {
  appliersOf,
  type Asked,
  cutOff,
  doneWith,
  except,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { ALONE_MS, runAtMost } from '../steering.ts';

const ROUNDS = 2;
const LATE_MS = 3 * ALONE_MS;
const WRITE = put('x', 'new');

async function expectNew(
  cluster: LogCluster,
  asked: Asked,
  situation: string,
  cure: string,
): Promise<void> {
  const result = await doneWith(cluster, asked);
  cluster.expect(
    result === 'new',
    `${asked.node} answered '${result}' to get x, although x ← new had been answered before. ${situation}`,
    asked,
    `First make B3 and B16 pass. Let a get take a slot, like every command. If it takes none: ${cure}`,
  );
}

/** Only the crashed leader knew that the write is chosen. The next leader gets a read while its first requests of phase 2 are lost. */
async function unfinishedSlot(subject: Subject<ReplicatedLog>, seed: number): Promise<void> {
  const cluster = logCluster(subject, { clients: 2, seed });
  await getDone(cluster, 'c1', put('x', 'old'));
  const leader = lastHeardBy(cluster, 'c1');
  const write = cluster.request('c1', WRITE);
  await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, WRITE).size > 0);
  cutOff(cluster, leader, 'c1');
  await runAtMost(cluster, ROUND_TRIP_MS, () => write.answered);
  if (!write.answered) return;
  cluster.crash(leader);
  const [one = '', other = ''] = except(cluster, leader);
  // Meanwhile c2 tries each replica, and its messages wait in the network.
  cluster.inject({
    kind: 'hold',
    atMs: cluster.nowMs,
    links: [
      ['c2', one],
      ['c2', other],
    ],
  });
  const links: [string, string][] = [
    [one, other],
    [other, one],
  ];
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links, forMs: ALONE_MS });
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(ALONE_MS);
  const votes = cluster.outputs('accepted').length;
  await runAtMost(cluster, LATE_MS, () => cluster.outputs('accepted').length > votes);
  cluster.partition([one], [other]);
  await cluster.runFor(ROUND_TRIP_MS / 2);
  cluster.heal();
  await expectNew(
    cluster,
    read,
    `${leader} crashed right after that write`,
    'a new leader answers only when it has applied all slots that the promises named.',
  );
}

/**
 * A follower's replies from before a change of the leader reach the old leader around the time of a get.
 *
 * @param afterMs the time from the first of these replies to the get. It is negative if the get comes first
 */
async function lateConfirmation(subject: Subject<ReplicatedLog>, afterMs: number): Promise<void> {
  const cluster = logCluster(subject, { clients: 2 });
  await getDone(cluster, 'c1', put('x', 'old'));
  const leader = lastHeardBy(cluster, 'c1');
  const [slow = ''] = except(cluster, leader);
  const lateAtMs = cluster.nowMs + LATE_MS;
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: slow,
    to: leader,
    delayMs: LATE_MS,
    forMs: 2 * HEARTBEAT_MS,
  });
  await getDone(cluster, 'c1', get('x'));
  await cluster.runFor(2 * HEARTBEAT_MS);
  // A cut would drop the late messages too.
  const lost = { kind: 'link', atMs: cluster.nowMs, lossProbability: 1 } as const;
  for (const inside of [leader, 'c1']) {
    for (const outside of [...except(cluster, leader), 'c2']) {
      cluster.inject({ ...lost, from: inside, to: outside });
      cluster.inject({ ...lost, from: outside, to: inside });
    }
  }
  await getDone(cluster, 'c2', WRITE);
  await cluster.runFor(Math.max(1, lateAtMs + afterMs - cluster.nowMs));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(4 * HEARTBEAT_MS);
  if (!read.answered) return;
  await expectNew(
    cluster,
    read,
    `${leader} was cut off, and got messages that ${slow} had sent before that write`,
    'count only replies to a message that was sent after the get came.',
  );
}

export const quickReads: LabTest = labTest<ReplicatedLog>({
  id: 'B78',
  title: 'a get finds the last write at a new leader, and at an old one that gets late replies',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide: 'First make B3, B16 and B24 pass.',
  run: async (subject, { seed }) => {
    await lateConfirmation(subject, -ROUND_TRIP_MS);
    await lateConfirmation(subject, HEARTBEAT_MS + ROUND_TRIP_MS);
    for (let round = 0; round < ROUNDS; round++) await unfinishedSlot(subject, seed + round);
  },
});
