// Part B: a replica may catch up from a whole store. It then applies none of the commands in that store.

import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../../contract.ts';
import { type LogCluster, told } from '../log-cluster.ts';

/**
 * The replicas that have applied a command, or have saved its result.
 *
 * @param command an append to a value that is not empty, so that no slot holds its result
 */
export function holdersOf(cluster: LogCluster, command: Command): ReadonlySet<NodeId> {
  const applied = cluster
    .outputs('applied')
    .filter(({ data }) => told(data.command) === told(command));
  const [first] = applied;
  if (first === undefined) return new Set();
  const saved = cluster.acts.filter(
    (act) =>
      act.kind === 'wrote' &&
      act.event > first.event &&
      JSON.stringify(act.value ?? null).includes(first.data.result),
  );
  return new Set([...applied, ...saved].map(({ node }) => node));
}
