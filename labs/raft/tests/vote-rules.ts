// The election restriction (§5.4.1), as far as messages show it.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import type { RequestVote } from '../given.ts';
import { stateLosses } from './causes/evidence.ts';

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

const NAMES_THE_LAST_ENTRY =
  'RequestVote names lastIndex(log) and lastTerm(log). If a field holds one of them, set it after every change of the log. Each entry keeps its own index and its own term.';
const AFTER_A_SNAPSHOT =
  'A snapshot has the term of the last entry that it covers. That is the last term of the log only if no entry follows the snapshot.';
const AFTER_A_RESTART =
  'onStart puts each entry back once, at its index and with its term. The last term of the log may be earlier than currentTerm.';

/**
 * Figure 2: lastLogTerm is the "term of candidate's last log entry". A server has an entry of another leader only if a
 * message has brought it: as one of its entries, or as the end of a snapshot. The rule judges only an index that the
 * candidate has sent or received, and only a term that it cannot have led.
 */
export const candidatesNameTheirLastTerm = invariant<Raft>(
  'lastLogTerm is the term of the entry at lastLogIndex',
  (report, cluster) => {
    const leaders = new Map<number, NodeId>();
    const votesForOthers = new Set<string>();
    /** Server and index → the terms of all entries that it has sent or received for that index. */
    const seen = new Map<string, Set<number>>();
    const see = (node: NodeId, index: number, term: number): void => {
      const place = `${node} at ${index}`;
      seen.set(place, (seen.get(place) ?? new Set()).add(term));
    };
    return (act) => {
      const { node, event } = act;
      if (act.kind === 'output' && act.output === 'elected') leaders.set(act.data.term, node);
      if (act.kind === 'delivered' || act.kind === 'sent') {
        const { message } = act;
        if (message.kind === 'InstallSnapshot') {
          see(node, message.lastIncludedIndex, message.lastIncludedTerm);
        } else if (message.kind === 'AppendEntries') {
          for (const [at, { term }] of message.entries.entries())
            see(node, message.prevLogIndex + 1 + at, term);
        }
      }
      if (act.kind !== 'sent') return;
      const { message } = act;
      if (message.kind === 'RequestVoteReply' && message.voteGranted && !message.preVote)
        votesForOthers.add(`${node} in ${message.term}`);
      if (message.kind !== 'RequestVote') return;
      const { lastLogIndex: index, lastLogTerm: term } = message;
      const terms = seen.get(`${node} at ${index}`);
      if (terms === undefined || terms.has(term)) return;
      // A crash may come between a new leader's first entry and its output.
      const leader = leaders.get(term);
      if (leader === undefined ? !votesForOthers.has(`${node} in ${term}`) : leader === node)
        return;
      const { snapshot, crash, words } = stateLosses(cluster, node, 0, event);
      report(
        `${node} says that its log ends ${placeOf(message)}. It has not led that term, and has sent or received that index only with term ${[...terms].join(' and ')}${words}`,
        act,
        [NAMES_THE_LAST_ENTRY, snapshot && AFTER_A_SNAPSHOT, crash && AFTER_A_RESTART]
          .filter((one) => one !== undefined)
          .join(' '),
      );
    };
  },
  { advice: NAMES_THE_LAST_ENTRY },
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
