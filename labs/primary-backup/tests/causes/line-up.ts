// Views and chains in one form, so that one explanation serves parts A to C.

import type { Act, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import type { Service } from '../service-types.ts';

/** A view or a chain. */
export interface LineUp {
  /** The output that began it. Its node is the view service or the master. */
  readonly act: OutputAct<PrimaryBackup>;
  readonly kind: 'view' | 'chain';
  readonly number: number;
  /** Primary and backup, or the chain from head to tail. */
  readonly servers: readonly NodeId[];
}

export function lineUpOf(act: OutputAct<PrimaryBackup, 'view' | 'chain'>): LineUp {
  if (act.output === 'chain') return { act, kind: 'chain', ...act.data };
  const { number, primary, backup } = act.data;
  return { act, kind: 'view', number, servers: backup === null ? [primary] : [primary, backup] };
}

/** All views or chains of a run, in order. Part D has none. */
export function lineUpsOf(cluster: Service): readonly LineUp[] {
  return [...cluster.outputs('view'), ...cluster.outputs('chain')].map(lineUpOf);
}

/** `view 2 (primary s1, backup s2)` or `chain 3 (s1 → s2)`. */
export function toldLineUp({ kind, number, servers }: LineUp): string {
  if (kind === 'chain') return `chain ${number} (${servers.join(' → ')})`;
  const [primary, backup] = servers;
  return `view ${number} (primary ${primary}, ${backup === undefined ? 'no backup' : `backup ${backup}`})`;
}

/** The view or chain for which a server still has to take over the state, at an event. Undefined if it has the state, or needs none. */
export function placeWithoutState(
  cluster: Service,
  server: NodeId,
  event = Infinity,
): LineUp | undefined {
  const all = lineUpsOf(cluster).filter(({ act }) => act.event <= event);
  const latest = all.at(-1);
  if (latest === undefined || latest.servers.indexOf(server) < 1) return undefined;
  // A backup copies the state in each view, and a server of a chain once for its place.
  const place =
    latest.kind === 'view'
      ? latest
      : all[all.findLastIndex(({ servers }) => !servers.includes(server)) + 1];
  const copy = lastCopyBy(cluster, server, event);
  return copy !== undefined && copy.event > (place?.act.event ?? 0) ? undefined : place;
}

/** The last output with which a server said that it has the state, up to an event. */
function lastCopyBy(
  cluster: Service,
  server: NodeId,
  until = Infinity,
): Act<PrimaryBackup> | undefined {
  return cluster
    .outputs()
    .findLast(
      ({ node, event, output }) =>
        node === server && event <= until && (output === 'copied' || output === 'joined'),
    );
}
