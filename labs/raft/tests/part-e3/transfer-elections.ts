// Scenes of part E3 about the election that TimeoutNow begins (dissertation §3.10, §4.2.3).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate, runUntilSeen } from '../entries.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** Asks the leader to hand over, and lets time pass until the target asks for votes. */
async function beginTransfer(cluster: RaftCluster): Promise<{ target: NodeId; term: number }> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [target = ''] = except(cluster, leader);
  cluster.request(leader, { kind: 'transfer-leadership', to: target });
  const what = `${target} gets TimeoutNow from ${leader}, and asks for votes`;
  const { message } = await nextSent(cluster, target, 'RequestVote', what);
  return { target, term: message.term };
}

const noSecondVote = labTest<Raft>({
  id: 'E3.8',
  title: 'the target of a transfer gets no vote from a server that has voted in that term',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'With transfer: true, a server may vote though it hears a leader. It still votes only once in a term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const { target } = await beginTransfer(cluster);
    for (const server of except(cluster, target)) holdLink(cluster, target, server);
    lose(cluster, { to: target });
    lose(cluster, { message: 'AppendEntries' });
    await runUntilSeen(
      cluster,
      (act) =>
        act.kind === 'sent' &&
        act.message.kind === 'RequestVoteReply' &&
        act.message.voteGranted &&
        !act.message.preVote,
      {
        withinMs: LEADER_WITHIN_MS,
        what: `${except(cluster, target).join(' and ')} hear no leader, and one votes for the other`,
      },
    );
    // The held requests arrive before the winner's first entry makes the target's log an old one.
    cluster.heal();
    await agreeOn(cluster, put('x', 2));
    await askInAnEarlierTerm(raftCluster(subject, { servers: 5, invariants: contractInvariants }));
  },
});

/** The request of the target reaches a voter that has learned a later term from refusals, and has not voted in it. */
async function askInAnEarlierTerm(cluster: RaftCluster): Promise<void> {
  const { target } = await beginTransfer(cluster);
  const [voter = ''] = except(cluster, target, latestLeader(cluster) ?? '');
  holdLink(cluster, target, voter);
  for (const message of ['RequestVote', 'AppendEntries'] as const)
    lose(cluster, { to: voter, message });
  await leaderOf(cluster, { among: [target] });
  cluster.crash(target);
  await leaderOf(cluster, { among: except(cluster, target, voter) });
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
  cluster.heal();
  await cluster.runFor(HEARTBEAT_MS);
}

const oneElectionOnly = labTest<Raft>({
  id: 'E3.9',
  title: 'TimeoutNow begins one election, and the next one is an ordinary one',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'Say transfer: true only in the election that TimeoutNow begins. When the election timer fires, ask for pre-votes as usual: another server may lead by then.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const { target, term } = await beginTransfer(cluster);
    const began = cluster.eventCount;
    cutOff(cluster, target);
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    const [again] = cluster.sent(
      ({ message }) =>
        message.kind === 'RequestVote' && message.transfer === true && message.term > term,
    );
    cluster.expect(
      again === undefined,
      `TimeoutNow made ${target} stand in term ${term}. That election failed, and ${again?.node} says transfer: true again in a later term, for which no leader has asked`,
      again,
    );
    const last = cluster
      .sent(({ node, message }) => node === target && message.kind === 'RequestVote')
      .at(-1);
    cluster.expect(
      last !== undefined && last.event > began,
      `TimeoutNow made ${target} stand in term ${term}. That election failed, and ${target} has not asked for votes again in ${2 * ELECTION_TIMEOUT_MAX_MS} ms`,
      last,
      'The election that TimeoutNow begins may fail like any other. Set the election timer for it, too.',
    );
  },
});

const theWholeLog = labTest<Raft>({
  id: 'E3.10',
  title: 'a leader sends TimeoutNow only when the target has its uncommitted entries, too',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'Compare the matchIndex of the target with your last index, not with commitIndex. A server that has more entries than the target refuses its vote.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [target = '', other = ''] = except(cluster, leader);
    lose(cluster, { to: target, message: 'AppendEntries' });
    lose(cluster, { from: other });
    await replicate(cluster, leader, put('x', 2), [other]);
    cluster.request(leader, { kind: 'transfer-leadership', to: target });
    await cluster.runFor(HEARTBEAT_MS);
    const [order] = cluster.sent(({ message }) => message.kind === 'TimeoutNow');
    cluster.expect(
      order === undefined,
      `${leader} sent TimeoutNow to ${target}, which lacks x ← 2. ${leader} and ${other} have that entry, so ${target} cannot win`,
      order,
    );
  },
});

export const transferElections: readonly LabTest[] = [noSecondVote, oneElectionOnly, theWholeLog];
