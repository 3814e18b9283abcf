// Explains why a cluster did not reach a goal in time. These functions run only after a test has failed, so they change
// its report and never its verdict.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, majority } from '../../given.ts';
import { Chronicle, type Reign } from '../chronicle.ts';
import { acknowledgedIn, stateLosses } from './evidence.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { carries } from '../commands.ts';

type Cause = StallCause<Raft> | undefined;

/** A few equal refusals are normal: several AppendEntries may be under way at once. */
const ENDLESS_REFUSALS = 20;

/** A leader that does not apply a command although a majority of the members has acknowledged it. */
export function missedCommit(cluster: RaftCluster, command: Command): Cause {
  const chronicle = Chronicle.of(cluster);
  const { latestReign: reign, members } = chronicle;
  if (reign === undefined || chronicle.appliersOf(command).size > 0) return undefined;
  const { leader, term } = reign;
  const [sent] = cluster.sent(
    ({ message }) =>
      message.kind === 'AppendEntries' && message.term === term && carries(message, command),
  );
  if (sent?.message.kind !== 'AppendEntries') return undefined;
  const index = sent.message.prevLogIndex + sent.message.entries.length;
  const acks = cluster.delivered(
    ({ node, message }) =>
      node === leader &&
      'matchIndex' in message &&
      message.term === term &&
      message.matchIndex >= index,
  );
  const holders = members.filter((one) => one === leader || acks.some(({ from }) => from === one));
  if (holders.length < majority(members.length)) return undefined;
  const sentence = `${leader} knows that ${holders.join(', ')} have the entry, a majority of ${members.join(', ')}, and has not applied it`;
  const at = acks.findLast((act) => act === acks.find(({ from }) => from === act.from));
  const old = unappliedOldEntry(cluster, reign);
  if (old !== undefined) {
    return {
      sentence: `${sentence}. Nor has it applied index ${old.index}, the last entry that it had when it was elected, which is of term ${old.term}`,
      at,
      advice:
        "After each successful reply, find the highest index N that a majority has, the leader among them. Check the term of the entry at N only: log[N].term === currentTerm. Entries of earlier terms before it are committed with it. Apply them all, and call output('applied', …).",
    };
  }
  return {
    sentence,
    at,
    advice:
      "After each successful reply, count the present members that have the entry, the leader among them. With a majority, raise commitIndex, apply the entry, and call output('applied', …).",
  };
}

/** The last entry that a leader had at its election, if that is a command and the leader has not applied it. */
function unappliedOldEntry(
  cluster: RaftCluster,
  { leader, election }: Reign,
): { readonly index: number; readonly term: number } | undefined {
  const request = cluster
    .sent(({ node, event }) => node === leader && event <= election.event)
    .findLast(({ message }) => message.kind === 'RequestVote');
  if (request?.message.kind !== 'RequestVote') return undefined;
  const { lastLogIndex: index, lastLogTerm: term } = request.message;
  const isCommand = cluster.sent().some(({ message }) => {
    if (message.kind !== 'AppendEntries') return false;
    const entry = message.entries[index - message.prevLogIndex - 1];
    return entry?.kind === 'command' && entry.term === term;
  });
  const isApplied = [...cluster.outputs('applied'), ...cluster.outputs('snapshot-installed')].some(
    ({ node, data }) => node === leader && data.index >= index,
  );
  return isCommand && !isApplied ? { index, term } : undefined;
}

/** The reason why one of these followers does not get the entries of the present leader. */
export function stuckFollower(cluster: RaftCluster, followers: readonly NodeId[]): Cause {
  const reign = Chronicle.of(cluster).latestReign;
  if (reign === undefined || reign.isOver) return undefined;
  return followers
    .filter((follower) => follower !== reign.leader)
    .map(
      (follower) => leftOut(cluster, reign, follower) ?? endlessRefusal(cluster, reign, follower),
    )
    .find((cause) => cause !== undefined);
}

function leftOut(cluster: RaftCluster, { leader, term, election }: Reign, follower: NodeId): Cause {
  const sent = cluster.sent(
    ({ node, event, message }) =>
      node === leader &&
      event >= election.event &&
      (message.kind === 'AppendEntries' || message.kind === 'InstallSnapshot'),
  );
  // A leader that takes itself for the only member sends nothing at all.
  const isActive =
    sent.length === 0 || sent.some(({ atMs }) => atMs > cluster.nowMs - ELECTION_TIMEOUT_MAX_MS);
  const change = cluster.acts.findLast(
    (act) => act.kind === 'requested' && 'server' in act.request && act.request.server === follower,
  );
  if (!isActive || change?.kind !== 'requested') return undefined;
  // If a server was removed and added again, the leader's earlier messages to it do not count.
  const since = change.request.kind === 'add-server' ? change.event : 0;
  if (sent.some(({ to, event }) => to === follower && event >= since)) return undefined;
  if (change.node === leader && since > election.event) {
    return {
      sentence: `${leader} was asked to add ${follower} (#${change.event}), and has sent it no AppendEntries since`,
      at: change,
      advice:
        'The members are those of the latest configuration in the log, from the moment when it is appended. The leader then sends to the new member, too: give it a nextIndex and a matchIndex, also if it was a member before.',
    };
  }
  const { words } = stateLosses(cluster, leader, change.event, election.event);
  return {
    sentence: `${leader} leads term ${term} (#${election.event}) and sends no AppendEntries to ${follower}, as if that were no member. The last request to add or remove ${follower} was #${change.event}${words}`,
    at: election,
    advice:
      'The members are those of the latest configuration in the log, or else those of the snapshot. Look them up again after a restart, after deleting entries, and after installing a snapshot. A snapshot holds the configuration as of its last entry: neither the first one nor a later one. A leader sends to all members, also to one that it had removed before.',
  };
}

function refusedIn(act: RaftAct, term: number): number | undefined {
  if (act.kind !== 'sent' || act.message.kind !== 'AppendEntriesReply') return undefined;
  return act.message.success || act.message.term !== term ? undefined : act.message.prevLogIndex;
}

/** The first index that a follower lacks, if it has refused because its log is too short. */
function lackedIn(act: RaftAct): number {
  if (act.kind !== 'sent' || act.message.kind !== 'AppendEntriesReply') return Infinity;
  const { message } = act;
  if (message.success || message.conflictTerm !== undefined) return Infinity;
  return message.conflictIndex ?? Infinity;
}

/** The last index that an arriving message of this term's leader covers. */
function offeredIn(act: RaftAct, term: number): number | undefined {
  if (act.kind !== 'delivered') return undefined;
  const { message } = act;
  if (!('term' in message) || message.term !== term) return undefined;
  if (message.kind === 'InstallSnapshot') return message.lastIncludedIndex;
  return message.kind === 'AppendEntries'
    ? message.prevLogIndex + message.entries.length
    : undefined;
}

function endlessRefusal(cluster: RaftCluster, reign: Reign, follower: NodeId): Cause {
  const { leader, term } = reign;
  const own = cluster.acts.filter(({ node }) => node === follower);
  const last = own.findLast(
    (act) => act.kind === 'sent' && act.message.kind === 'AppendEntriesReply',
  );
  const index = last && refusedIn(last, term);
  if (index === undefined) return undefined;
  const ack = own.find((act) => acknowledgedIn(act, term) >= index);
  const refusals = own.filter(
    (act) => refusedIn(act, term) === index && act.event > (ack?.event ?? 0),
  );
  const [first] = refusals;
  if (first === undefined || refusals.length < ENDLESS_REFUSALS) return undefined;
  const refuses = `${follower} has refused prevLogIndex ${index} of ${leader} ${refusals.length} times since #${first.event}`;
  if (ack !== undefined) {
    const { sentence, advice } = brokenPromise(cluster, { ack, refusal: first, index, term });
    return { sentence: `${refuses}. ${sentence}`, at: first, advice };
  }
  const lacked = lackedIn(first);
  const earlier = own.find((act) => act.event < first.event && acknowledgedIn(act, term) >= lacked);
  if (earlier !== undefined) {
    const broken = { ack: earlier, refusal: first, index: lacked, term };
    const { sentence, advice } = brokenPromise(cluster, broken);
    return {
      sentence: `${refuses}, and says that it lacks index ${lacked}. ${sentence}`,
      at: first,
      advice,
    };
  }
  const lastAck = own.findLast((act) => act.event < first.event && acknowledgedIn(act, term) > 0);
  const losses = lastAck && stateLosses(cluster, follower, lastAck.event, first.event);
  if (lastAck !== undefined && losses?.crash !== undefined) {
    return {
      sentence: `${refuses}. It had acknowledged index ${acknowledgedIn(lastAck, term)} (#${lastAck.event})${losses.words}`,
      at: first,
      advice:
        'Compare the log that the server read from its disk with the one that it had before the crash. Write every change, also a deletion of all entries, and repeat the changes in order in onStart. If the log is right, the leader has to move nextIndex back after a refusal.',
    };
  }
  const [heard] = cluster.delivered(({ sentBy }) => sentBy === first.event);
  return {
    sentence: `${refuses}. It has never acknowledged that index in this term, and ${leader} keeps trying it`,
    at: heard ?? first,
    advice:
      'After a refusal, move nextIndex back; if those entries are discarded, send the snapshot. If matchIndex keeps nextIndex from going back, it is too high: it begins at 0 for every follower after each election, and grows only to the matchIndex that a reply names, also after a snapshot. If the refused entry matches, correct the follower’s check.',
  };
}

/** Explains a follower that refuses an index which it has acknowledged to the same leader. */
function brokenPromise(
  cluster: RaftCluster,
  { ack, refusal, index, term }: { ack: RaftAct; refusal: RaftAct; index: number; term: number },
): { sentence: string; advice: string } {
  const own = cluster.acts.filter(({ node, event }) => node === ack.node && event < refusal.event);
  const promised = `It had acknowledged index ${acknowledgedIn(ack, term)} (#${ack.event})`;
  if (!own.some((act) => act.event <= ack.event && (offeredIn(act, term) ?? -1) >= index)) {
    return {
      sentence: `${promised}, which no message of that leader had covered`,
      advice:
        'A follower acknowledges prevLogIndex plus the number of entries in the message. Its log may go on with entries that the leader does not have.',
    };
  }
  const { snapshot, crash, words } = stateLosses(cluster, ack.node, ack.event, refusal.event);
  if (snapshot !== undefined) {
    return {
      sentence: promised + words,
      advice:
        'After a snapshot, the log still matches at the snapshot’s last index, and at every index before it. The term at that index is lastIncludedTerm, not the term of the message. On InstallSnapshot, keep later entries only if your entry at that index has lastIncludedTerm.',
    };
  }
  if (crash !== undefined) {
    return {
      sentence: promised + words,
      advice: 'Write and sync entries before you acknowledge them, and read them in onStart.',
    };
  }
  const accepted = own.find((act) => act.kind === 'delivered' && act.event === ack.event);
  const taken = cluster
    .outputs('snapshot-taken')
    .findLast(({ node, event }) => node === ack.node && event < ack.event);
  if (accepted?.kind === 'delivered' && accepted.message.kind === 'AppendEntries' && taken) {
    const { prevLogIndex } = accepted.message;
    if (prevLogIndex < taken.data.index && taken.data.index < index) {
      return {
        sentence: `${promised}. That AppendEntries had prevLogIndex ${prevLogIndex}, and the snapshot of ${ack.node} ended at index ${taken.data.index} (#${taken.event})`,
        advice:
          'If an AppendEntries begins inside your snapshot, skip only the entries that the snapshot covers. Append the later ones before you acknowledge them.',
      };
    }
  }
  const late = own.find((act) => act.event > ack.event && (offeredIn(act, term) ?? index) < index);
  return {
    sentence:
      late === undefined
        ? promised
        : `${promised}, and then got an AppendEntries that ends before it (#${late.event})`,
    advice:
      'A follower must hold the leader’s entries when it acknowledges them, and keep them. If an entry conflicts (same index, another term), delete it and all after it. Delete nothing else: a late message may end before your log does.',
  };
}
