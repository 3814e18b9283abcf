import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';

const advice =
  'If C1 passes, look at your quorums. `this.peers` has the clients too, so take the replicas and f from groupOf().';

/** In C20, the first request of a client stalls because a node counts the clients as replicas. */
export const clientsInQuorum: Explainer<Pbft> = (cluster, { kind }) => {
  if (kind !== 'stalled' || cluster.responses().length > 0) return undefined;
  const size = `The cluster has four replicas and ${cluster.nodes.length - 4} clients, so f is 1`;
  const sendersOf = (wanted: string, to: string) =>
    new Set(
      cluster
        .delivered(({ node, message }) => node === to && message.kind === wanted)
        .map(({ from }) => from),
    );
  if (sendersOf('reply', 'c2').size === 4)
    return { sentence: `c2 has replies of all replicas. ${size}`, advice };
  const hasCommitted = cluster.sent().some(({ message }) => message.kind === 'commit');
  if (!hasCommitted && sendersOf('prepare', 's1').size >= 3)
    return { sentence: `s1 has prepares of all backups, and has sent no commit. ${size}`, advice };
  return undefined;
};
