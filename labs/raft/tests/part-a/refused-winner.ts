// Scenes of part A: the winner of an election also gets a refusal of its own term, from a rival (§5.2).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, type Got, gotIn, sentIn } from '../causes/steps.ts';
import { stand } from '../held-requests.ts';
import { holdLink } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

const [WINNER, RIVAL] = ['s1', 's2'];

const ADVICE =
  'A refusal of your own term changes nothing: that server has voted for another one. Only a later term makes a leader a follower. A candidate also follows the sender of an AppendEntries of its term.';

/** The refusal arrives before the votes. The cluster needs five servers. */
export async function refuseBeforeTheVotes(cluster: RaftCluster): Promise<void> {
  const refusal = await holdReplies(cluster, except(cluster, WINNER, RIVAL));
  if (refusal === undefined) return;
  const { term } = refusal.message;
  const votes = gotIn(actsOf(cluster, WINNER, refusal.event), 'RequestVoteReply').filter(
    ({ message }) => message.voteGranted && !message.preVote && message.term === term,
  );
  if (votes.length < 2) return;
  cluster.expect(
    cluster.outputs('elected').some(({ node }) => node === WINNER),
    `${RIVAL} refused ${WINNER} its vote in term ${term} (#${refusal.event}). Then ${WINNER} got the votes of a majority for that term, and did not say that it is elected`,
    votes[1],
    ADVICE,
  );
}

/** The refusal arrives when the winner leads. The cluster needs five servers. */
export async function refuseAfterTheVotes(cluster: RaftCluster): Promise<void> {
  const refusal = await holdReplies(cluster, [RIVAL]);
  const election = cluster.outputs('elected').find(({ node }) => node === WINNER);
  if (refusal === undefined || election === undefined || election.event > refusal.event) return;
  cluster.expect(
    sentIn(actsOf(cluster, WINNER, refusal.event), 'AppendEntries').length > 0,
    `${WINNER} led term ${election.data.term}, and got a late refusal of that term from ${RIVAL} (#${refusal.event}). It has sent no AppendEntries since`,
    refusal,
    ADVICE,
  );
}

/** Both stand in one term, and the replies of `slow` come late. Returns the rival's refusal, unless a later term has reached the winner. */
async function holdReplies(
  cluster: RaftCluster,
  slow: readonly NodeId[],
): Promise<Got<'RequestVoteReply'> | undefined> {
  const voters = except(cluster, WINNER, RIVAL);
  for (const node of cluster.nodes) stopClock(cluster, node);
  await stand(cluster, RIVAL, [WINNER, ...voters]);
  // Nobody hears the rival until the winner stands, so its term is news to all.
  for (const to of except(cluster, RIVAL)) cluster.cutOneWay(RIVAL, to);
  await stand(cluster, WINNER, voters);
  cluster.heal();
  const term = sentIn(actsOf(cluster, WINNER), 'RequestVote').at(-1)?.message.term ?? 0;
  for (const from of slow) holdLink(cluster, from, WINNER);
  cluster.resume(WINNER);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
  const own = actsOf(cluster, WINNER);
  const hasLeftTheTerm = own.acts.some(
    (act) => act.kind === 'delivered' && 'term' in act.message && act.message.term > term,
  );
  if (hasLeftTheTerm) return undefined;
  return gotIn(own, 'RequestVoteReply').find(
    ({ from, message }) =>
      from === RIVAL && !message.voteGranted && !message.preVote && message.term === term,
  );
}
