// A scene of part D: all logs are wholly in snapshots, and no command comes.

import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, latestLeader } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

export async function idleAfterSnapshots(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const followers = except(cluster, leader);
  // No election hides the silence of the leader.
  for (const follower of followers) stopClock(cluster, follower);
  await cluster.runFor(HEARTBEAT_MS);
  for (const server of serversOf(cluster)) await ask(cluster, server, { kind: 'take-snapshot' });
  const taken = cluster.outputs('snapshot-taken').findLast(({ node }) => node === leader);
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
  if (taken === undefined || latestLeader(cluster) !== leader) return;
  const own = actsOf(cluster, leader);
  for (const follower of followers) {
    const sent = [...sentIn(own, 'AppendEntries'), ...sentIn(own, 'InstallSnapshot')];
    const lastMs = Math.max(...sent.filter(({ to }) => to === follower).map(({ atMs }) => atMs));
    // A leader that was silent before its snapshot fails the tests of parts A and B.
    if (taken.atMs - lastMs >= ELECTION_TIMEOUT_MIN_MS) return;
    const silenceMs = Math.round(cluster.nowMs - lastMs);
    cluster.expect(
      silenceMs < ELECTION_TIMEOUT_MIN_MS,
      `${leader} leads, and has no entry left after its snapshot (#${taken.event}). It has sent ${follower} nothing for ${silenceMs} ms`,
      taken,
      'A leader sends heartbeats also if its log has no entry after the snapshot. Then prevLogIndex is the last index of the snapshot, and prevLogTerm is its term: use termAt(…), not entryAt(…).',
    );
  }
}
