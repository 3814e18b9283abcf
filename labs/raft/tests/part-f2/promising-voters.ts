// Scenes of part F2 in which a follower's promise to its leader meets a change of members, or a transfer (dissertation §6.4.1).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, latestLeader } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { expectRefusals, holdQuestions, nextHeartbeatReply } from '../late-questions.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { changeMembers } from '../reconfiguration.ts';
import { stopClock } from '../stopped-clocks.ts';

/** Long enough for a server that hears no leader to ask for pre-votes. */
const SILENCE_MS = ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS;
const LATE_MS = 3 * SILENCE_MS;

export const promisingVoters = labTest<Raft>({
  id: 'F2.35',
  title: 'a follower keeps its promise during a change of members, and after a transfer',
  reading: { work: 'ongaro-2014', section: '§6.4.1' },
  guide:
    'Each reply to a leader may renew its lease. So every server refuses votes and pre-votes for ELECTION_TIMEOUT_MIN_MS after it, and after a restart. Only a request with transfer: true is an exception.',
  run: async (subject) => {
    await toALeavingLeader(raftCluster(subject, { invariants }));
    await ofARestartedNewcomer(raftCluster(subject, { newcomers: 1, invariants }));
    await afterALateTransferRequest(raftCluster(subject, { invariants }));
  },
});

async function toALeavingLeader(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [voter = '', rival = ''] = except(cluster, leader);
  const roles = { leader, voter, rivals: [rival] };
  // Without the rival's reply, the removal is not committed.
  holdQuestions(cluster, roles);
  cluster.request(leader, { kind: 'remove-server', server: leader });
  await cluster.runFor(HEARTBEAT_MS + 10);
  stopClock(cluster, leader);
  await cluster.runFor(SILENCE_MS);
  cluster.resume(leader);
  const since = cluster.eventCount;
  // The leader may also step down here, because it has not heard the rival.
  await cluster.runFor(HEARTBEAT_MS + 10);
  const heard = sentIn(actsOf(cluster, voter, since), 'AppendEntriesReply').at(-1);
  if (heard === undefined) return;
  await expectRefusals(cluster, roles, heard, {
    situation: `${leader} is removing itself, and still leads`,
    advice:
      'Refuse votes and pre-votes after you have heard the leader of your term, also if it is not in your configuration. It leads until its removal is committed, and may hold a lease.',
  });
}

async function ofARestartedNewcomer(cluster: RaftCluster): Promise<void> {
  const voter = 'n1';
  await changeMembers(cluster, { kind: 'add-server', server: voter });
  const leader = await agreeOn(cluster, put('x', 1), { by: cluster.nodes });
  const [rival = ''] = cluster.nodesOf('server').filter((server) => server !== leader);
  const roles = { leader, voter, rivals: [rival] };
  holdQuestions(cluster, roles);
  lose(cluster, { from: leader, to: rival });
  await cluster.runFor(SILENCE_MS);
  const heard = await nextHeartbeatReply(cluster, roles);
  restart(cluster, voter);
  await cluster.runFor(1);
  await expectRefusals(cluster, roles, heard, {
    situation: `${voter} was added, and has just restarted`,
    advice:
      'A server that was added renews leases like any other. After every restart, refuse votes and pre-votes for ELECTION_TIMEOUT_MIN_MS, whatever your name and your first members are.',
  });
}

async function afterALateTransferRequest(cluster: RaftCluster): Promise<void> {
  const rival = await agreeOn(cluster, put('x', 1));
  const [leader = '', voter = ''] = except(cluster, rival);
  const roles = { leader, voter, rivals: [rival] };
  const late = { from: leader, to: voter, verdict: 'delay', byMs: LATE_MS } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, message: 'RequestVote', ...late });
  await ask(cluster, rival, { kind: 'transfer-leadership', to: leader });
  const sent = sentIn(cluster, 'RequestVote').find(({ message }) => message.transfer);
  if (sent === undefined || latestLeader(cluster) !== leader) return;
  await agreeOn(cluster, put('x', 2));
  holdQuestions(cluster, roles);
  lose(cluster, { from: leader, to: rival });
  await cluster.runFor(Math.max(1, sent.atMs + LATE_MS + 6 - cluster.nowMs));
  const own = actsOf(cluster, voter);
  const request = gotIn(own, 'RequestVote').find(({ message }) => message.transfer);
  const heard = sentIn(own, 'AppendEntriesReply').at(-1);
  if (request === undefined || heard === undefined) return;
  if (cluster.nowMs - heard.atMs > 2 * HEARTBEAT_MS) return;
  await expectRefusals(cluster, roles, heard, {
    situation: `${leader} leads after a transfer, and its request with transfer: true reached ${voter} late (#${request.event})`,
    advice:
      'transfer: true is an exception for that one request. Keep the time at which you last heard your leader, and go on refusing all other requests.',
  });
}
