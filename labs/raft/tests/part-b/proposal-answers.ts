// Scenes of part B about the answers to several commands that wait at one leader.

import { explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { missingLogStep } from '../causes/missing-log-steps.ts';
import { asCause } from '../causes/step-explainers.ts';
import { agreeOn, ask, latestLeader, propose } from '../cluster-scenes.ts';
import { append, get, put, told } from '../commands.ts';
import { endFaults, stand, waitForMessage } from '../held-requests.ts';
import { holdLink, lose } from '../next-message.ts';
import { type Asked, cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { commitManyAtOnce } from './large-commit.ts';

/** Checks that a leader has answered a command with the index and the result of its own `applied` output. */
function expectOwnAnswer(
  cluster: RaftCluster,
  leader: NodeId,
  command: Command,
  asked: Asked,
): void {
  const { response } = asked;
  cluster.expect(
    response?.kind === 'applied',
    `${leader} has applied a later command, and ${response === undefined ? `has not answered ${told(command)}` : `answered ${told(command)} with '${response.kind}'`}`,
    asked,
    'Answer every command when you apply its entry, also if one reply commits several entries, and also if the result is the empty text.',
  );
  if (response?.kind !== 'applied') return;
  const { index, result } = response;
  const applied = cluster
    .outputs('applied')
    .find(({ node, data }) => node === leader && data.index === index)?.data;
  cluster.expect(
    applied !== undefined && told(applied.command) === told(command) && applied.result === result,
    `${leader} answered ${told(command)} with index ${index} and the result '${result}', and at that index it applied ${applied === undefined ? 'no command' : `${told(applied.command)} with the result '${applied.result}'`}`,
    asked,
    'The answer has the index and the result of the entry that the request appended. commitIndex may be higher by then.',
  );
}

const committedTogether = labTest<Raft>({
  id: 'B25',
  title: 'commands that are committed together are each applied and answered',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, Rules for Servers' },
  guide:
    "Every command gets an entry of its own and an output('applied', …) on every server: also a get, a command whose result is the empty text, and a command that equals the one before it.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const commands = [get('y'), append('x', 2), append('x', 2), put('x', '')];
    // The first replies are lost, so that a later one commits all commands at once.
    lose(cluster, { to: leader });
    const proposals = commands.map(
      (command) => [command, propose(cluster, leader, command)] as const,
    );
    await cluster.runFor(20);
    cluster.heal();
    await agreeOn(cluster, put('x', 'the end'));
    for (const [command, asked] of proposals) {
      const wanted = commands.filter((other) => told(other) === told(command)).length;
      for (const server of [leader, ...except(cluster, leader)]) {
        const { length } = cluster
          .outputs('applied')
          .filter(({ node, data }) => node === server && told(data.command) === told(command));
        cluster.expect(
          length === wanted,
          `${leader} was asked for ${told(command)} ${wanted === 1 ? 'once' : 'twice'}. ${server} has applied a later command, and has ${length} 'applied' output${length === 1 ? '' : 's'} for this one`,
          asked,
        );
      }
      expectOwnAnswer(cluster, leader, command, asked);
    }
    await commitManyAtOnce(raftCluster(subject, { invariants: contractInvariants }));
  },
});

const afterSteppingDown = labTest<Raft>({
  id: 'B26',
  title: 'a deposed leader answers every waiting command, and followers name the new leader',
  reading: { work: 'ongaro-ousterhout-2014', section: '§8' },
  guide:
    "When a leader steps down, it answers each waiting command with { kind: 'deposed' }, whichever message has brought the later term.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    const waiting = ['a', 'b', 'c'].map((value) => propose(cluster, old, put('lost', value)));
    // Other entries take the indexes of all waiting commands.
    for (const value of [2, 3, 4]) {
      await agreeOn(cluster, put('x', value), { by: except(cluster, old) });
    }
    cluster.heal();
    const leader = await agreeOn(cluster, put('x', 5));
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const unanswered = waiting.filter(({ answered }) => !answered);
    cluster.expect(
      unanswered.length === 0,
      `${old} was deposed while ${waiting.length} commands waited. Other entries have replaced them, and ${old} has not answered ${unanswered.length} of them`,
      unanswered[0],
    );
    await askAfterAnOldHeartbeat(raftCluster(subject, { invariants: contractInvariants }));
    await expectLeaderNamed(cluster, old, leader);
    await askAfterALostVote(raftCluster(subject, { servers: 5, invariants: contractInvariants }));
  },
});

async function expectLeaderNamed(
  cluster: RaftCluster,
  follower: NodeId,
  leader: NodeId,
): Promise<void> {
  if (leader === follower || latestLeader(cluster) !== leader) return;
  const asked = await ask(cluster, follower, { kind: 'propose', command: put('x', 6) });
  cluster.expect(
    asked.response?.kind === 'not-leader' && asked.response.leader === leader,
    `${follower} follows ${leader}, and answered a command with ${JSON.stringify(asked.response)}`,
    asked,
    "Answer { kind: 'not-leader', leader } with the sender of the AppendEntries of your term. That is not always votedFor: a follower may have missed the election, or voted for the loser.",
  );
}

/** A follower has voted for the candidate that lost the election of its term. */
async function askAfterALostVote(cluster: RaftCluster): Promise<void> {
  const [loser, voter, winner] = ['s1', 's2', 's3'];
  for (const server of cluster.nodes) stopClock(cluster, server);
  await stand(cluster, loser, except(cluster, loser));
  cutOff(cluster, loser, voter);
  await cluster.runFor(HEARTBEAT_MS);
  await stand(cluster, winner, except(cluster, loser, voter, winner));
  endFaults(cluster);
  await expectLeaderNamed(cluster, voter, await agreeOn(cluster, put('x', 1)));
}

/** The heartbeats of a deposed leader reach a follower of the next one. */
async function askAfterAnOldHeartbeat(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const by = except(cluster, old);
  for (const server of by) holdLink(cluster, old, server);
  lose(cluster, { to: old });
  const leader = await agreeOn(cluster, put('x', 2), { by });
  const [follower = ''] = except(cluster, old, leader);
  cluster.heal();
  await waitForMessage(cluster, { from: old, to: follower, kind: 'AppendEntries' }, HEARTBEAT_MS);
  const asked = await ask(cluster, follower, { kind: 'propose', command: put('x', 3) });
  cluster.expect(
    asked.response?.kind !== 'not-leader' || asked.response.leader !== old,
    `${follower} followed ${leader}, got an AppendEntries of an earlier term from ${old}, and now names ${old} as its leader`,
    asked,
    'Note the sender of an AppendEntries as your leader only after you have checked its term. One of an earlier term gets a refusal, and changes nothing.',
  );
}

export const proposalAnswers: readonly LabTest[] = [
  explainedTest<Raft>(committedTogether, (cluster, violation, test) =>
    violation.kind === 'stalled' ? asCause(missingLogStep)(cluster, violation, test) : undefined,
  ),
  afterSteppingDown,
];
