// Scenes of part C: the term of a server changes, and neither its vote nor its log.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { forgottenTerm } from '../causes/forgotten-terms.ts';
import { agreeOn, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { waitForMessage } from '../held-requests.ts';
import { restart } from '../leaderless.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const aTermWithoutAVote = labTest<Raft>({
  id: 'C11',
  title: 'a term that a server has only heard of, in a request or a reply, survives a crash',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write and sync currentTerm whenever it changes, before you reply: also if you give no vote and take no entry, and also if a reply has brought the term.',
  run: async (subject) => {
    for (const learn of [fromAHeartbeat, fromARefusedVote, fromARefusedHeartbeat]) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      await expectTermKept(cluster, await learn(cluster));
    }
  },
});

async function fromAHeartbeat(cluster: RaftCluster): Promise<NodeId> {
  await cluster.runFor(1);
  cluster.crash('s3');
  const by = except(cluster, 's3');
  // The second leader begins at the end of its log, so s3 can take nothing of its first message.
  restart(cluster, await agreeOn(cluster, put('x', 1), { by }));
  await agreeOn(cluster, put('x', 2), { by });
  cluster.restart('s3');
  return 's3';
}

async function fromARefusedVote(cluster: RaftCluster): Promise<NodeId> {
  const to = await fromAHeartbeat(cluster);
  const leader = await leaderOf(cluster);
  const [from = ''] = except(cluster, to, leader);
  cluster.cutOneWay(leader, to);
  await waitForMessage(
    cluster,
    { from, to, kind: 'RequestVoteReply' },
    2 * ELECTION_TIMEOUT_MAX_MS,
  );
  cluster.heal();
  return to;
}

async function fromARefusedHeartbeat(cluster: RaftCluster): Promise<NodeId> {
  const to = await agreeOn(cluster, put('x', 1));
  // With its clock stopped, the old leader does not notice that it has lost its majority.
  stopClock(cluster, to);
  cutOff(cluster, to);
  const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, to) });
  const [from = ''] = except(cluster, to, leader);
  cluster.heal();
  cluster.cutOneWay(leader, to);
  cluster.resume(to);
  await waitForMessage(cluster, { from, to, kind: 'AppendEntriesReply' }, ELECTION_TIMEOUT_MAX_MS);
  cluster.heal();
  return to;
}

async function expectTermKept(cluster: RaftCluster, server: NodeId): Promise<void> {
  const reply = await nextSent(
    cluster,
    server,
    'AppendEntriesReply',
    `${server} replies to its leader`,
  );
  const { term } = reply.message;
  const [source] = cluster.delivered(
    ({ node, message }) => node === server && 'term' in message && message.term === term,
  );
  cutOff(cluster, server);
  restart(cluster, server);
  const request = await nextSent(
    cluster,
    server,
    'RequestVote',
    `${server}, which hears nobody, asks for votes`,
  );
  const cause = source && forgottenTerm(cluster, source);
  const origin = source
    ? `. It first saw term ${term} in ${source.message.kind} (#${source.event})${cause?.words}`
    : '';
  cluster.expect(
    request.message.term > term,
    `${server} replied in term ${term} (#${reply.event}), restarted, and asks for votes for term ${request.message.term}${origin}`,
    request,
    cause?.advice,
  );
}
