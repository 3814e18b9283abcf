// A scene of part B: a server leads twice, and an AppendEntries of its first term arrives in its second one (§5.1).

import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { connect, crown } from '../reigns.ts';
import { stopClock } from '../stopped-clocks.ts';

/** Long enough for three elections and some split votes. */
const REQUESTS_TAKE_MS = 10 * ELECTION_TIMEOUT_MAX_MS;

/** The follower refuses in the leader's present term, so the leader cannot drop that reply for its term. The cluster needs five servers. */
export async function deliverAnOldRequest(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const [follower = '', next = '', ...voters] = except(cluster, leader);
  const slow = { message: 'AppendEntries', from: leader, to: follower, verdict: 'delay' } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: REQUESTS_TAKE_MS });
  await cluster.runFor(2 * HEARTBEAT_MS);
  const arrivedMs = cluster.nowMs + REQUESTS_TAKE_MS + HEARTBEAT_MS;
  // With a later term, the follower would depose the leader when it comes back.
  stopClock(cluster, follower);
  await crown(cluster, next, voters);
  connect(cluster, next, [leader, ...voters]);
  await agreeOn(cluster, put('x', 'second'), { by: [leader, next, ...voters] });
  await crown(cluster, leader, voters);
  const by = [leader, follower, ...voters];
  connect(cluster, leader, [follower, ...voters]);
  cluster.resume(follower);
  await agreeOn(cluster, put('x', 'third'), { by });
  await cluster.runFor(Math.max(1, arrivedMs - cluster.nowMs));
  await agreeOn(cluster, put('x', 'the end'), { by });
}
