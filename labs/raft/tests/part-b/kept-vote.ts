// A scene of parts B and C: a voter takes entries from the winner, and then the loser's request of the same term arrives (§5.2).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { holdRequest, msUntil, outwaitRefusals, stand, STANDING_MS } from '../held-requests.ts';
import { cutOff, except, type RaftCluster, scatter } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/**
 * The new entries replace one of the voter, and are of an earlier term, so the log of the loser is still up-to-date. The cluster
 * needs five servers, and its invariants judge the second answer.
 *
 * @param meanwhile happens to the voter when it has the entries
 */
export async function askAfterEntries(
  cluster: RaftCluster,
  meanwhile: (voter: NodeId) => void = () => {},
): Promise<void> {
  const voter = await agreeOn(cluster, put('x', 1));
  const shared = firstApplication(cluster, put('x', 1))?.data.index ?? 0;
  cutOff(cluster, voter);
  propose(cluster, voter, put('x', 'lost'));
  const second = await agreeOn(cluster, put('x', 2), { by: except(cluster, voter) });
  // With CheckQuorum, the old leader steps down in this time. Until then it refuses every candidate.
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  const [winner = '', loser = '', other = ''] = except(cluster, voter, second);
  scatter(cluster);
  for (const node of cluster.nodes) stopClock(cluster, node);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  cutOff(cluster, second);
  const askedMs = cluster.nowMs + 3 * STANDING_MS;
  await stand(cluster, loser, [winner, other]);
  holdRequest(cluster, loser, voter, askedMs);
  await stand(cluster, winner, [other]);
  cluster.resume(winner);
  const from = cluster.eventCount;
  const hasEntries = (): boolean =>
    sentIn(actsOf(cluster, voter, from), 'AppendEntriesReply').some(
      ({ message }) => message.success && message.matchIndex > shared,
    );
  for (let ms = 0; ms < ELECTION_TIMEOUT_MAX_MS && !hasEntries(); ms += 4) await cluster.runFor(4);
  cluster.cutOneWay(winner, voter);
  for (const to of [winner, other]) cluster.cutOneWay(voter, to);
  stopClock(cluster, winner);
  meanwhile(voter);
  await outwaitRefusals(cluster, voter);
  await cluster.runFor(msUntil(cluster, askedMs + HEARTBEAT_MS));
}
