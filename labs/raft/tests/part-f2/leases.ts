// Scenes of part F2 in which another leader is elected while the old one may still believe in its lease.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { expectLinearizable } from '../history.ts';
import { safetyInvariants } from '../invariants.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const whoRestartsIsPatient = labTest<Raft>({
  id: 'F2.8',
  title: 'a follower that restarts keeps the promise that a lease counts on',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'A follower may have renewed the leader’s lease just before it crashed. So after a restart it refuses votes for ELECTION_TIMEOUT_MIN_MS. If your followers do that, the lease lasts too long: count it from the moment at which the confirmed heartbeat left.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { network: { delayMs: 1 }, invariants: safetyInvariants });
    const old = await agreeOn(cluster, put('x', 'old'));
    const [voter = '', deaf = ''] = except(cluster, old);
    // One server cannot hear the leader, and asks the other one for its vote, again and again.
    cluster.partition([old], [deaf]);
    await runUntilSeen(
      cluster,
      (act) => act.kind === 'sent' && act.node === deaf && act.message.kind === 'RequestVote',
      {
        withinMs: 10 * ELECTION_TIMEOUT_MAX_MS,
        what: `${deaf}, which hears nobody, stands for election`,
      },
    );
    await untilHeard(cluster, old, voter);
    cluster.crash(voter);
    cluster.restart(voter);
    cluster.heal();
    cluster.partition([old], [deaf, voter]);
    // The clock of the deaf server runs ten times as fast, so it asks for votes again and again.
    for (const node of [deaf])
      cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node, driftPpm: 9_000_000 });
    await readAndWrite(cluster, old, [deaf]);
  },
});

const aTransferEndsALease = labTest<Raft>({
  id: 'F2.9',
  title: 'a leader that hands over reads no more by its lease',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'After TimeoutNow the target can be elected at any moment. A leader that has sent it uses no lease for the rest of its term, even if it gives the transfer up.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { network: { delayMs: 1 }, invariants: safetyInvariants });
    const old = await agreeOn(cluster, put('x', 'old'));
    const [target = ''] = except(cluster, old);
    // TimeoutNow arrives when the leader has given the transfer up. Only then does the target stand for election.
    const late = {
      message: 'TimeoutNow',
      verdict: 'delay',
      byMs: 2 * ELECTION_TIMEOUT_MAX_MS,
    } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
    cluster.request(old, { kind: 'transfer-leadership', to: target });
    await runUntilSeen(
      cluster,
      (act) => act.kind === 'delivered' && act.message.kind === 'TimeoutNow',
      { withinMs: 1000, what: `${old} tells ${target} to begin an election` },
    );
    // The old leader does not hear of the election that its order begins.
    for (const server of except(cluster, old)) cluster.cutOneWay(server, old);
    await readAndWrite(cluster, old, [target]);
  },
});

const slowAnswers = labTest<Raft>({
  id: 'F2.10',
  title: 'slow replies do not lengthen a lease',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'The followers wait from when your heartbeat reached them, and you hear of it later, perhaps much later. The only moment that is ' +
    'surely earlier is the one at which you sent it: the lease begins there. A server that has stepped down has no lease, also if it hears the next leader.',
  run: async (subject, { seed }) => {
    for (let round = 0; round < 6; round++) {
      const cluster = raftCluster(subject, {
        seed: seed + round,
        network: { delayMs: 1 },
        invariants: safetyInvariants,
      });
      const old = await agreeOn(cluster, put('x', 'old'));
      const rest = except(cluster, old);
      for (const from of rest) {
        cluster.inject({
          kind: 'link',
          atMs: cluster.nowMs,
          from,
          to: old,
          delayMs: ANSWERS_TAKE_MS,
        });
      }
      await cluster.runFor(2 * ANSWERS_TAKE_MS);
      // The leader's messages are cut off. Replies that are under way still reach it.
      for (const to of rest) cluster.cutOneWay(old, to);
      await readAndWrite(cluster, old, rest);
    }
  },
});

/** Slightly less than the least election timeout, so replies arrive just before followers may vote again. */
const ANSWERS_TAKE_MS = 0.9 * ELECTION_TIMEOUT_MIN_MS;

/** Lets time pass until the leader receives an answer of a follower. With it, the leader has a lease. */
async function untilHeard(cluster: RaftCluster, leader: NodeId, follower: NodeId): Promise<void> {
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'delivered' &&
      act.node === leader &&
      act.from === follower &&
      act.message.kind === 'AppendEntriesReply',
    { withinMs: 4 * HEARTBEAT_MS, what: `${follower} answers a heartbeat of ${leader}` },
  );
}

/** Often enough for several reads between the first write of the next leader and the end of a lease that is too long. */
const READ_EVERY_MS = 3;

/**
 * Reads from the old leader for longer than any lease lasts. As soon as another server leads, writes a new value there.
 * Fails if the old leader returns the old value after that.
 */
async function readAndWrite(
  cluster: RaftCluster,
  old: NodeId,
  others: readonly NodeId[],
): Promise<void> {
  let isWritten = false;
  for (let ms = 0; ms < ELECTION_TIMEOUT_MAX_MS; ms += READ_EVERY_MS) {
    await cluster.runFor(READ_EVERY_MS);
    cluster.request(old, { kind: 'read', key: 'x', by: 'lease' });
    const leader = latestLeader(cluster) ?? '';
    if (isWritten || !others.includes(leader)) continue;
    propose(cluster, leader, put('x', 'new'));
    isWritten = true;
  }
  expectLinearizable(cluster);
  cluster.heal();
  await agreeOn(cluster, put('x', 'the end'));
}

export const leases: readonly LabTest[] = [whoRestartsIsPatient, aTransferEndsALease, slowAnswers];
