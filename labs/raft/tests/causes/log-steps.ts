// Finds a message or an output that does not fit the log that its server must have (§5.3, §5.4.1).

import type { NodeId } from '@netsplit/simulator';
import { told } from '../commands.ts';
import { ExpectedLog, MOST_ENTRIES, textOf } from './expected-logs.ts';
import { withLogSuspects } from './log-suspects.ts';
import type { Application, RaftAct, RaftCluster } from '../raft-cluster.ts';
import { type Got, gotIn, type Sent, sentIn, type Step, type WrongStep } from './steps.ts';
import { isBehind, placeOf } from '../vote-rules.ts';

type Found = WrongStep | undefined;

export class LogSteps {
  readonly #cluster: RaftCluster;
  /** A server's log is missing here once the run no longer shows it. */
  readonly #logs: Map<NodeId, ExpectedLog>;

  constructor(cluster: RaftCluster) {
    this.#cluster = cluster;
    this.#logs = new Map(cluster.nodes.map((node) => [node, new ExpectedLog()]));
  }

  check(step: Step): Found {
    const log = this.#logs.get(step.node);
    if (log === undefined) return undefined;
    const [entries] = gotIn(step, 'AppendEntries');
    const [snapshot] = gotIn(step, 'InstallSnapshot');
    const [candidate] = gotIn(step, 'RequestVote');
    let found =
      (entries && this.#gotEntries(log, entries, step)) ??
      (snapshot && this.#gotSnapshot(log, snapshot, step)) ??
      (candidate && this.#gotCandidate(log, candidate, step));
    if (!this.#logs.has(step.node)) return found;
    for (const act of step.acts) {
      if (act.kind === 'crashed') log.crash();
      if (act.kind !== 'output') continue;
      if (act.output === 'elected') log.ownTerm = act.data.term;
      if (act.output === 'applied') found ??= this.#applied(log, act);
    }
    for (const act of sentIn(step, 'RequestVote')) found ??= this.#askedForVotes(log, act);
    for (const act of sentIn(step, 'AppendEntries')) found ??= this.#sentEntries(log, act);
    for (const act of sentIn(step, 'InstallSnapshot')) found ??= this.#sentSnapshot(log, act);
    return found;
  }

  #gotEntries(log: ExpectedLog, got: Got<'AppendEntries'>, step: Step): Found {
    const { node, from, event, message } = got;
    const { term, prevLogIndex, prevLogTerm, entries } = message;
    const [reply, ...more] = sentIn(step, 'AppendEntriesReply');
    if (reply?.message.success === false && reply.message.term > term) return undefined;
    if (reply?.message.term !== term || more.length > 0) {
      if (entries.length > 0) this.#logs.delete(node);
      return undefined;
    }
    const previous = `an AppendEntries of ${from} with prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}`;
    if (!reply.message.success) {
      if (log.termAt(prevLogIndex) !== prevLogTerm) return undefined;
      return this.#misfit(
        reply,
        `${node} refused ${previous}, but ${holding(log, prevLogIndex)}`,
        'Accept AppendEntries of your term, as a candidate too, if your entry at prevLogIndex has prevLogTerm. Index 0 and the indexes in your snapshot always match.',
      );
    }
    if (!log.mayHave(prevLogIndex, prevLogTerm)) {
      return this.#misfit(
        reply,
        `${node} accepted ${previous}, but ${holding(log, prevLogIndex)}`,
        'Refuse AppendEntries, a heartbeat too, unless your log has an entry at prevLogIndex and that entry has prevLogTerm.',
      );
    }
    log.append(message, event);
    const { matchIndex } = reply.message;
    const end = prevLogIndex + entries.length;
    const agreed = this.#logs.get(from)?.termAt(matchIndex);
    if (matchIndex === end) return undefined;
    if (matchIndex > end && agreed !== undefined && agreed === log.termAt(matchIndex))
      return undefined;
    return {
      sentence: `${node} replied matchIndex ${matchIndex} to an AppendEntries of ${from} that ends at index ${end}`,
      at: reply,
      advice:
        'A follower acknowledges prevLogIndex plus the number of entries in the message, however long its own log is.',
    };
  }

  #gotSnapshot(log: ExpectedLog, got: Got<'InstallSnapshot'>, step: Step): Found {
    const { node, from, event, message } = got;
    const [reply] = sentIn(step, 'InstallSnapshotReply');
    if (reply !== undefined && reply.message.term > message.term) return undefined;
    const isTaken = (reply?.message.matchIndex ?? -1) >= message.lastIncludedIndex;
    if (!isTaken || !log.install(message, this.#logs.get(from), event)) this.#logs.delete(node);
    return undefined;
  }

  #gotCandidate(log: ExpectedLog, { node, from, message }: Got<'RequestVote'>, step: Step): Found {
    const [reply] = sentIn(step, 'RequestVoteReply');
    if (reply?.message.voteGranted !== true || message.preVote) return undefined;
    const lastLogIndex = log.entries.length;
    const own = { lastLogIndex, lastLogTerm: log.termAt(lastLogIndex) ?? 0 };
    // Before step 4 of part B, every candidate names an empty log and every voter ignores it. That matters only if an old log wins.
    const isNamed = this.#logs.get(from)?.entries.length === 0 || message.lastLogIndex > 0;
    const wins = this.#cluster
      .outputs('elected')
      .some((act) => act.node === from && act.data.term === message.term);
    if (!isNamed || !wins || !isBehind(message, own)) return undefined;
    return this.#misfit(
      reply,
      `${node} voted for ${from}, whose log ends ${placeOf(message)}, but ${holding(log, lastLogIndex)}`,
      'Before you grant a vote, compare the last entries of both logs. The later term is more up-to-date; with equal terms, the longer log is. Refuse if yours is more up-to-date.',
    );
  }

  #askedForVotes(log: ExpectedLog, act: Sent<'RequestVote'>): Found {
    const { lastLogIndex: index, lastLogTerm: term } = act.message;
    if (index >= log.entries.length && log.mayHave(index, term)) {
      log.reaches(index, act.event);
      log.ownTerm = undefined;
      return undefined;
    }
    // The handout allows 0 and 0 at first. Later, other checks explain a candidate that has lost its whole log.
    if (index === 0 && term === 0) return undefined;
    return this.#misfit(
      act,
      `${act.node} asked for votes with lastLogIndex ${index} and lastLogTerm ${term}, but ${holding(log, Math.max(index, log.entries.length))}`,
      'RequestVote names the last entry of the log: lastIndex(log) and lastTerm(log).',
    );
  }

  #sentEntries(log: ExpectedLog, act: Sent<'AppendEntries'>): Found {
    const { node, to, event, message } = act;
    const { term, prevLogIndex, prevLogTerm, entries } = message;
    if (term !== log.ownTerm) {
      // It leads without an election, or its message has waited.
      this.#logs.delete(node);
      return undefined;
    }
    if (!log.mayHave(prevLogIndex, prevLogTerm)) {
      return this.#misfit(
        act,
        `${node} sent ${to} prevLogIndex ${prevLogIndex} with prevLogTerm ${prevLogTerm}, but ${holding(log, prevLogIndex)}`,
        'prevLogIndex is nextIndex - 1, and lies between the end of the snapshot and the end of the log. prevLogTerm is termAt(log, prevLogIndex).',
      );
    }
    for (const [at, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + at;
      const { text = textOf(entry) } = log.entries[index - 1] ?? {};
      if (log.mayHave(index, entry.term) && text === textOf(entry)) continue;
      return this.#misfit(
        act,
        `${node} sent ${textOf(entry)} of term ${entry.term} for index ${index}, but ${holding(log, index)}`,
        'The entries of a message begin at index prevLogIndex + 1. A new entry gets currentTerm, and keeps its term and its index.',
      );
    }
    log.append(message, event);
    return undefined;
  }

  #sentSnapshot(log: ExpectedLog, act: Sent<'InstallSnapshot'>): Found {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = act.message;
    if (log.mayHave(index, term)) return undefined;
    return {
      sentence: `${act.node} sent a snapshot with lastIncludedIndex ${index} and lastIncludedTerm ${term}, but ${holding(log, index)}`,
      at: act,
      advice:
        'lastIncludedTerm is the term of the entry at lastIncludedIndex. Look it up before you discard that entry, and keep it with the snapshot, on the disk too.',
    };
  }

  #applied(log: ExpectedLog, act: Application): Found {
    const { index, term, command } = act.data;
    const text = told(command);
    const there = log.entries[index - 1]?.text;
    const place = log.entries.findIndex((one) => one.term === term && one.text === text) + 1;
    if (there === text || (there === undefined && place === 0)) return undefined;
    return this.#misfit(
      act,
      `${act.node} applied ${text} at index ${index}, but ${holding(log, place > 0 ? place : index)}`,
      'Apply entryAt(log, index), and name that index in the output.',
    );
  }

  #misfit(at: RaftAct, sentence: string, advice: string): WrongStep {
    const log = this.#logs.get(at.node);
    const step = { sentence, at, advice };
    return log?.entries.length === 0 ? step : withLogSuspects(this.#cluster, step, log?.conflict);
  }
}

/** The entry that a server must have at an index, as a clause. */
function holding({ entries, ownTerm }: ExpectedLog, index: number): string {
  if (index === 0) return 'index 0 is the start of every log, and has term 0';
  if (index < 0) return 'the first entry of a log has index 1, and the index before it is 0';
  if (index > MOST_ENTRIES) return 'no log of this run is so long';
  const entry = entries[index - 1];
  if (entry !== undefined) {
    return `its entry at index ${index} must be ${entry.text ?? 'one'} of term ${entry.term} (#${entry.event})`;
  }
  return ownTerm === undefined
    ? `the entries that it has accepted or sent end at index ${entries.length}`
    : `after index ${entries.length} it can have only entries of term ${ownTerm}, which it has led`;
}
