// The election restriction (§5.4.1), as far as messages show it.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import type { RequestVote } from '../given.ts';

/** The end of a log, as a RequestVote named it. */
type LogEnd = Pick<RequestVote, 'lastLogIndex' | 'lastLogTerm'>;
type Named = LogEnd & { readonly event: number };

/**
 * "The voter denies its vote if its own log is more up-to-date than that of the candidate." The rule knows a voter's log
 * from the voter's own last RequestVote, until the log may have changed. It judges only a vote that is sent in the event
 * in which the request arrives.
 */
export const votesGoToTheUpToDate = invariant<Raft>(
  'a server votes only for a candidate whose log is at least as up-to-date as its own',
  (report) => {
    const logs = new Map<NodeId, Named>();
    let candidate: Named | undefined;
    return (act) => {
      if (act.kind === 'crashed') logs.delete(act.node);
      if (act.kind !== 'delivered' && act.kind !== 'sent') return;
      const { message, node, event } = act;
      if (message.kind === 'AppendEntries' || message.kind === 'InstallSnapshot') logs.delete(node);
      else if (message.kind === 'RequestVote') {
        if (act.kind === 'sent') logs.set(node, { ...message, event });
        else candidate = { ...message, event };
      }
      if (act.kind !== 'sent' || message.kind !== 'RequestVoteReply') return;
      const own = logs.get(node);
      if (!message.voteGranted || message.preVote || own === undefined) return;
      if (candidate?.event !== event || !isBehind(candidate, own)) return;
      report(
        `${node} voted for ${act.to}, whose log ends ${placeOf(candidate)}. Its own log ends ${placeOf(own)} (#${own.event})`,
      );
    };
  },
  {
    advice:
      'Before you grant a vote, compare the last entries of both logs. The later term is more up-to-date; with equal terms, the longer log is. Refuse if yours is more up-to-date.',
  },
);

/** Returns true if the first log is less up-to-date than the second. */
export function isBehind(one: LogEnd, other: LogEnd): boolean {
  return one.lastLogTerm === other.lastLogTerm
    ? one.lastLogIndex < other.lastLogIndex
    : one.lastLogTerm < other.lastLogTerm;
}

/** The end of a log in words. */
export function placeOf({ lastLogIndex, lastLogTerm }: LogEnd): string {
  return `at index ${lastLogIndex} with term ${lastLogTerm}`;
}
