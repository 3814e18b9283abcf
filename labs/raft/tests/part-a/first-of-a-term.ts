// A scene of part A: the request that deposes a leader is handled like any other (Figure 2, rules for all servers).

import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { runUntilSeen } from '../entries.ts';
import { lose } from '../next-message.ts';
import { cutOff, type RaftAct, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** An old leader gets one request of a later term, and nothing after it. */
export async function deposeByOneRequest(
  cluster: RaftCluster,
  kind: 'RequestVote' | 'AppendEntries',
): Promise<void> {
  const old = await leaderOf(cluster);
  const led = cluster.outputs('elected').at(-1)?.data.term ?? 0;
  // With its clock stopped, the old leader does not notice that it has lost its majority.
  stopClock(cluster, old);
  lose(cluster, { from: old });
  lose(cluster, { to: old, message: kind === 'RequestVote' ? 'AppendEntries' : 'RequestVote' });
  const isLater = (act: RaftAct): boolean =>
    act.kind === 'delivered' &&
    act.node === old &&
    act.message.kind === kind &&
    act.message.term > led &&
    !('preVote' in act.message && act.message.preVote);
  await runUntilSeen(cluster, isLater, {
    withinMs: LEADER_WITHIN_MS,
    what: `the others hear nothing of ${old}, and send it ${kind} of a later term`,
  });
  const request = gotIn(cluster, kind).find(isLater);
  if (request === undefined) return;
  cutOff(cluster, old);
  cluster.resume(old);
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
  const since = actsOf(cluster, old, request.event);
  const { term } = request.message;
  const [candidacy] = sentIn(since, 'RequestVote');
  // From part E1 on, a leader may ignore a RequestVote. Then it does not take the term, either.
  if (kind === 'RequestVote' && (candidacy?.message.term ?? 0) <= term) return;
  // A term's variant renames these kinds, so each stands here as a whole.
  const reply = kind === 'RequestVote' ? 'RequestVoteReply' : 'AppendEntriesReply';
  cluster.expect(
    sentIn(since, reply).length > 0,
    `${old} led term ${led}, got ${kind} of term ${term} from ${request.from} (#${request.event}), and never replied`,
    request,
    'After you have taken a later term and stepped down, handle the same message as a follower. If you return early, its sender gets no vote or no acknowledgement.',
  );
}
