// Scenes of part B in which a server refuses something: entries, a vote or a command.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { replicate, runUntilSeen } from '../entries.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { expectLogReaches } from '../log-end.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { connect, hearOneWay } from '../reigns.ts';
import { aRefusalCommitsNothing } from './refused-commit.ts';

const aRefusalKeepsEarlierEntries = labTest<Raft>({
  id: 'B30',
  title: 'a follower that refuses entries keeps those before the conflict, and commits nothing',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'conflictIndex only tells the leader where to try next. Earlier entries of conflictTerm may be committed, although you have not heard of it. Delete only from an entry that conflicts. Use leaderCommit only after the message has passed the check of prevLogIndex and prevLogTerm.',
  run: async (subject) => {
    await aRefusalCommitsNothing(subject);
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const first = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, first);
    const command = put('x', 2);
    await replicate(cluster, first, command, except(cluster, first));
    // The follower does not learn that the command is committed, and gets more entries of the same term.
    connect(cluster, first, [follower]);
    for (let count = 0; count < 3; count++) propose(cluster, first, put('lost', count));
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.heal();
    cutOff(cluster, first, follower);
    const second = await agreeOn(cluster, put('x', 3), { by: except(cluster, first, follower) });
    // The third leader begins among the lost entries.
    cluster.heal();
    cluster.partition([first], [second], except(cluster, first, second));
    const began = cluster.eventCount;
    const isAboutTheLog = ({ message }: { message: Raft['message'] }): boolean =>
      message.kind === 'AppendEntriesReply' && (message.success || 'prevLogIndex' in message);
    await runUntilSeen(
      cluster,
      (act) => act.kind === 'sent' && act.node === follower && isAboutTheLog(act),
      { withinMs: 2 * LEADER_WITHIN_MS, what: `${follower} replies to a new leader` },
    );
    const reply = sentIn(actsOf(cluster, follower, began), 'AppendEntriesReply').at(-1);
    const applied = firstApplication(cluster, command);
    if (reply?.message.success !== false || applied === undefined) return;
    const { index } = applied.data;
    const because = `${follower} had ${told(command)} at index ${index}, which is committed (#${applied.event}). It refused prevLogIndex ${reply.message.prevLogIndex} (#${reply.event})`;
    await expectLogReaches(cluster, follower, index, because);
  },
});

const aRefusedCandidateBringsItsTerm = labTest<Raft>({
  id: 'B31',
  title: 'a voter that refuses an old log still takes the later term of the candidate',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.1' },
  guide:
    'Take a later term first, and compare the logs afterwards. Otherwise the server with the newest log stands in terms that the others have left, and may never win.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    // The next entry has a later term than all that this server has.
    scatter(cluster);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    cluster.heal();
    cutOff(cluster, behind);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, behind) });
    const [voter = ''] = except(cluster, leader, behind);
    // Without PreVote, the server that is behind counts its term up.
    await cluster.runFor(6 * ELECTION_TIMEOUT_MAX_MS);
    // A server that leads or has just heard its leader may keep its term.
    scatter(cluster);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    if (latestLeader(cluster) === voter) return;
    const began = cluster.eventCount;
    connect(cluster, voter, [behind]);
    cluster.cutOneWay(voter, behind);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    const own = actsOf(cluster, voter, began);
    const request = gotIn(own, 'RequestVote').find(({ message }) => !message.preVote);
    const reply = sentIn(own, 'RequestVoteReply').find(({ message }) => !message.preVote);
    if (request === undefined || reply === undefined) return;
    cluster.expect(
      reply.message.term >= request.message.term,
      `${voter} hears no leader. It got RequestVote of term ${request.message.term} from ${behind}, whose log is older, and replied in term ${reply.message.term}`,
      reply,
    );
  },
});

const aDeposedLeaderDoesNotNameItself = labTest<Raft>({
  id: 'B32',
  title: 'a deposed leader does not name itself as the leader',
  reading: { work: 'ongaro-ousterhout-2014', section: '§8' },
  guide:
    "Forget the leader when you step down, and whenever your term changes. Until you hear the next one, answer { kind: 'not-leader', leader: null }.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, old);
    cutOff(cluster, old);
    const waiting = propose(cluster, old, put('lost', 1));
    await cluster.runUntil(() => waiting.answered || latestLeader(cluster) !== old, {
      withinMs: LEADER_WITHIN_MS,
      what: `${rest.join(' or ')} is elected`,
    });
    // The first heartbeats of the new leader are lost. Then a reply tells the later term, and not its leader.
    if (!waiting.answered) await cluster.runFor(HEARTBEAT_MS / 2);
    hearOneWay(cluster, old, rest, rest);
    await cluster.runUntil(() => waiting.answered, {
      withinMs: LEADER_WITHIN_MS,
      what: `${old} steps down, and answers its waiting command`,
    });
    const asked = await ask(cluster, old, { kind: 'propose', command: put('x', 2) });
    cluster.expect(
      asked.response?.kind !== 'not-leader' || asked.response.leader !== old,
      `${old} answered that it does not lead, and that the leader is ${old}`,
      asked,
    );
    await askACandidate(raftCluster(subject, { invariants }));
  },
});

async function askACandidate(cluster: RaftCluster): Promise<void> {
  const candidate = 's1';
  scatter(cluster);
  const request = await nextSent(cluster, candidate, 'RequestVote', `${candidate} asks for votes`);
  const asked = propose(cluster, candidate, put('x', 1));
  await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    asked.response?.kind === 'not-leader',
    `${candidate} asked for votes (#${request.event}), and got none. Then it was asked for a command, and ${asked.response === undefined ? 'has not answered' : `answered '${asked.response.kind}'`}`,
    asked,
    "Every server that does not lead answers a command at once. A candidate answers { kind: 'not-leader', leader: null }.",
  );
}

export const refusals: readonly LabTest[] = [
  aRefusalKeepsEarlierEntries,
  aRefusedCandidateBringsItsTerm,
  aDeposedLeaderDoesNotNameItself,
];
