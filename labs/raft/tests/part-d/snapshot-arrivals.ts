// Scenes of part D in which InstallSnapshot arrives alone, twice, after a restart, or in a later term (Figure 13).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { whoHearsOrVotesWaits } from '../election-timers.ts';
import { delaySnapshot, leaveBehind } from '../late-snapshot.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { needlessElection, noSnapshot } from '../causes/snapshot-causes.ts';

/** Crashes a server, and restarts it a little less than an election timeout before `atMs`. It gets no new messages. */
async function restartBefore(cluster: RaftCluster, server: NodeId, atMs: number): Promise<void> {
  lose(cluster, { to: server });
  cluster.crash(server);
  await cluster.runFor(Math.max(1, atMs - 0.8 * ELECTION_TIMEOUT_MIN_MS - cluster.nowMs));
  cluster.restart(server);
}

const twice = labTest<Raft>({
  id: 'D13',
  title:
    'a follower that lacks only the last entry of a snapshot gets it twice, or an older one after it',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Send the snapshot if nextIndex is snapshotIndex or lower. The follower sets commitIndex and lastApplied to its last index, so a copy or an older snapshot brings nothing new.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await leaveBehind(cluster);
    const copies = { message: 'InstallSnapshot', verdict: 'duplicate' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...copies });
    await agreeOn(cluster, append('x', 'c'));
    await deliverOlderSnapshot(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** The older snapshot arrives before any AppendEntries could raise the commit index of the follower. */
async function deliverOlderSnapshot(cluster: RaftCluster): Promise<void> {
  const { leader, behind } = await leaveBehind(cluster);
  const atMs = await delaySnapshot(cluster, leader, behind);
  const rest = except(cluster, behind);
  cluster.crash(behind);
  await agreeOn(cluster, append('x', 'c'), { by: rest });
  await discardEntries(cluster, rest);
  await cluster.runFor(Math.max(1, atMs - 0.8 * ELECTION_TIMEOUT_MIN_MS - cluster.nowMs));
  cluster.restart(behind);
  const began = cluster.eventCount;
  const isSent = (): boolean =>
    cluster.sent((act) => act.event > began && act.message.kind === 'InstallSnapshot').length > 0;
  while (cluster.nowMs < atMs && !isSent()) await cluster.runFor(2);
  lose(cluster, { to: behind, message: 'AppendEntries' });
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
  cluster.heal();
  await agreeOn(cluster, append('x', 'd'));
}

const alone = labTest<Raft>({
  id: 'D14',
  title: 'a follower that gets a snapshot has heard its leader, and replies',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Treat InstallSnapshot like AppendEntries: follow its sender, set the election timer anew, and reply. The matchIndex of the reply is lastIncludedIndex.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      invariants: [...contractInvariants, whoHearsOrVotesWaits],
    });
    const { leader, behind } = await leaveBehind(cluster);
    await restartBefore(cluster, behind, await delaySnapshot(cluster, leader, behind));
    const reply = await nextSent(
      cluster,
      behind,
      'InstallSnapshotReply',
      `${behind} replies to the snapshot of ${leader}`,
      () => needlessElection(cluster, leader),
    );
    const asked = await ask(cluster, behind, { kind: 'propose', command: append('x', 'c') });
    cluster.expect(
      asked.response?.kind === 'not-leader' && asked.response.leader === leader,
      `${behind} has just got a snapshot from its leader ${leader} (#${reply.event}), and does not name it: it answers a command with ${JSON.stringify(asked.response)}`,
      asked,
    );
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
  },
});

const afterARestart = labTest<Raft>({
  id: 'D15',
  title: 'a restarted server does not install a snapshot that is older than its own',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'In onStart, set commitIndex and lastApplied to the last index of your snapshot. Install only a snapshot that ends after commitIndex.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const { leader, behind } = await leaveBehind(cluster);
    const arrivesMs = await delaySnapshot(cluster, leader, behind);
    await agreeOn(cluster, append('x', 'c'));
    await ask(cluster, behind, { kind: 'take-snapshot' });
    const taken = cluster.eventCount;
    await restartBefore(cluster, behind, arrivesMs);
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
    const own =
      cluster.outputs('snapshot-taken').findLast(({ node }) => node === behind)?.data.index ?? 0;
    const older = cluster
      .outputs('snapshot-installed')
      .find(({ event, node, data }) => event > taken && node === behind && data.index < own);
    cluster.expect(
      older === undefined,
      `${behind} took a snapshot up to index ${own} (#${taken}), restarted, and replaced it with one that ends at index ${older?.data.index}`,
      older,
    );
    cluster.heal();
    await agreeOn(cluster, append('x', 'd'));
  },
});

const ofAnEarlierTerm = labTest<Raft>({
  id: 'D16',
  title: 'a snapshot of an earlier term is refused',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'If the term of InstallSnapshot is earlier than yours, reply with your term and do nothing else. Its sender is not your leader.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const { leader: old, behind } = await leaveBehind(cluster);
    await nextSent(cluster, old, 'InstallSnapshot', `${old} sends its snapshot to ${behind}`, () =>
      noSnapshot(cluster, old, behind),
    );
    holdLink(cluster, old, behind);
    lose(cluster, { from: old });
    lose(cluster, { to: old });
    const next = await agreeOn(cluster, append('x', 'c'), { by: except(cluster, old) });
    cluster.heal();
    const reply = await nextSent(
      cluster,
      behind,
      'InstallSnapshotReply',
      `${behind} replies to the late snapshot of ${old}`,
    );
    const asked = await ask(cluster, behind, { kind: 'propose', command: append('x', 'd') });
    cluster.expect(
      asked.response?.kind !== 'not-leader' || asked.response.leader !== old,
      `${behind} followed ${next}, got a snapshot of an earlier term from ${old} (#${reply.event}), and now names ${old} as its leader`,
      asked,
    );
  },
});

export const aCopyIsASignOfLife = labTest<Raft>({
  id: 'D34',
  title: 'a snapshot that brings nothing new sets the election timer, too',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'Set the election timer anew before you look at lastIncludedIndex. A late snapshot, too, shows that the leader is there.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 4; round++) {
      const invariants = [...contractInvariants, whoHearsOrVotesWaits];
      const cluster = raftCluster(subject, { seed: seed + round, invariants });
      const { leader, behind } = await leaveBehind(cluster);
      const arrivesMs = await delaySnapshot(cluster, leader, behind);
      await agreeOn(cluster, append('x', 'c'));
      // The follower has caught up. Around the time of the late snapshot, it hears nothing else.
      await cluster.runFor(Math.max(1, arrivesMs - 0.6 * ELECTION_TIMEOUT_MIN_MS - cluster.nowMs));
      lose(cluster, { to: behind });
      await cluster.runFor(2 * ELECTION_TIMEOUT_MIN_MS);
    }
  },
});

export const snapshotArrivals: readonly LabTest[] = [twice, alone, afterARestart, ofAnEarlierTerm];
