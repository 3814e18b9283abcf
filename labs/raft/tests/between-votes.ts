// A scene in which something happens to a server between two requests for its vote in one term.

import type { NodeId } from '@netsplit/simulator';
import { agreeOn } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { loseTheLeader } from './leaderless.ts';
import { askTwice } from './part-a/timer-scenes.ts';
import { except, type RaftCluster } from './raft-cluster.ts';

/** The voter has applied a command. The cluster's invariants judge its second answer. */
export async function afterAVote(
  cluster: RaftCluster,
  meanwhile: (voter: NodeId) => Promise<void>,
): Promise<void> {
  const second = await agreeOn(cluster, put('x', 1));
  const [first = '', voter = ''] = except(cluster, second);
  await loseTheLeader(cluster, first, second);
  await askTwice(cluster, () => meanwhile(voter), [first, second, voter]);
}
