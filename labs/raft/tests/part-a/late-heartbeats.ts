// A scene of part A: a heartbeat of an earlier term reaches a candidate, and a leader (§5.1, §5.2).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, type Got, gotIn, sentIn } from '../causes/steps.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { stand } from '../held-requests.ts';
import { electionInvariants as invariants } from '../invariants.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export const lateHeartbeats = labTest<Raft>({
  id: 'A28',
  title: 'a heartbeat of an earlier term deposes no leader, and ends no candidacy',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'Compare the terms before you change your role. Refuse an AppendEntries of an earlier term, and stay the candidate or the leader that you are.',
  run: async (subject) => {
    await reachALeader(raftCluster(subject, { invariants }));
    await reachACandidate(raftCluster(subject, { invariants }));
  },
});

async function reachALeader(cluster: RaftCluster): Promise<void> {
  const old = await leaderWithHeldHeartbeats(cluster);
  const leader = await leaderOf(cluster, { among: except(cluster, old) });
  const elected = cluster.outputs('elected').findLast(({ node }) => node === leader);
  cluster.heal();
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + HEARTBEAT_MS);
  if (elected === undefined) return;
  const { term } = elected.data;
  const late = lateHeartbeat(cluster, leader, term, elected.event);
  if (late === undefined) return;
  cluster.expect(
    sentIn(actsOf(cluster, leader, late.event + 1), 'AppendEntries').length > 0,
    `${leader} was elected in term ${term} (#${elected.event}), and has heard of no later term. It got an AppendEntries of term ${late.message.term} from ${old}, and has sent no heartbeat in the ${Math.round(cluster.nowMs - late.atMs)} ms since`,
    late,
  );
}

async function reachACandidate(cluster: RaftCluster): Promise<void> {
  const old = await leaderWithHeldHeartbeats(cluster);
  const [candidate = '', voter = ''] = except(cluster, old);
  for (const node of [candidate, voter]) stopClock(cluster, node);
  await stand(cluster, candidate, [voter]);
  const request = sentIn(actsOf(cluster, candidate), 'RequestVote').at(-1);
  // The heartbeats arrive now, and the vote after them.
  cluster.heal();
  cluster.cutOneWay(candidate, old);
  // A voter that has just heard its leader may refuse votes.
  cluster.cutOneWay(old, voter);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs: 30, links: [[voter, candidate]] });
  await cluster.runFor(2 * HEARTBEAT_MS);
  if (request === undefined) return;
  const { term } = request.message;
  const late = lateHeartbeat(cluster, candidate, term, request.event);
  if (late === undefined) return;
  const vote = gotIn(actsOf(cluster, candidate, late.event), 'RequestVoteReply').find(
    ({ message }) => message.voteGranted && !message.preVote && message.term === term,
  );
  if (vote === undefined) return;
  cluster.expect(
    cluster.outputs('elected').some(({ node, data }) => node === candidate && data.term === term),
    `${candidate} asked for votes in term ${term} (#${request.event}), and got an AppendEntries of term ${late.message.term} from ${old} (#${late.event}). Then the vote of ${voter} gave it a majority, and it has not said that it is elected`,
    vote,
  );
}

/** The network holds back a heartbeat of the first leader to each follower. That leader then hears and does nothing. */
async function leaderWithHeldHeartbeats(cluster: RaftCluster): Promise<NodeId> {
  const old = await leaderOf(cluster);
  for (const server of except(cluster, old)) holdLink(cluster, old, server);
  lose(cluster, { to: old });
  await cluster.runFor(HEARTBEAT_MS + 10);
  stopClock(cluster, old);
  return old;
}

/** The last AppendEntries of an earlier term that a server got from an event on. Undefined if it also heard of a later term. */
function lateHeartbeat(
  cluster: RaftCluster,
  server: NodeId,
  term: number,
  from: number,
): Got<'AppendEntries'> | undefined {
  const own = actsOf(cluster, server, from);
  const isOver = own.acts.some(
    (act) => act.kind === 'delivered' && 'term' in act.message && act.message.term > term,
  );
  if (isOver) return undefined;
  return gotIn(own, 'AppendEntries').findLast(({ message }) => message.term < term);
}
