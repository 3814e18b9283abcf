// A scene of part A: a refused heartbeat tells a leader of a later term, and then a candidate of that term asks for its vote.

import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { outwaitRefusals } from '../held-requests.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** The delay of the requests for votes: longer than the election, the refusal, and the wait after it. */
const LATE_MS = LEADER_WITHIN_MS + ELECTION_TIMEOUT_MAX_MS;

export async function askADeposedLeader(cluster: RaftCluster): Promise<void> {
  const old = await leaderOf(cluster);
  const others = except(cluster, old);
  // If the leader has appended a no-op, all logs have it after this wait.
  await cluster.runFor(4 * HEARTBEAT_MS);
  const late = { to: old, message: 'RequestVote', verdict: 'delay', byMs: LATE_MS } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
  lose(cluster, { to: old, message: 'AppendEntries' });
  for (const server of others) holdLink(cluster, old, server);
  await cluster.runFor(2 * HEARTBEAT_MS);
  // With its clock stopped, the old leader does not notice that it has lost its majority.
  stopClock(cluster, old);
  await leaderOf(cluster, { among: others });
  for (const server of others) stopClock(cluster, server);
  cluster.heal();
  lose(cluster, { to: old, message: 'AppendEntries' });
  await cluster.runFor(HEARTBEAT_MS);
  lose(cluster, { from: old, message: 'RequestVote' });
  await outwaitRefusals(cluster, old);
  await cluster.runFor(LATE_MS);

  const own = actsOf(cluster, old);
  const refusal = gotIn(own, 'AppendEntriesReply').findLast(({ message }) => !message.success);
  if (refusal === undefined) return;
  const { term } = refusal.message;
  const first = gotIn(own, 'AppendEntriesReply').find(({ message }) => message.term === term);
  const hasStood = sentIn(own, 'RequestVote').some(({ message }) => message.term >= term);
  const request = gotIn(own, 'RequestVote').find(
    ({ message }) => !message.preVote && message.term === term,
  );
  if (hasStood || request === undefined) return;
  const replies = sentIn(actsOf(cluster, old, request.event), 'RequestVoteReply').filter(
    ({ message }) => !message.preVote && message.term === term,
  );
  cluster.expect(
    replies.length === 0 || replies.some(({ message }) => message.voteGranted),
    `${old} had led, and learned term ${term} from a reply (#${first?.event}). It has given no vote in that term, and refuses ${request.from}, whose log is the same as its own`,
    replies[0],
    'votedFor belongs to currentTerm. Clear it whenever you take a later term, also if a reply has brought that term.',
  );
}
