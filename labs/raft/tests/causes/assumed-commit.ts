// Explains a restarted server that takes entries on its disk for committed.

import type { NodeId } from '@netsplit/simulator';
import { majority } from '../../given.ts';
import { type RaftAct, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, gotIn, type WrongStep } from './steps.ts';

/** The first commit that no message justifies, if a restarted server makes it before it has heard of that index again. */
export function assumedCommit(cluster: RaftCluster): WrongStep | undefined {
  const [at] = serversOf(cluster)
    .flatMap((server) => unfoundedCommit(cluster, server) ?? [])
    .toSorted((one, other) => one.event - other.event);
  if (at === undefined) return undefined;
  const index = committedIn(at);
  const before = actsOf(cluster, at.node).acts.filter(({ event }) => event <= at.event);
  const start = before.findLast(({ kind }) => kind === 'started');
  if (start === undefined || !before.some(({ kind }) => kind === 'crashed')) return undefined;
  // Then the mistake may be in the handler of that message.
  if (before.some((act) => act.event > start.event && reachOf(act) >= index)) return undefined;
  // A leader that commits on a reply may have misread that reply.
  if (gotIn({ acts: before }, 'AppendEntriesReply').at(-1)?.event === at.event) return undefined;
  const what = at.kind === 'sent' ? `sent leaderCommit ${index}` : `applied index ${index}`;
  return {
    sentence: `${at.node} restarted (#${start.event}), and ${what}. No leader had told it that this index is committed, and no majority had acknowledged the index to it`,
    at,
    advice:
      'A log on the disk may end in entries that were never committed. In onStart, commitIndex is 0, or the index of the snapshot. Afterwards a follower never raises it beyond leaderCommit, and a leader raises it only by counting copies.',
  };
}

/** Messages of earlier lives count too, because a server may keep commitIndex on its disk. */
function unfoundedCommit(cluster: RaftCluster, server: NodeId): RaftAct | undefined {
  const needed = majority(serversOf(cluster).length);
  const copies = new Map([[server, Infinity]]);
  let heard = 0;
  return actsOf(cluster, server).acts.find((act) => {
    if (act.kind === 'delivered') {
      const { message, from } = act;
      if (message.kind === 'AppendEntries') heard = Math.max(heard, message.leaderCommit);
      if (message.kind === 'InstallSnapshot') heard = Math.max(heard, message.lastIncludedIndex);
      if ('matchIndex' in message)
        copies.set(from, Math.max(copies.get(from) ?? 0, message.matchIndex));
    }
    const index = committedIn(act);
    return index > heard && [...copies.values()].filter((end) => end >= index).length < needed;
  });
}

/** The index that a server treats as committed in this act, or 0. */
function committedIn(act: RaftAct): number {
  if (act.kind === 'output' && act.output === 'applied') return act.data.index;
  return act.kind === 'sent' && act.message.kind === 'AppendEntries' ? act.message.leaderCommit : 0;
}

/** The last index that an arriving message brings or acknowledges, or 0. */
function reachOf(act: RaftAct): number {
  if (act.kind !== 'delivered') return 0;
  const { message } = act;
  if ('matchIndex' in message) return message.matchIndex;
  if (message.kind !== 'AppendEntries' || message.entries.length === 0) return 0;
  return message.prevLogIndex + message.entries.length;
}
