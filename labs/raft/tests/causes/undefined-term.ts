// Explains an error of a leader that asks its log for the term of an entry inside its snapshot.

import type { StopExplainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';

export const termInsideASnapshot: StopExplainer<Raft> = (cluster, violation) => {
  if (violation.kind !== 'code' || !/\bprevLogTerm is undefined/.test(violation.sentence))
    return undefined;
  const at = cluster
    .outputs()
    .findLast(({ node, output }) => node === violation.node && output.startsWith('snapshot-'));
  if (at === undefined) return undefined;
  return {
    sentence: `${at.node} has discarded the entries of its snapshot`,
    at,
    advice:
      'termAt(…) is undefined below log.snapshotIndex, and after the last entry. So send InstallSnapshot if nextIndex <= log.snapshotIndex: also if the two are equal, and also for a heartbeat.',
  };
};
