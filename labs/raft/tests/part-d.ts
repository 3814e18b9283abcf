// Part D: log compaction (§7).

import {
  clusterProperty,
  crashes,
  type FaultArbitrary,
  labTest,
  type LabTest,
  linkFaults,
  oneWayCuts,
  partitions,
  requests,
  rules,
  scene,
  type Workload,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Raft, Request } from '../contract.ts';
import { HEARTBEAT_MS, SNAPSHOT_AFTER_ENTRIES } from '../given.ts';
import { agreeOn, allFollowOne, ask, askEverybody, leaderOf } from './cluster-scenes.ts';
import { append, put } from './commands.ts';
import { compactedLogs } from './part-d/compacted-logs.ts';
import { discardEntries } from './discarded-entries.ts';
import { mostOnDisk } from './disk-use.ts';
import { aSnapshotInTheMiddle } from './part-d/late-snapshot.ts';
import { safetyInvariants } from './invariants.ts';
import {
  aLeaderCrashed,
  aSnapshotCameLate,
  aSnapshotWasInstalled,
  aSnapshotWasLost,
} from './needs.ts';
import { cutOff, except, raftCluster, type RaftCluster, serversOf } from './raft-cluster.ts';
import { keptEntries } from './causes/snapshot-causes.ts';
import { crashesInASnapshot } from './part-d/snapshot-crashes.ts';
import { snapshotInvariants } from './snapshot-rules.ts';

const theLogStaysSmall = labTest<Raft>({
  id: 'D1',
  title: 'disk use does not grow with the number of commands',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'When SNAPSHOT_AFTER_ENTRIES applied entries are in the log, write the state of the store, with the index and the term ' +
    "that it goes up to, and discard the log up to there: discardUpTo(…). Say so with output('snapshot-taken', { index }). If you do, check that the old records leave the disk, too, in every role: restartJournal(…) deletes them.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: safetyInvariants });
    const leader = await leaderOf(cluster);
    let half = 2.5 * SNAPSHOT_AFTER_ENTRIES;
    await proposeMany(cluster, leader, half, 'first');
    let halfMs = cluster.nowMs;
    await proposeMany(cluster, leader, half, 'second');
    // A server that applies entries in batches may reach its largest size late. Then the run goes on for as long again.
    if (serversOf(cluster).some((server) => diskUse(cluster, server, halfMs).hasGrown)) {
      halfMs = cluster.nowMs;
      // All bursts have one length: in a longer one, a leader that limits its messages has more uncommitted entries.
      for (const burst of ['third', 'fourth']) await proposeMany(cluster, leader, half, burst);
      half *= 2;
    }
    for (const server of serversOf(cluster)) {
      const { first, second, hasGrown } = diskUse(cluster, server, halfMs);
      const taken = cluster.outputs('snapshot-taken').filter(({ node }) => node === server);
      const onlyLeader =
        taken.length === 0 && cluster.outputs('snapshot-taken').some(({ node }) => node === leader);
      cluster.expect(
        !hasGrown,
        `in the first ${half} commands ${server} had at most ${first} characters on its disk at once, in the next ${half} ` +
          `${second}: the store holds no more than before, and the log should not either` +
          (onlyLeader ? `. The leader ${leader} has taken snapshots, and ${server} none` : ''),
        cluster.acts.findLast(({ kind, node }) => kind === 'wrote' && node === server),
        onlyLeader
          ? 'Every server takes its own snapshots, a follower too. Count the applied entries wherever you apply one.'
          : undefined,
      );
      // Twice as many snapshots as necessary are allowed.
      const most = (2 * 2 * half) / SNAPSHOT_AFTER_ENTRIES;
      cluster.expect(
        taken.length <= most,
        `${server} took ${taken.length} snapshots for ${2 * half} commands, and one after every ${SNAPSHOT_AFTER_ENTRIES} is enough`,
        taken.at(-1),
        'Count the applied entries since the last snapshot, not since the start of the log.',
      );
    }
  },
});

/** Compares the largest sizes of a server's disk before and after `halfMs`. */
function diskUse(cluster: RaftCluster, server: NodeId, halfMs: number) {
  const first = mostOnDisk(cluster, server, 0, halfMs);
  const second = mostOnDisk(cluster, server, halfMs, cluster.nowMs);
  return { first, second, hasGrown: second >= 1.25 * first };
}

const aRestartBeginsAtTheSnapshot = labTest<Raft>({
  id: 'D2',
  title: 'a restarted server has its snapshot, and applies what comes after it',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'In onStart, read the snapshot and set the store, commitIndex and lastApplied to it. The log begins after it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: snapshotInvariants });
    for (const value of ['a', 'b', 'c']) await agreeOn(cluster, append('x', value));
    const covered = new Map<NodeId, number>();
    for (const server of serversOf(cluster)) {
      const { response } = await ask(cluster, server, { kind: 'take-snapshot' });
      cluster.expect(
        response?.kind === 'snapshot-taken',
        `${server} answered take-snapshot with ${JSON.stringify(response)}`,
        cluster.operations.at(-1),
        "Every server takes its own snapshots, a follower too. Answer take-snapshot with { kind: 'snapshot-taken', index }.",
      );
      const index = response?.kind === 'snapshot-taken' ? response.index : 0;
      const applied = cluster.outputs('applied').findLast(({ node }) => node === server);
      cluster.expect(
        index >= (applied?.data.index ?? 0),
        `${server} answers that its snapshot goes up to index ${index}, and it has applied index ${applied?.data.index}`,
        cluster.operations.at(-1),
        "A snapshot holds the store as it is at lastApplied, so its index is lastApplied. Answer take-snapshot with { kind: 'snapshot-taken', index }.",
      );
      const told = cluster.outputs('snapshot-taken').some((act) => act.node === server);
      cluster.expect(
        told,
        `${server} has taken a snapshot, and does not say so with output('snapshot-taken', { index: ${index} })`,
        cluster.operations.at(-1),
        "Call output('snapshot-taken', { index }) for every snapshot, also for one that a request asks for.",
      );
      covered.set(server, index);
    }
    await agreeOn(cluster, append('x', 'd'));
    const crashedMs = cluster.nowMs;
    for (const server of serversOf(cluster)) cluster.crash(server);
    await cluster.runFor(10);
    for (const server of serversOf(cluster)) cluster.restart(server);
    // The invariants only compare servers with each other. They would not notice if all servers had lost their stores,
    // so the results are checked here.
    await agreeOn(cluster, append('x', 'e'));
    for (const act of cluster.outputs('applied')) {
      if (act.atMs <= crashedMs) continue;
      const { index, command, result } = act.data;
      const first = (covered.get(act.node) ?? 0) + 1;
      cluster.expect(
        index >= first,
        `${act.node} restarted with a snapshot up to index ${first - 1}, and applied index ${index} again`,
        act,
      );
      cluster.expect(
        command.kind !== 'append' || 'abcde'.startsWith(result),
        `after the restart ${act.node} appended to x and found '${result}': what was in the snapshot is gone`,
        act,
      );
    }
  },
});

const oneLongGone = labTest<Raft>({
  id: 'D3',
  title: 'a server that was long cut off is sent the snapshot',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7, InstallSnapshot' },
  guide:
    'When nextIndex of a follower is not above snapshotIndex, the entries are gone: send InstallSnapshot instead. The follower ' +
    "takes over the state, says so with output('snapshot-installed', { index }), and answers with matchIndex.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: snapshotInvariants });
    const [gone = ''] = except(cluster, await agreeOn(cluster, append('x', 'a')));
    cutOff(cluster, gone);
    const rest = except(cluster, gone);
    const leader = await leaderOf(cluster, { among: rest });
    await proposeMany(cluster, leader, 20, 'meanwhile', rest);
    await discardEntries(cluster, rest);
    await agreeOn(cluster, append('x', 'b'));
    const installed = cluster.outputs('snapshot-installed').find(({ node }) => node === gone);
    const kept = installed === undefined ? keptEntries(cluster, leader, gone) : undefined;
    if (kept !== undefined) cluster.expect(false, kept.sentence, kept.at, kept.advice);
    cluster.expect(
      installed !== undefined,
      `${gone} missed entries that the others had to discard, and caught up without output('snapshot-installed', { index })`,
      cluster.outputs('applied').findLast(({ node }) => node === gone),
    );
    // The server that was cut off has its store from the snapshot. The invariants compare its next results with those
    // of the others.
    const last = await agreeOn(cluster, put('y', 'on'));
    await ask(cluster, last, { kind: 'take-snapshot' });
    await agreeOn(cluster, append('x', 'c'));
  },
});

const anOldSnapshotIsNoNews = labTest<Raft>({
  id: 'D4',
  title: 'a snapshot that arrives late turns nothing back',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'A follower that has committed as far as the snapshot goes, or farther, has no use for it: it answers, and changes nothing.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 3, invariants: snapshotInvariants });
    const leader = await agreeOn(cluster, append('x', 'a'));
    const [gone = ''] = except(cluster, leader);
    const rest = except(cluster, gone);
    // This heartbeat arrives after the snapshot, and before the late copy of the snapshot. Its commit index is old.
    const heartbeat = { message: 'AppendEntries', from: leader, to: gone, nth: 1 } as const;
    const late = { verdict: 'delay', byMs: 550 } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...heartbeat, ...late });
    await cluster.runFor(HEARTBEAT_MS + 5);
    cutOff(cluster, gone);
    for (const value of ['b', 'c', 'd']) await agreeOn(cluster, append('x', value), { by: rest });
    for (const server of rest) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.heal();
    // The first InstallSnapshot is delayed, so the leader sends another one. That one and later entries arrive before
    // the first.
    for (const server of rest) {
      cluster.inject({
        kind: 'rule',
        atMs: cluster.nowMs,
        message: 'InstallSnapshot',
        from: server,
        to: gone,
        nth: 1,
        verdict: 'delay',
        byMs: 600,
      });
    }
    // Go on until all delayed messages have arrived.
    for (let count = 0; count < 12; count++) {
      await agreeOn(cluster, append('x', count));
      await cluster.runFor(100);
    }
  },
});

/** Random commands and `take-snapshot` requests. The logs are too short for servers to take snapshots by themselves. */
function commandsAndSnapshots(weights: { commands: number; snapshots: number }): Workload<Raft> {
  return requests<Raft>({
    to: 'server',
    request: fc.oneof(
      {
        weight: weights.commands,
        arbitrary: fc
          .nat(99)
          .map((value): Request => ({ kind: 'propose', command: append('x', `${value};`) })),
      },
      { weight: weights.snapshots, arbitrary: fc.constant<Request>({ kind: 'take-snapshot' }) },
    ),
  });
}

/**
 * Delays every InstallSnapshot for a while. Leaders send the snapshot again meanwhile, so the delayed copies arrive
 * after the follower has installed one. The fault affects all links, because a fault on a single link would seldom meet
 * a snapshot.
 */
const slowSnapshots: FaultArbitrary = {
  kind: 'slow snapshots',
  draw: (withinMs) =>
    fc
      .record({
        atMs: fc.integer({ min: 0, max: withinMs }),
        forMs: fc.integer({ min: 500, max: 2000 }),
        byMs: fc.integer({ min: 100, max: 600 }),
      })
      .map((when) => () => ({
        kind: 'rule',
        message: 'InstallSnapshot',
        verdict: 'delay',
        ...when,
      })),
};

const snapshotsOnABadNetwork = clusterProperty<Raft>({
  id: 'D5',
  title: 'with snapshots on a bad network, all servers still go through the same states',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'Compare the index of the snapshot with what the follower has: behind it, in the middle of its log, or beyond its end. What is ' +
    'right in each of the three?',
  violates: 'no two servers apply different entries at the same index, and no index goes back',
  scene: scene<Raft>({
    nodes: { server: 3 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: commandsAndSnapshots({ commands: 2, snapshots: 1 }),
    // Many operations in a short time, so that a follower receives later entries while a snapshot is under way.
    operations: [4, 40],
    withinMs: 1500,
    faults: [
      partitions({ forMs: [100, 800] }),
      oneWayCuts({ forMs: [100, 800] }),
      rules({ messages: ['InstallSnapshot'], verdicts: ['duplicate'], nth: 0, forMs: [500, 2000] }),
      rules({ messages: ['InstallSnapshot'], verdicts: ['drop'], nth: 2 }),
      slowSnapshots,
      linkFaults({ lossProbability: [0, 0.5], delayMs: [1, 300], forMs: [300, 1500] }),
    ],
    maxFaults: 16,
  }),
  invariants: safetyInvariants,
  prepare: askEverybody,
  liveness: allFollowOne,
  check: allAgreeOnTheWhole,
  needs: [aSnapshotWasInstalled, aSnapshotCameLate, aSnapshotWasLost],
});

const snapshotsAndCrashes = clusterProperty<Raft>({
  id: 'D6',
  title: 'with snapshots and crashes, all servers still go through the same states',
  reading: { work: 'ongaro-2014', section: '§5.1.3' },
  guide:
    'What is on the disk at each moment must be a state that the server can go on from: the old snapshot with its log, or the new one ' +
    'with its own. The old one is deleted when the new one is safe.',
  violates: 'no two servers apply different entries at the same index, and no index goes back',
  scene: scene<Raft>({
    nodes: { server: 3 },
    network: { lossProbability: [0, 0.1] },
    workload: commandsAndSnapshots({ commands: 4, snapshots: 1 }),
    operations: [4, 16],
    withinMs: 1500,
    faults: [
      crashes({ forMs: [10, 800], afterEffects: 4, disk: ['synced', 'torn', 'reordered', 'kept'] }),
      crashes({ forMs: [100, 800] }),
      partitions({ forMs: [100, 800] }),
      slowSnapshots,
    ],
    maxFaults: 10,
  }),
  invariants: safetyInvariants,
  prepare: askEverybody,
  liveness: allFollowOne,
  check: allAgreeOnTheWhole,
  needs: [aSnapshotWasInstalled, aLeaderCrashed],
});

/** Agrees on one more command. Its result is the whole value of x, which the invariants compare between the servers. */
async function allAgreeOnTheWhole(cluster: RaftCluster): Promise<void> {
  await agreeOn(cluster, append('x', 'the end'));
}

/** Proposes one command each millisecond, and lets time pass until these servers have applied the last one. */
async function proposeMany(
  cluster: RaftCluster,
  leader: NodeId,
  count: number,
  what: string,
  by: readonly NodeId[] = serversOf(cluster),
): Promise<void> {
  for (let number = 1; number < count; number++) {
    cluster.request(leader, { kind: 'propose', command: put('x', `${what} ${number}`) });
    await cluster.runFor(1);
  }
  await agreeOn(cluster, put('x', `${what} ${count}`), { by });
}

export const partD: readonly LabTest[] = [
  theLogStaysSmall,
  aRestartBeginsAtTheSnapshot,
  oneLongGone,
  anOldSnapshotIsNoNews,
  snapshotsOnABadNetwork,
  snapshotsAndCrashes,
  crashesInASnapshot,
  aSnapshotInTheMiddle,
  ...compactedLogs,
];
