// Finds a client or a state machine that treats a read like a command (part F2).

import { Chronicle } from '../chronicle.ts';
import { told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { sentIn, type WrongStep } from './steps.ts';

/** A client of part F passes every request on as a command. perform(…) has no result for a read. */
export function readAsCommand(cluster: RaftCluster): WrongStep | undefined {
  const at = sentIn(cluster, 'ClientCommand').find(({ message }) => 'by' in message.command);
  return (
    at && {
      sentence: `${at.node} sent the request 'read' as a ClientCommand`,
      at,
      advice:
        "A read is no command. The client sends { kind: 'ClientRead', session, key, by } for it.",
    }
  );
}

/** A committed command that follows a read of its client, and that no server applies. */
export function skippedAfterAGap(cluster: RaftCluster): WrongStep | undefined {
  const sent = sentIn(cluster, 'AppendEntries');
  const reads = sentIn(cluster, 'ClientRead').map(({ message }) => message.session.sequence);
  for (const { message } of sent) {
    for (const [offset, entry] of message.entries.entries()) {
      if (entry.kind !== 'command' || entry.session === undefined) continue;
      const { sequence } = entry.session;
      if (!reads.includes(sequence - 1) || reads.includes(sequence)) continue;
      if (Chronicle.of(cluster).appliersOf(entry.command).size > 0) continue;
      const index = message.prevLogIndex + 1 + offset;
      const at = sent.find(
        (act) => act.message.term === message.term && act.message.leaderCommit >= index,
      );
      if (at === undefined) continue;
      return {
        sentence: `${at.node} has committed ${told(entry.command)} with sequence number ${sequence}, and no server has applied it. Number ${sequence - 1} was a read`,
        at,
        advice:
          'A read is not in the log, so the numbers in the log have gaps. Apply a command whose number is greater than the last one of its client.',
      };
    }
  }
  return undefined;
}
