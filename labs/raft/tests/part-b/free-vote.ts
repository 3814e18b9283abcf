// A scene of part B: a voter refuses one candidate for its log, and another one asks in the same term (§5.4.1).

import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate } from '../entries.ts';
import { holdRequest, msUntil, outwaitRefusals, stand, STANDING_MS } from '../held-requests.ts';
import { cutOff, except, type RaftCluster, scatter } from '../raft-cluster.ts';
import { connect } from '../reigns.ts';
import { stopClock } from '../stopped-clocks.ts';

/** The cluster needs seven servers, so that both candidates get a majority of pre-votes from those with the older log. */
export async function askAfterARefusal(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [voter = '', good = '', stale = '', ...others] = except(cluster, leader);
  connect(cluster, leader, [voter, good]);
  await replicate(cluster, leader, put('x', 2), [voter, good]);
  scatter(cluster);
  for (const node of cluster.nodes) stopClock(cluster, node);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  cutOff(cluster, leader);
  const askedMs = cluster.nowMs + 3 * STANDING_MS;
  await stand(cluster, stale, others);
  holdRequest(cluster, stale, voter, askedMs);
  await stand(cluster, good, others);
  holdRequest(cluster, good, voter, askedMs + HEARTBEAT_MS);
  for (const to of others) cluster.cutOneWay(voter, to);
  await outwaitRefusals(cluster, voter);
  await cluster.runFor(msUntil(cluster, askedMs + 2 * HEARTBEAT_MS));

  const own = actsOf(cluster, voter);
  const request = gotIn(own, 'RequestVote').findLast(({ from }) => from === good);
  if (request === undefined || request.message.preVote) return;
  const { term } = request.message;
  const isOfTheTerm = ({ message }: { message: { term: number; preVote?: true } }): boolean =>
    !message.preVote && message.term === term;
  const replies = sentIn(own, 'RequestVoteReply').filter(isOfTheTerm);
  const hasStood = sentIn(own, 'RequestVote').some(({ message }) => message.term >= term);
  if (hasStood || replies.some(({ message }) => message.voteGranted)) return;
  const [first, second] = [stale, good].map((one) => replies.find(({ to }) => to === one));
  cluster.expect(
    first === undefined || second === undefined,
    `${voter} refused ${stale}, whose log is older (#${first?.event}). It has given no vote in term ${term}, and also refuses ${good}, whose log is the same as its own`,
    second,
    'Set votedFor only when you grant the vote, after you have compared the logs. A refusal leaves your vote free for the next candidate.',
  );
}
