// Scenes of part D about servers with a compacted log: the index, the term and the vote that they must keep.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { agreeOn, ask, latestLeader, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { loseTheLeader, restart } from '../leaderless.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { healWhenQuiet, stopClock, untilItStands } from '../stopped-clocks.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { snapshotInvariants } from '../snapshot-rules.ts';
import { standAfterAnInstallation, standWithLaterEntries } from './last-terms.ts';

const theLostGiveWay = labTest<Raft>({
  id: 'D9',
  title: 'a snapshot replaces a log that conflicts with it',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13, step 7' },
  guide:
    'Where the follower has another entry at the last index of the snapshot, its whole log is discarded, and what the log says of that ' +
    'index from then on is lastIncludedTerm. Else it refuses what comes next, and is sent the snapshot again, for ever.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: snapshotInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, old);
    cutOff(cluster, old);
    // These are more entries than the others commit meanwhile. So the others' snapshot ends in the middle of them.
    for (let number = 0; number < 10; number++) propose(cluster, old, put('x', `lost ${number}`));
    for (const value of [2, 3]) await agreeOn(cluster, put('x', value), { by: rest });
    await takeSnapshots(cluster, rest);
    // After the restart, the next leader has a later term than the snapshot.
    restart(cluster, ...rest);
    await leaderOf(cluster, { among: rest });
    cluster.heal();
    for (const value of [4, 5]) await agreeOn(cluster, put('x', value));
  },
});

const aSnapshotCountsInVotes = labTest<Raft>({
  id: 'D10',
  title: 'a log that is wholly in a snapshot is as up-to-date as it was before',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.1' },
  guide:
    'After a snapshot the log may have no entries left. Its last index and term are those of the snapshot then: lastIndex(log) and ' +
    'lastTerm(log) say so, for the candidate and for the voter.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: snapshotInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    const rest = except(cluster, old);
    const leader = await agreeOn(cluster, put('x', 2), { by: rest });
    const [voter = ''] = except(cluster, old, leader);
    await takeSnapshots(cluster, rest);
    await expectNotElected(cluster, old, { voter, gone: leader });
    await agreeOn(cluster, put('x', 3), { by: [old, voter] });
    await standAfterAnInstallation(subject);
  },
});

const aSnapshotHasAnOldTerm = labTest<Raft>({
  id: 'D12',
  title: 'a snapshot has the term of its last entry, not the current term',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'The term of a snapshot is termAt(log, lastApplied), and not currentTerm. With the later one, an old log looks newer than it is, and its ' +
    'server is elected without entries that are committed.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: snapshotInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [old = '', voter = ''] = except(cluster, leader);
    cutOff(cluster, old);
    await agreeOn(cluster, put('x', 2), { by: [leader, voter] });
    await bothGiveUp(cluster);
    // The server with the old log receives a RequestVote, and so takes a later term. Its answer is lost.
    stopClock(cluster, old);
    cutOff(cluster, leader);
    await untilItStands(cluster, voter);
    cluster.cutOneWay(old, voter);
    await cluster.runFor(10);
    await takeSnapshots(cluster, [old]);
    cluster.resume(old);
    await expectNotElected(cluster, old, { voter, gone: leader });
    await agreeOn(cluster, put('x', 3), { by: [old, voter] });
    await standWithLaterEntries(subject);
  },
});

/** Cuts all links, and lets time pass until no server follows a leader any more. Then the network heals. */
async function bothGiveUp(cluster: RaftCluster): Promise<void> {
  scatter(cluster);
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  await healWhenQuiet(cluster);
}

/**
 * Lets a server with an old log ask the voter for its vote, again and again. Fails if the server is elected. The
 * voter's clock stands still, so that it does not stand for election itself.
 */
async function expectNotElected(
  cluster: RaftCluster,
  old: NodeId,
  { voter, gone }: { readonly voter: NodeId; readonly gone: NodeId },
): Promise<void> {
  await bothGiveUp(cluster);
  stopClock(cluster, voter);
  cutOff(cluster, gone);
  await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
  cluster.expect(
    latestLeader(cluster) !== old,
    `${old} was elected with the vote of ${voter}, which has applied x ← 2, and ${old} does not have it`,
    cluster.outputs('elected').at(-1),
  );
  cluster.resume(voter);
}

const aSnapshotLeavesTheVote = labTest<Raft>({
  id: 'D11',
  title: 'a server that takes a snapshot remembers for whom it has voted',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'A snapshot takes the place of log entries, and of nothing else. If it begins the journal anew, currentTerm and votedFor have to be ' +
    'in it, or right behind it, before the old records go.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 4; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: snapshotInvariants });
      const leader = await agreeOn(cluster, put('x', round));
      const [voter = ''] = except(cluster, leader);
      const [first = '', second = ''] = except(cluster, voter);
      await loseTheLeader(cluster, first, second);
      const compact = async (): Promise<void> => {
        await takeSnapshots(cluster, [voter]);
        if (round % 2 === 0) restart(cluster, voter);
      };
      await askTwice(cluster, compact, [first, second, voter]);
      await agreeOn(cluster, put('x', 'the end'));
    }
  },
});

async function takeSnapshots(cluster: RaftCluster, servers: readonly NodeId[]): Promise<void> {
  for (const server of servers) await ask(cluster, server, { kind: 'take-snapshot' });
}

export const compactedLogs: readonly LabTest[] = [
  theLostGiveWay,
  aSnapshotCountsInVotes,
  aSnapshotLeavesTheVote,
  aSnapshotHasAnOldTerm,
];
