// Explains a server that lost entries in a crash because it had not synced them.

import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../../contract.ts';
import { carries, told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import type { Explanation } from './evidence.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** A server that has not synced from the arrival of a command until a crash that follows its acknowledgement. */
export function unsyncedEntry(
  cluster: RaftCluster,
  server: NodeId,
  command: Command,
  acknowledgedAt: number,
): Explanation | undefined {
  const own = actsOf(cluster, server);
  const refusals = sentIn(own, 'AppendEntriesReply').filter(({ message }) => !message.success);
  const got = gotIn(own, 'AppendEntries').find(
    ({ message, event }) =>
      carries(message, command) && !refusals.some((one) => one.event === event),
  );
  if (got === undefined) return undefined;
  const { acts } = actsOf(cluster, server, got.event);
  const end = acts.find(({ kind }) => kind === 'synced' || kind === 'crashed');
  if (end?.kind !== 'crashed' || end.event < acknowledgedAt) return undefined;
  const hasWritten = acts.some(({ kind, event }) => kind === 'wrote' && event < end.event);
  return {
    words: `. From the arrival of ${told(command)} (#${got.event}) to its crash (#${end.event}), ${server} ${hasWritten ? 'wrote to its disk, and did not sync' : 'wrote nothing to its disk'}`,
    advice:
      'Write and sync every change of the log before you acknowledge it: also if the entry is committed already, if the log does not grow, or if the message is a copy or a heartbeat.',
  };
}
