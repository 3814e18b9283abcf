// Part C: explains an entry while another process is cut off, by the event in which it took place.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';

const WHY = 'Rule 5 (ii): a silent process may be inside, or may have made an earlier request.';

/** Fails at this entry, if there is one. Its process has heard nothing from `silent` since its request. */
export function blameEntryInACut(
  cluster: Cluster<Mutex>,
  entry: OutputAct<Mutex, 'entered'> | undefined,
  silent: NodeId,
): void {
  if (entry === undefined) return;
  const timer = cluster.acts.find(({ kind, event }) => kind === 'timer' && event === entry.event);
  const when = timer?.kind === 'timer' ? `, when its timer '${timer.name}' fired` : '';
  cluster.expect(
    false,
    `${entry.node} entered at ${Math.round(entry.atMs)} ms${when}. Since its request it has heard nothing from ${silent}, which is cut off`,
    entry,
    timer === undefined
      ? `${WHY} Wait for a later message of each of this.peers, however many they are and however long it takes: a majority is not enough.`
      : `${WHY} See what that timer does. Wait for a later message of each other process, however long it takes: no timeout may stand for that message.`,
  );
}
