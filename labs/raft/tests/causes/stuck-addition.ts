// Explains why the only server of a cluster does not commit the configuration that adds a second one (dissertation §4.1).

import type { Explainer, StallCause } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { stuckFollower } from './stall-causes.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/**
 * The leader counts over two members once it has sent that configuration. So this finding replaces the one that blames a
 * lone leader for not committing by itself.
 */
export const stuckAddition: Explainer<Raft> = (cluster, violation) => {
  if (violation.kind !== 'stalled' || !violation.sentence.includes('as the only member'))
    return undefined;
  const addition = sentIn(cluster, 'AppendEntries').find(({ message }) =>
    message.entries.some((entry) => entry.kind === 'members' && entry.members.includes('n1')),
  );
  if (addition === undefined || cluster.outputs('reconfigured').length > 0) return undefined;
  const cause = ignoredSnapshot(cluster) ?? stuckFollower(cluster, ['n1']);
  const needs = `s1 has sent the configuration with n1 (#${addition.event}), and commits nothing until n1 acknowledges it`;
  return {
    sentence: [violation.sentence.split('. ')[0], needs, cause?.sentence ?? []].flat().join('. '),
    isWhole: true,
    at: cause?.at !== undefined && 'event' in cause.at ? cause.at : addition,
    advice:
      cause?.advice ??
      'Follow the messages between s1 and n1 after the network heals. s1 has discarded its first entries, so n1 may need the snapshot, and then the entries after it.',
  };
};

function ignoredSnapshot(cluster: RaftCluster): StallCause<Raft> | undefined {
  const own = actsOf(cluster, 'n1');
  const [at] = gotIn(own, 'InstallSnapshot');
  if (at === undefined || sentIn(own, 'InstallSnapshotReply').length > 0) return undefined;
  return {
    sentence: `n1 got a snapshot (#${at.event}), and has never replied to one`,
    at,
    advice:
      'A newcomer installs a snapshot like any follower, and replies. The snapshot may be older than its addition, so its members need not include the newcomer.',
  };
}
