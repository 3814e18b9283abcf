// Explains a failure of part E by a command that took effect before a majority could have voted for it.

import type { Finding, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';

export function appliedTooEarly(
  cluster: LogCluster,
  { kind, event = 0 }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind === 'stalled') return undefined;
  const needed = majority(cluster.nodes.length);
  for (const applied of cluster.outputs('applied').filter((act) => act.event <= event)) {
    const name = told(applied.data.command);
    const asked = cluster.acts.find(
      (act) => act.kind === 'requested' && told(act.request) === name,
    );
    if (asked === undefined) continue;
    // A vote needs a chain of messages from the request to the voter, and from there to this replica.
    const between = cluster.delivered(
      (act) =>
        asked.event < act.event &&
        act.event <= applied.event &&
        cluster.happenedBefore(asked, act) &&
        cluster.happenedBefore(act, applied),
    );
    const voters = new Set([asked, ...between].map(({ node }) => node));
    if (voters.size >= needed) continue;
    return {
      sentence: `${applied.node} applied ${name} at #${applied.event}. That needs the votes of ${needed} replicas, and it can have had only that of ${[...voters].join(' and ')}`,
      at: applied,
      advice:
        'A command is chosen when a majority of all replicas has accepted it, also in your own slot. Count the replicas that have answered for this slot and ballot. Only a skip needs no majority.',
    };
  }
  return undefined;
}
