// Scenes of part E3: the election of a transfer follows the rules of every election (dissertation §3.10).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { msUntil } from '../held-requests.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

/** Longer than a transfer and a command take. */
const LATE_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

const votesSurvive = labTest<Raft>({
  id: 'E3.13',
  title: 'the target of a transfer and its voter remember their votes after a restart',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'The target votes for itself, like every candidate. That vote, and a vote for a request with transfer: true, are on the disk before a message leaves.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [target = '', voter = ''] = except(cluster, leader);
    const rest = except(cluster, target, voter);
    cluster.request(leader, { kind: 'transfer-leadership', to: target });
    const what = `${target} gets TimeoutNow from ${leader}, and asks for votes`;
    await nextSent(cluster, target, 'RequestVote', what);
    // The rest never hear of this election, so one of them stands in the same term.
    for (const from of [target, voter]) for (const to of rest) cluster.cutOneWay(from, to);
    lose(cluster, { message: 'AppendEntries' });
    await nextSent(cluster, voter, 'RequestVoteReply', `${voter} replies to ${target}`);
    for (const server of [target, voter]) {
      cluster.crash(server, { disk: 'synced' });
      cluster.restart(server);
    }
    await runUntilSeen(cluster, (act) => act.kind === 'output' && act.output === 'elected', {
      withinMs: LEADER_WITHIN_MS,
      what: `${rest.join(', ')} hear no leader, and elect one`,
    });
    await cluster.runFor(HEARTBEAT_MS);
  },
});

const backToTheOldLeader = labTest<Raft>({
  id: 'E3.14',
  title: 'in a transfer back to an earlier leader, its old votes and heartbeats do not count',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'The election that TimeoutNow begins counts anew: the target has only its own vote, even if it has led before.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const first = await agreeOn(cluster, put('x', 1));
    const [second = ''] = except(cluster, first);
    const heartbeat = { message: 'AppendEntries', from: first, to: second, nth: 1 } as const;
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'rule', atMs, ...heartbeat, verdict: 'delay', byMs: LATE_MS });
    await cluster.runFor(3 * HEARTBEAT_MS);
    cluster.request(first, { kind: 'transfer-leadership', to: second });
    await leaderOf(cluster, { among: [second], what: `${first} hands over to ${second}` });
    await cluster.runFor(msUntil(cluster, atMs + LATE_MS));
    lose(cluster, { message: 'RequestVoteReply' });
    const began = cluster.eventCount;
    const back = cluster.request(second, { kind: 'transfer-leadership', to: first });
    await cluster.runFor(2 * HEARTBEAT_MS);
    const election = cluster
      .outputs('elected')
      .find(({ node, event }) => node === first && event > began);
    cluster.expect(
      election === undefined,
      `${first} says that it is elected again, though every vote for it was lost`,
      election,
    );
    cluster.expect(
      back.response?.kind !== 'transferred',
      `${second} answered 'transferred', though ${first} got no vote and does not lead`,
      back,
      'Answer transferred when the target sends AppendEntries or InstallSnapshot in a later term than the one that you led. A late heartbeat of its earlier term does not count.',
    );
  },
});

export const transferVotes: readonly LabTest[] = [votesSurvive, backToTheOldLeader];
