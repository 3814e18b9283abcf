// A scene of part C: a candidate and its only voter restart before anybody is elected.

import { HEARTBEAT_MS } from '../../given.ts';
import { ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { stand } from '../held-requests.ts';
import { cutOff, except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { TOO_EARLY_MS } from '../too-early.ts';

/** Needs five servers, so that two votes elect nobody. */
export async function restartDuringAnElection(cluster: RaftCluster): Promise<void> {
  const [candidate, voter] = ['s1', 's2'];
  for (const server of cluster.nodes) stopClock(cluster, server);
  await stand(cluster, candidate, except(cluster, candidate));
  cutOff(cluster, candidate, voter);
  await cluster.runFor(HEARTBEAT_MS);
  for (const server of [candidate, voter]) {
    cluster.resume(server);
    cluster.crash(server, { disk: 'synced' });
  }
  // No message of the election is under way at the restart.
  await cluster.runFor(HEARTBEAT_MS);
  const restartMs = cluster.nowMs;
  for (const server of [candidate, voter]) cluster.restart(server);
  await cluster.runFor(TOO_EARLY_MS - 1);
  const [hasty] = cluster.sent(
    ({ atMs, message }) => atMs >= restartMs && message.kind === 'RequestVote' && !message.preVote,
  );
  cluster.expect(
    hasty === undefined,
    `${hasty?.node} crashed during an election, and stood for election ${Math.round((hasty?.atMs ?? 0) - restartMs)} ms after its restart`,
    hasty,
    'A server starts as a follower, also if its disk has a vote for itself, and waits for a whole election timeout (Figure 4). Otherwise it deposes a leader that was elected meanwhile.',
  );
  const asked = await ask(cluster, voter, { kind: 'propose', command: put('x', 1) });
  cluster.expect(
    asked.response?.kind !== 'not-leader' || asked.response.leader !== candidate,
    `${voter} restarted after its vote for ${candidate}, and names ${candidate} as the leader. No server has been elected`,
    asked,
    "votedFor names a candidate, which may have lost. After a restart, answer { kind: 'not-leader', leader: null } until an AppendEntries of your term arrives.",
  );
}
