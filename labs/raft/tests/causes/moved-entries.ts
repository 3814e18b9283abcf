// Explains a server that restarts from a whole snapshot, and has other entries after it than before the crash.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { told } from '../commands.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';

/** For a cluster of one server whose commands all append to one key. */
export function movedEntries(cluster: RaftCluster): Finding<Raft> | undefined {
  const crash = cluster.acts.findLast(({ kind }) => kind === 'crashed');
  if (cluster.nodes.length > 1 || crash === undefined || hasDamaged(cluster, crash))
    return undefined;
  const isEarlier = ({ event }: RaftAct): boolean => event < crash.event;
  const taken = cluster.outputs('snapshot-taken').findLast(isEarlier);
  const before = cluster.outputs('applied').filter(isEarlier);
  const covered = before.findLast(({ data }) => data.index <= (taken?.data.index ?? 0));
  if (taken === undefined || covered === undefined) return undefined;
  for (const at of cluster.outputs('applied').filter((act) => !isEarlier(act))) {
    const { index, command, result } = at.data;
    if (index <= taken.data.index || !result.startsWith(covered.data.result)) return undefined;
    const first = before.find(({ data }) => data.index === index);
    if (first === undefined || told(first.data.command) === told(command)) continue;
    const change = `${at.node} applied ${told(first.data.command)} at index ${index} (#${first.event}), and after its restart ${told(command)}`;
    const unsynced = unsyncedWrite(cluster, crash);
    if (unsynced !== undefined) {
      return {
        sentence: `${change}. It had not synced its write of #${unsynced.event} when it began the snapshot`,
        isWhole: true,
        at,
        advice:
          'Sync an entry before you count your own copy of it. In a cluster of one server, that copy alone commits the entry.',
      };
    }
    return {
      sentence: `${change}. It has the store of its snapshot up to index ${taken.data.index} (#${taken.event}), and the crash has damaged no earlier write. So the entries after that snapshot have not come back at their indices`,
      isWhole: true,
      at,
      advice:
        'Compare the records that you write after a snapshot with the way in which onStart reads them. An index counts the entries in the snapshot, too: use lastIndex(log), and not log.entries.length. onStart repeats every record after the last whole snapshot.',
    };
  }
  return undefined;
}

/** The first write before the handler that crashed which no sync had followed by then. */
function unsyncedWrite(cluster: RaftCluster, crash: RaftAct): RaftAct | undefined {
  const before = cluster.acts.filter(({ event }) => event < crash.event);
  return before
    .slice(before.findLastIndex(({ kind }) => kind === 'synced') + 1)
    .find((act) => act.kind === 'wrote' && act.value !== undefined);
}

/** Whether the handler that crashed has deleted or overwritten a key. */
function hasDamaged(cluster: RaftCluster, crash: RaftAct): boolean {
  const writes = cluster.acts.filter((act) => act.kind === 'wrote');
  const keys = new Set(writes.filter(({ event }) => event < crash.event).map(({ key }) => key));
  return writes.some(({ event, key }) => event === crash.event && keys.has(key));
}
