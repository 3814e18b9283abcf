// A scene of part E1: a voter hears only the late heartbeats of an earlier term (dissertation §4.2.3).

import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { msUntil } from '../held-requests.ts';
import { lose } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';

/** The late heartbeats arrive for so long. A candidate asks at least twice meanwhile. */
const STREAM_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

/** The next leader is elected before the first of them arrives. */
const LATE_MS = STREAM_MS + LEADER_WITHIN_MS + 2 * ELECTION_TIMEOUT_MAX_MS;

export async function hearStaleHeartbeats(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const [rival = '', voter = ''] = except(cluster, old);
  const atMs = cluster.nowMs;
  cluster.inject({ kind: 'rule', atMs, from: old, to: voter, verdict: 'delay', byMs: LATE_MS });
  lose(cluster, { from: voter, message: 'RequestVote' });
  await cluster.runFor(STREAM_MS);
  cluster.crash(old);
  await agreeOn(cluster, put('x', 2), { by: [rival, voter], among: [rival] });
  cluster.crash(rival);
  await cluster.runFor(msUntil(cluster, atMs + LATE_MS));
  cluster.restart(rival);
  const since = cluster.eventCount;
  await cluster.runFor(STREAM_MS);
  const own = actsOf(cluster, voter, since);
  const [stale] = gotIn(own, 'AppendEntries').filter(({ from }) => from === old);
  const [question] = gotIn(own, 'RequestVote');
  const refusal = sentIn(own, 'RequestVoteReply').find(
    ({ message }) =>
      message.preVote && !message.voteGranted && message.term < (question?.message.term ?? 0),
  );
  cluster.expect(
    stale === undefined || refusal === undefined,
    `${voter} has followed ${rival} in a later term, and now gets only late heartbeats of ${old}, the leader of term ${stale?.message.term}. It refuses ${rival} a pre-vote as if it had just heard its leader`,
    refusal,
    'Only the leader of your own term makes you refuse votes. Note the time of an AppendEntries after you have checked its term.',
  );
}
