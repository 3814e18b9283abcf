// Part B: a proposal of a replaced leader turns up again.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { ALONE_MS, connectOnly, favour, finish, lawsWith, runAtMost } from '../steering.ts';

/** Five replicas with a leader. */
async function withALeader(subject: Subject<ReplicatedLog>, advice: string): Promise<LogCluster> {
  const invariants = lawsWith(advice);
  const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants });
  await getDone(cluster, 'c1', put('x', ''));
  await cluster.runFor(2 * HEARTBEAT_MS);
  return cluster;
}

/** Longer than the two changes of the leader that the late answer has to outlast. */
const LATE_MS = 4500;

const COUNT_ANEW =
  'A command is chosen when a majority has accepted it in one ballot. Begin to count anew in each ballot, and compare the ballot of each answer with the present one.';

const oldAcceptance = labTest<ReplicatedLog>({
  id: 'B26',
  title: 'a replica that leads again does not count an acceptance of its earlier ballot',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide: COUNT_ANEW,
  run: async (subject) => {
    // A time-out at the wrong moment spoils the scene, so the late answer gets two tries.
    for (const [round, byMs] of [1, LATE_MS, LATE_MS].entries()) {
      const cluster = await withALeader(subject, COUNT_ANEW);
      const first = lastHeardBy(cluster, 'c1');
      const [early = '', second = '', ally = '', voter = ''] = except(cluster, first);
      // Two replicas accept a.
      connectOnly(cluster, first, early, 'c1');
      const atMs = cluster.nowMs;
      cluster.inject({ kind: 'rule', atMs, from: early, to: first, verdict: 'delay', byMs });
      cluster.request('c1', append('x', 'a'));
      await cluster.runFor(20);
      cluster.crash(early);
      // The other three get a leader. The first leader hears of it.
      connectOnly(cluster, second, ally, voter);
      await favour(cluster, second, [ally, voter]);
      await cluster.runFor(HEARTBEAT_MS);
      connectOnly(cluster, second, ally, voter, first);
      await cluster.runFor(2 * HEARTBEAT_MS);
      // The second leader alone accepts b. Then the first one leads again, and only one more replica accepts a.
      cluster.heal();
      cluster.partition([second, 'c2'], [first, early, ally, voter], ['c1']);
      cluster.request('c2', append('x', 'b'));
      // It is alone for longer than the second was, so that its ballot is the higher one.
      await favour(cluster, first, [ally, voter], 2 * ALONE_MS + round * 2 * HEARTBEAT_MS);
      for (const replica of [voter, second]) cluster.crash(replica);
      await cluster.runFor(Math.max(0, atMs + byMs - cluster.nowMs) + HEARTBEAT_MS);
      // Three replicas have accepted a, but in two ballots. The next majority finds b.
      connectOnly(cluster, early, second, voter, 'c2');
      for (const replica of [early, second, voter]) cluster.restart(replica);
      await cluster.runFor(ALONE_MS);
      await finish(cluster);
    }
  },
});

/** The leader alone accepts a, and one replica is down. The other three choose b for the same slot. */
async function replaceLeader(
  cluster: LogCluster,
): Promise<{ first: NodeId; behind: NodeId; rest: NodeId[] }> {
  const first = lastHeardBy(cluster, 'c1');
  const [behind = '', ...rest] = except(cluster, first);
  cluster.crash(behind);
  connectOnly(cluster, first, 'c1');
  cluster.request('c1', append('x', 'a'));
  await cluster.runFor(20);
  connectOnly(cluster, ...rest, 'c2');
  await getDone(cluster, 'c2', append('x', 'b'));
  return { first, behind, rest };
}

const DROP_OLD =
  'The slot of an old proposal may hold another command by now. Drop your old proposals when you begin to lead, and propose only what the new promises allow.';

const oldProposal = labTest<ReplicatedLog>({
  id: 'B27',
  title: 'a replica that leads again does not repeat a proposal of its earlier ballot',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide: DROP_OLD,
  run: async (subject) => {
    const cluster = await withALeader(subject, DROP_OLD);
    const { first, behind, rest } = await replaceLeader(cluster);
    // The first leader learns that the slot of a holds b.
    connectOnly(cluster, ...except(cluster));
    await cluster.runFor(3 * HEARTBEAT_MS);
    // One replica has missed b, and cannot ask for it.
    cluster.cutOneWay(behind, first);
    await favour(cluster, first, [behind, ...rest]);
    await finish(cluster);
  },
});

const KEEP_CHOSEN =
  'A replica can learn a chosen command without a promise to its leader. An accept request of an older leader must not replace that command in the log.';

const overAChosenSlot = labTest<ReplicatedLog>({
  id: 'B29',
  title: 'an old leader does not overwrite a command that a replica knows to be chosen',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide: KEEP_CHOSEN,
  run: async (subject) => {
    const cluster = await withALeader(subject, KEEP_CHOSEN);
    const { first, behind, rest } = await replaceLeader(cluster);
    // One replica learns b, and then hears the first leader. Later it leads, and passes its log on.
    connectOnly(cluster, behind, ...rest);
    cluster.restart(behind);
    await cluster.runFor(2 * HEARTBEAT_MS);
    connectOnly(cluster, behind, first);
    await cluster.runFor(2 * HEARTBEAT_MS);
    connectOnly(cluster, ...except(cluster));
    await favour(cluster, behind, [first, ...rest]);
    await finish(cluster);
  },
});

const NEVER_LOWER =
  'A request for a promise may arrive long after you have promised a higher ballot. Refuse it, and keep the higher promise, also on your disk.';

const oldPrepare = labTest<ReplicatedLog>({
  id: 'B30',
  title: 'all messages of an old leader arrive late, and take back no promise',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide: NEVER_LOWER,
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants: lawsWith(NEVER_LOWER) });
    cluster.inject({ kind: 'hold', atMs: 0, links: [['r1', 'r3']] });
    await cluster.runFor(1);
    cluster.crash('r3');
    await favour(cluster, 'r1', ['r2']);
    await getDone(cluster, 'c1', put('x', ''));
    // Only r1 accepts a. Then r2 and r3 choose b, and only r2 knows.
    for (const replica of ['r2', 'r3']) cluster.cutOneWay('c1', replica);
    cluster.cutOneWay('r1', 'r2');
    cluster.request('c1', append('x', 'a'));
    await cluster.runFor(20);
    cluster.crash('r1');
    await favour(cluster, 'r2', ['r3']);
    const chosen = append('x', 'b');
    cluster.request('c2', chosen);
    await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, chosen).size > 0);
    for (const replica of ['r2', 'r3']) cluster.crash(replica);
    await cluster.runFor(20);
    for (const replica of ['r1', 'r3']) cluster.restart(replica);
    await cluster.runFor(1);
    await finish(cluster);
  },
});

export const oldLeaders: readonly LabTest[] = [
  oldAcceptance,
  oldProposal,
  overAChosenSlot,
  oldPrepare,
];
