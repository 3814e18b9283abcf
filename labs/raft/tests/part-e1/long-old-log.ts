// A scene of part E1: the longer of two logs ends in the earlier term (§5.4.1).

import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, type RaftCluster } from '../raft-cluster.ts';

/** The old leader has time to step down, to learn the later term from a refusal, and to ask again. */
const ASKING_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

export async function askWithALongOldLog(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  cutOff(cluster, old);
  for (let value = 1; value <= 5; value++) propose(cluster, old, put('y', value));
  const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
  const [voter = ''] = except(cluster, old, leader);
  cluster.crash(leader);
  // Messages that are under way are lost before the network heals.
  await cluster.runFor(10);
  cluster.heal();
  lose(cluster, { from: voter, message: 'RequestVote' });
  const since = cluster.eventCount;
  await cluster.runFor(ASKING_MS);
  const [promise] = cluster.sent(
    ({ node, event, message }) =>
      node === voter && event > since && message.kind === 'RequestVoteReply' && message.voteGranted,
  );
  cluster.expect(
    promise === undefined,
    `${voter} promised its vote to ${old}, which lacks x ← 2. The log of ${old} is longer, but it ends in an earlier term`,
    promise,
    'For a pre-vote, too, compare the terms of the last entries first. The length counts only if these terms are equal.',
  );
}
