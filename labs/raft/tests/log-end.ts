// A step that makes a server show where its log ends.

import type { NodeId } from '@netsplit/simulator';
import { nextSent } from './next-message.ts';
import { cutOff, type RaftCluster } from './raft-cluster.ts';

/** Cuts a follower off, and fails if the log that it names in its next RequestVote ends before `index`. */
export async function expectLogReaches(
  cluster: RaftCluster,
  follower: NodeId,
  index: number,
  because: string,
): Promise<void> {
  cutOff(cluster, follower);
  const what = `${follower}, which is cut off, asks for votes`;
  const asked = await nextSent(cluster, follower, 'RequestVote', what);
  const { lastLogIndex } = asked.message;
  cluster.expect(
    lastLogIndex >= index,
    `${because}, and now says that its log ends at index ${lastLogIndex}`,
    asked,
  );
}
