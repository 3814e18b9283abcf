// A scene of part A: votes arrive one by one, after their election has timed out (§5.2).

import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { actsOf, gotIn } from '../causes/steps.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

/** Shorter than any election timeout, so a timer that each vote sets anew never fires. */
const APART_MS = ELECTION_TIMEOUT_MIN_MS - 10;

/** Allows for a server that checks its clock at intervals. */
const SILENT_MS = ELECTION_TIMEOUT_MAX_MS + 100;

/** Needs seven servers, so that the votes take longer than a candidate may be silent. */
export async function trickleOldVotes(cluster: RaftCluster): Promise<void> {
  const candidate = 's1';
  const voters = except(cluster, candidate);
  for (const voter of voters) stopClock(cluster, voter);
  await untilItStands(cluster, candidate, voters);
  const { nowMs: fromMs } = cluster;
  const lastVoteMs = ELECTION_TIMEOUT_MAX_MS + voters.length * APART_MS;
  for (const [at, from] of voters.entries()) {
    const forMs = ELECTION_TIMEOUT_MAX_MS + (at + 1) * APART_MS;
    cluster.inject({ kind: 'hold', atMs: fromMs, forMs, links: [[from, candidate]] });
  }
  // The voters get the first request, and no later one.
  await cluster.runFor(10);
  for (const voter of voters) cluster.cutOneWay(candidate, voter);
  await cluster.runFor(lastVoteMs);
  // A candidate that asks first is still in the term of these votes, and may win with them.
  if (cluster.outputs('elected').length > 0) return;
  const requests = cluster.sent(({ node, atMs }) => node === candidate && atMs >= fromMs);
  const last = requests.find(
    ({ atMs }, at) => (requests[at + 1]?.atMs ?? cluster.nowMs) - atMs > SILENT_MS,
  );
  if (last === undefined) return;
  const votes = gotIn(actsOf(cluster, candidate, last.event), 'RequestVoteReply').filter(
    ({ atMs }) => atMs <= last.atMs + SILENT_MS,
  );
  // A20 reports a candidate that is silent by itself.
  if (votes.length === 0) return;
  cluster.expect(
    false,
    `${candidate} asked for votes (#${last.event}), and then got only late votes of its first election. It did not ask again within ${ELECTION_TIMEOUT_MAX_MS} ms`,
    votes[0],
    'A reply does not set the election timer. A candidate sets it with each election, to at most ELECTION_TIMEOUT_MAX_MS, and begins the next election when it fires.',
  );
}
