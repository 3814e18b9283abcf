// Scenes of part C: the term of a server changes, and the server gives no vote.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { noElection } from '../causes/election-causes.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { waitForMessage } from '../held-requests.ts';
import { expectTermKept } from '../kept-term.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

const BESIDE_ENTRIES =
  'One AppendEntries may change both the term and the log. Write both, and sync before you reply. In onStart, read the term from every record that has one.';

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
    // A new leader may send one or two heartbeats before its first entry.
    for (const lost of [0, 1, 2]) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      await expectTermKept(cluster, await fromEntries(cluster, lost), BESIDE_ENTRIES);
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

/** The first message of the later term that reaches the follower may bring entries, which go to the disk, too. */
async function fromEntries(cluster: RaftCluster, lost: number): Promise<NodeId> {
  const old = await agreeOn(cluster, put('x', 1));
  const [to = ''] = except(cluster, old);
  stopClock(cluster, to);
  lose(cluster, { to });
  restart(cluster, old);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  lose(cluster, { to, message: 'RequestVote' });
  const rule = { kind: 'rule', to, message: 'AppendEntries', verdict: 'drop' } as const;
  for (let nth = 1; nth <= lost; nth++) cluster.inject({ ...rule, atMs: cluster.nowMs, nth });
  const among = except(cluster, to);
  await runUntilSeen(cluster, (act) => act.kind === 'output' && act.output === 'elected', {
    withinMs: LEADER_WITHIN_MS,
    what: `${among.join(' or ')} is elected`,
    cause: () => noElection(cluster, among),
  });
  propose(cluster, latestLeader(cluster) ?? old, put('x', 2));
  return to;
}
