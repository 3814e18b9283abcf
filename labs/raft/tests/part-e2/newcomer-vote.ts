// Scenes of part E2 in which two candidates of one term ask a voter, and the voter or a candidate is a newcomer.

import {
  explainedTest,
  type Finding,
  labTest,
  type Subject,
  type Violation,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { sentIn } from '../causes/steps.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { loseTheLeader, restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { cutOff, except, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { addAndCutOff, changeMembers } from '../reconfiguration.ts';

const HELD_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

/** The steps that a voter takes between two requests for its vote. */
const MEANWHILE = ['nothing', 'restart', 'snapshot and restart'] as const;
type Meanwhile = (typeof MEANWHILE)[number];

function holdRequests(cluster: RaftCluster, from: NodeId): void {
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs: HELD_MS, links: [[from, 'n1']] });
}

/** The voter is a newcomer that has no configuration yet. */
async function askANewcomer(subject: Subject<Raft>, restarts: boolean): Promise<void> {
  const cluster = raftCluster(subject, { servers: 2, newcomers: 1, invariants });
  await addAndCutOff(cluster, await agreeOn(cluster, put('x', 1)), 'n1');
  await cluster.runFor(2 * HEARTBEAT_MS);
  for (const server of serversOf(cluster)) cluster.crash(server);
  await cluster.runFor(10);
  cluster.heal();
  cluster.partition(['s1'], ['s2']);
  lose(cluster, { message: 'AppendEntries' });
  for (const server of serversOf(cluster)) {
    cluster.restart(server);
    holdRequests(cluster, server);
  }
  // Both get their pre-vote at once, and begin the same term. The request of s2 is late.
  await cluster.runFor(HELD_MS + 2);
  holdRequests(cluster, 's2');
  await cluster.runFor(HEARTBEAT_MS);
  for (const server of serversOf(cluster)) cluster.crash(server);
  if (restarts) {
    cluster.crash('n1');
    cluster.restart('n1');
  }
  // The rules object to a second vote.
  await cluster.runFor(HELD_MS);
}

/** The voter is cut off while n1 replaces another member. Then it votes for n1, and a second candidate asks it. */
async function voteForANewcomer(subject: Subject<Raft>, meanwhile: Meanwhile): Promise<void> {
  const cluster = raftCluster(subject, { newcomers: 1, invariants });
  const leader = await agreeOn(cluster, put('x', 1));
  const [voter = '', replaced = ''] = except(cluster, leader);
  cutOff(cluster, voter);
  await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
  await changeMembers(cluster, { kind: 'remove-server', server: replaced });
  cluster.crash(replaced);
  await agreeOn(cluster, put('x', 2), { by: [leader, 'n1'] });
  await loseTheLeader(cluster, leader, 'n1');
  const forget = async (): Promise<void> => {
    // With an entry of n1, the voter would refuse the second candidate for its log.
    lose(cluster, { from: 'n1' });
    if (meanwhile === 'snapshot and restart') await ask(cluster, voter, { kind: 'take-snapshot' });
    if (meanwhile !== 'nothing') restart(cluster, voter);
  };
  // The rules object to a second vote.
  await askTwice(cluster, forget, ['n1', leader, voter]);
}

/** The server that broke a rule has voted for n1 and for another candidate in one term. */
function forgottenNewcomer(cluster: RaftCluster, { event }: Violation): Finding<Raft> | undefined {
  const votes = sentIn(cluster, 'RequestVoteReply').filter(
    ({ message }) => message.voteGranted && !message.preVote,
  );
  const second = votes.find((vote) => vote.event === event && vote.to !== 'n1');
  const first = votes.find(
    ({ node, to, message }) =>
      node === second?.node && to === 'n1' && message.term === second.message.term,
  );
  return (
    first && {
      sentence: `${first.node} was cut off when n1 was added, so n1 is not in its configuration`,
      advice:
        'A vote counts also if its candidate is not in your configuration: your log may lack the entry that added it. Set votedFor, write and sync it, keep it with a snapshot, and read it in onStart, whatever server it names.',
    }
  );
}

export const aNewcomerVotesOnce = explainedTest(
  labTest<Raft>({
    id: 'E2.34',
    title:
      'a server votes once in a term, also as a newcomer or for a newcomer, and across a restart',
    reading: { work: 'ongaro-2014', section: '§4.1' },
    guide:
      'Others may count a newcomer before it knows that it is a member, and a voter may not know its candidate yet. So a server saves, loads and checks its vote without a look at its configuration.',
    run: async (subject) => {
      for (const restarts of [false, true]) await askANewcomer(subject, restarts);
      for (const meanwhile of MEANWHILE) await voteForANewcomer(subject, meanwhile);
    },
  }),
  forgottenNewcomer,
);
