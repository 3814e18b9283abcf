// Finds the acts at which failure reports begin. A report also lists each event that its sentence names as `#12`.

import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../../contract.ts';
import { Chronicle } from '../chronicle.ts';
import { told } from '../commands.ts';
import type { Application, RaftAct, RaftCluster } from '../raft-cluster.ts';

/** The first time that any server applied a command: the leader does so when it commits the entry. */
export function firstApplication(cluster: RaftCluster, command: Command): Application | undefined {
  return Chronicle.of(cluster).applications.find(
    ({ data }) => told(data.command) === told(command),
  );
}

/** The last event in which a server sent AppendEntries. */
export function lastHeartbeat(cluster: RaftCluster, leader: NodeId): RaftAct | undefined {
  return cluster.acts.findLast(
    (act) => act.kind === 'sent' && act.node === leader && act.message.kind === 'AppendEntries',
  );
}

/** The first timer after a leader's last heartbeat. A leader without a majority steps down there. */
export function firstActAsFollower(cluster: RaftCluster, leader: NodeId): RaftAct | undefined {
  const last = lastHeartbeat(cluster, leader);
  return cluster.acts.find(
    ({ kind, node, event }) => kind === 'timer' && node === leader && event > (last?.event ?? 0),
  );
}

/** The events in which a server rewrites or loses its state, and may forget too much. */
export interface StateLosses {
  readonly snapshot: RaftAct | undefined;
  readonly crash: RaftAct | undefined;
  /** A sentence to append to a report; empty if there was neither. */
  readonly words: string;
}

/** A server's last snapshot and last crash from one event to another, both included. */
export function stateLosses(
  cluster: RaftCluster,
  server: NodeId,
  from: number,
  to: number,
): StateLosses {
  const own = cluster.acts.filter(
    ({ node, event }) => node === server && event >= from && event <= to,
  );
  const crash = own.findLast(({ kind }) => kind === 'crashed');
  const snapshot = own.findLast(isOfASnapshot);
  // A server's own snapshot only passes on what it lost with one that it received.
  const received = own.findLast((act) => act.kind === 'delivered' && isOfASnapshot(act));
  const clauses = own.flatMap((act) => {
    if (act === crash) return [`crashed (#${act.event})`];
    if (act === received) return [`received a snapshot (#${act.event})`];
    return act === snapshot ? [`took a snapshot (#${act.event})`] : [];
  });
  const words = clauses.length === 0 ? '' : `. Before #${to}, ${server} ${clauses.join(' and ')}`;
  return { snapshot, crash, words };
}

function isOfASnapshot(act: RaftAct): boolean {
  if (act.kind === 'requested') return act.request.kind === 'take-snapshot';
  if (act.kind === 'delivered') return act.message.kind === 'InstallSnapshot';
  return act.kind === 'output' && act.output === 'snapshot-taken';
}

/** The index up to which a follower acknowledges the log of a term's leader in this act; -1 if it does not. */
export function acknowledgedIn(act: RaftAct, term: number): number {
  return act.kind === 'sent' && 'matchIndex' in act.message && act.message.term === term
    ? act.message.matchIndex
    : -1;
}

/** The cause of a broken rule, as far as the run shows it. */
export interface Explanation {
  /** A sentence to append to the report; may be empty. */
  readonly words: string;
  /** Absent if the general advice of the rule is the best one. */
  readonly advice?: string;
}

/** The indexes at which leaders have sent an entry with this command and this term. */
export function indexesOf(
  cluster: RaftCluster,
  { command, term }: { readonly command: Command; readonly term: number },
): readonly number[] {
  const indexes = cluster.sent().flatMap(({ message }) => {
    if (message.kind !== 'AppendEntries') return [];
    return message.entries.flatMap((entry, at) =>
      entry.kind === 'command' && entry.term === term && told(entry.command) === told(command)
        ? [message.prevLogIndex + 1 + at]
        : [],
    );
  });
  return [...new Set(indexes)];
}
