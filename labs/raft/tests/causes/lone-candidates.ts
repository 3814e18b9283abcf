// Explains a stall of a single server that counts its votes only when a reply comes.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';

export function loneCandidate(cluster: RaftCluster): Finding<Raft> | undefined {
  const at = cluster.acts.findLast(({ kind }) => kind === 'timer');
  if (at === undefined || cluster.outputs('elected').length > 0) return undefined;
  return {
    sentence: `${at.node} is the only server. Its timer fires, and it has never said that it is elected`,
    at,
    advice:
      'The vote of a single server is a majority, and no reply will come. Count the votes when an election begins, too.',
  };
}
