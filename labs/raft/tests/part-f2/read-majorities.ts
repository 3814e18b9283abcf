// Scenes of part F2 about the followers that confirm a read (dissertation §6.4).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { untilItStands } from '../stopped-clocks.ts';

const exactlyAMajority = labTest<Raft>({
  id: 'F2.12',
  title: 'any majority confirms a read, and no minority does',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Count the members that have answered the round of the read, or a later one, and the leader among them. Compare the count with majority(…).',
  run: async (subject) => {
    for (let turn = 0; turn < 4; turn++) {
      const cluster = raftCluster(subject, { servers: 5, invariants: contractInvariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const followers = except(cluster, leader);
      const [one = '', other = ''] = [...followers.slice(turn), ...followers];
      const read = { kind: 'read', key: 'x', by: 'index' } as const;
      cutOff(cluster, leader, one, other);
      const confirmed = await ask(cluster, leader, read);
      cluster.expect(
        confirmed.response?.kind === 'applied' && confirmed.response.result === '1',
        `x is '1'. ${leader} reaches ${one} and ${other}, which makes three of five servers, and answered a read with ${JSON.stringify(confirmed.response)}`,
        confirmed,
      );
      cutOff(cluster, leader, one);
      const unconfirmed = cluster.request(leader, read);
      await cluster.runFor(2 * HEARTBEAT_MS);
      cluster.expect(
        unconfirmed.response?.kind !== 'applied',
        `${leader} reaches only ${one}, which makes two of five servers, and answered a read`,
        unconfirmed,
      );
    }
  },
});

const afterOneHeartbeat = labTest<Raft>({
  id: 'F2.13',
  title: 'a server that restarts after its very first heartbeat refuses votes, too',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'One reply can renew a lease, even from a server with an empty log. After every restart, refuse votes and pre-votes for ELECTION_TIMEOUT_MIN_MS.',
  run: async (subject) => {
    for (const untilItAsks of [askForAPreVote, askForAVote])
      await restartTheVoter(raftCluster(subject, { invariants: contractInvariants }), untilItAsks);
  },
});

async function askForAPreVote(cluster: RaftCluster, _leader: NodeId, rival: NodeId): Promise<void> {
  lose(cluster, { from: 's3' });
  lose(cluster, { to: rival });
  await nextSent(cluster, rival, 'RequestVote', `${rival}, which hears nobody, asks for votes`);
}

/** s3 grants the pre-vote before it hears the leader. */
async function askForAVote(cluster: RaftCluster, leader: NodeId, rival: NodeId): Promise<void> {
  lose(cluster, { from: 's3', message: 'RequestVote' });
  lose(cluster, { from: leader, to: rival });
  lose(cluster, { to: leader });
  await untilItStands(cluster, rival);
}

/** s3 hears its first heartbeat and restarts, while the request of a rival is on its way there. */
async function restartTheVoter(
  cluster: RaftCluster,
  untilItAsks: typeof askForAVote,
): Promise<void> {
  cutOff(cluster, 's3');
  const leader = await agreeOn(cluster, put('x', 1), { by: ['s1', 's2'] });
  const [rival = ''] = except(cluster, leader, 's3');
  cluster.heal();
  holdLink(cluster, leader, 's3');
  await untilItAsks(cluster, leader, rival);
  // The held heartbeats arrive at once. The request for a vote takes 5 ms.
  cluster.heal();
  const reply = await nextSent(cluster, 's3', 'AppendEntriesReply', `s3 replies to ${leader}`);
  cutOff(cluster, leader);
  cluster.crash('s3');
  await cluster.runFor(1);
  cluster.restart('s3');
  await cluster.runFor(HEARTBEAT_MS);
  const [vote] = cluster.sent(
    ({ node, event, message }) =>
      node === 's3' &&
      event > reply.event &&
      message.kind === 'RequestVoteReply' &&
      message.voteGranted,
  );
  cluster.expect(
    vote === undefined,
    `s3 replied to a heartbeat of ${leader} (#${reply.event}), restarted, and at once said yes when ${rival} asked for its vote`,
    vote,
  );
}

export const readMajorities: readonly LabTest[] = [exactlyAMajority, afterOneHeartbeat];
