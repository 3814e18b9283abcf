// Explains why no server was elected in time. These functions run only after a test has failed, so they change its report
// and never its verdict.

import type { SentAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { carries, told } from '../commands.ts';
import { stateLosses } from './evidence.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { isBehind, placeOf } from '../vote-rules.ts';
import { endlessCandidacy, refusedFreeVote } from './wasted-elections.ts';

type Cause = StallCause<Raft> | undefined;

/** Random timeouts may end at the same moment once, but not this often in a row. */
const TIES = 4;

/** The reason why none of these servers is elected. */
export function noElection(cluster: RaftCluster, candidates: readonly NodeId[]): Cause {
  return (
    ignoredTerm(cluster) ??
    wrongLastTerm(cluster, candidates) ??
    wrongLastIndex(cluster, candidates) ??
    equalTimeouts(cluster) ??
    refusedGoodLog(cluster, candidates) ??
    refusedFreeVote(cluster) ??
    endlessCandidacy(cluster, candidates) ??
    refusedVotes(cluster, candidates)
  );
}

/** The reason why a server is not elected, although its voters reach no other server. */
export function notCrowned(cluster: RaftCluster, server: NodeId, sinceMs: number): Cause {
  const sent = cluster.sent(({ node, atMs }) => node === server && atMs >= sinceMs);
  const recent = sent.filter(({ atMs }) => atMs > cluster.nowMs - 2 * ELECTION_TIMEOUT_MAX_MS);
  if (recent.some(({ message }) => message.kind === 'RequestVote')) {
    return noElection(cluster, [server]);
  }
  const leading = recent.findLast(({ message }) => message.kind === 'AppendEntries');
  if (leading?.message.kind === 'AppendEntries') {
    return {
      sentence: `${server} still leads term ${leading.message.term}, so it stands for no election. The test had cut it off from its majority to depose it`,
      at: sent.find(({ message }) => message.kind === 'AppendEntries'),
      advice:
        'A leader becomes a follower when it sees a later term in any message. With Pre-Vote no cut-off server raises its term, so a leader must also step down when no majority has answered for an election timeout (part E1).',
    };
  }
  const reply = recent.findLast(({ message }) => message.kind === 'RequestVoteReply');
  const hasTimer = cluster.pending().some(({ kind, node }) => kind === 'timer' && node === server);
  if (reply === undefined || !hasTimer) return undefined;
  return {
    sentence: `${server} has a timer, and does not ask for votes. It only answers the RequestVote of others, last at #${reply.event}`,
    at: reply,
    advice:
      'Set the election timer anew only for AppendEntries of the present leader, or when you grant a real vote. A refusal or a pre-vote leaves it running.',
  };
}

/** A candidate that still asks for a term that a voter has told it is taken. */
export function ignoredTerm(cluster: RaftCluster): Cause {
  for (const server of cluster.nodes) {
    const last = cluster
      .sent(({ node, message }) => node === server && message.kind === 'RequestVote')
      .at(-1);
    if (last?.message.kind !== 'RequestVote') continue;
    const ownTerm = last.message.term - (last.message.preVote ? 1 : 0);
    for (const act of cluster.delivered(
      ({ node, event }) => node === server && event < last.event,
    )) {
      const { message } = act;
      if (message.kind !== 'RequestVoteReply' || message.voteGranted || message.term <= ownTerm)
        continue;
      return {
        sentence: `${server} got a refusal of term ${message.term} from ${act.from} (#${act.event}), and was still in term ${ownTerm} when it last asked for votes`,
        at: act,
        advice:
          'A refusal carries the term of the voter, also the refusal of a pre-vote. If that term is later than yours, take it.',
      };
    }
  }
  return undefined;
}

/** A former leader that has voted for a candidate without its last entry, the one with this command. */
export function voteForAnOldLog(
  cluster: RaftCluster,
  voter: NodeId,
  candidate: NodeId,
  command: Command,
): Cause {
  const [sent] = cluster.sent(
    ({ node, message }) =>
      node === voter && message.kind === 'AppendEntries' && carries(message, command),
  );
  if (sent?.message.kind !== 'AppendEntries') return undefined;
  const { term, prevLogIndex, entries } = sent.message;
  const own = { lastLogIndex: prevLogIndex + entries.length, lastLogTerm: term };
  const [vote] = cluster.sent(
    ({ node, to, event, message }) =>
      node === voter &&
      to === candidate &&
      event > sent.event &&
      message.kind === 'RequestVoteReply' &&
      message.voteGranted &&
      !message.preVote,
  );
  const asked = cluster
    .delivered(({ node, from }) => node === voter && from === candidate)
    .findLast(
      ({ event, message }) => event <= (vote?.event ?? 0) && message.kind === 'RequestVote',
    );
  if (asked?.message.kind !== 'RequestVote' || !isBehind(asked.message, own)) return undefined;
  return {
    sentence: `${voter} had appended ${told(command)} ${placeOf(own)} (#${sent.event}), and voted for ${candidate}, whose log ends ${placeOf(asked.message)}`,
    at: vote,
    advice:
      'Before you grant a vote, compare the last entries of both logs, committed or not. The later term is more up-to-date; with equal terms, the longer log is. Refuse if yours is more up-to-date.',
  };
}

/** The last refused vote of each candidate, if elections still fail at the end of the run. */
function refusedVotes(cluster: RaftCluster, candidates: readonly NodeId[]): Cause {
  const timers = cluster.pending().filter(({ kind }) => kind === 'timer');
  // The harness explains a server without a timer by itself.
  if (!candidates.every((one) => timers.some(({ node }) => node === one))) return undefined;
  const recent = cluster.sent(
    ({ atMs, message }) =>
      atMs > cluster.nowMs - 2 * ELECTION_TIMEOUT_MAX_MS &&
      message.kind === 'RequestVoteReply' &&
      !message.voteGranted,
  );
  const last = recent.filter(
    (act) => candidates.includes(act.to) && act === recent.findLast(({ to }) => to === act.to),
  );
  if (last.length === 0) return undefined;
  const refusals = last.map(({ node, to, event }) => `${node} refused ${to} (#${event})`);
  return { sentence: `Elections still fail at the end: ${refusals.join(', ')}`, at: last.at(-1) };
}

function lastVoteRequest(cluster: RaftCluster, server: NodeId): SentAct<Raft> | undefined {
  return cluster
    .sent(({ node, message }) => node === server && message.kind === 'RequestVote')
    .at(-1);
}

/** A candidate that names another term for its last entry than the entry has. */
function wrongLastTerm(cluster: RaftCluster, candidates: readonly NodeId[]): Cause {
  const { applications } = Chronicle.of(cluster);
  for (const server of candidates) {
    const last = lastVoteRequest(cluster, server);
    if (last?.message.kind !== 'RequestVote') continue;
    const { lastLogIndex, lastLogTerm } = last.message;
    const applied = applications.find(
      ({ node, event, data }) =>
        node === server && event < last.event && data.index === lastLogIndex,
    );
    if (applied === undefined || applied.data.term === lastLogTerm) continue;
    return {
      sentence: `${server} asks for votes with lastLogIndex ${lastLogIndex} and lastLogTerm ${lastLogTerm}, but it applied that entry with term ${applied.data.term} (#${applied.event})`,
      at: last,
      advice:
        'lastLogTerm is the term of the last entry, also after a restart. If that entry is in the snapshot, it is the snapshot’s lastIncludedTerm.',
    };
  }
  return undefined;
}

/** A candidate that says that its log ends before an entry that it has applied. */
function wrongLastIndex(cluster: RaftCluster, candidates: readonly NodeId[]): Cause {
  const { applications } = Chronicle.of(cluster);
  for (const server of candidates) {
    const last = lastVoteRequest(cluster, server);
    if (last?.message.kind !== 'RequestVote') continue;
    const { lastLogIndex } = last.message;
    const applied = applications.findLast(
      ({ node, event, data }) => node === server && event < last.event && data.index > lastLogIndex,
    );
    if (applied === undefined) continue;
    const { crash, words } = stateLosses(cluster, server, applied.event, last.event);
    return {
      sentence: `${server} asks for votes with lastLogIndex ${lastLogIndex}, but it has applied index ${applied.data.index} (#${applied.event})${words}`,
      at: last,
      advice: `${crash === undefined ? '' : 'Write the log and the snapshot to the disk, and read them in onStart. '}lastLogIndex is lastIndex(log). After a snapshot, log.entries.length is too low. An applied entry leaves the log only with a snapshot.`,
    };
  }
  return undefined;
}

/** A voter that still refuses a candidate of a later term whose log is at least as up-to-date as its own. */
function refusedGoodLog(cluster: RaftCluster, candidates: readonly NodeId[]): Cause {
  const recent = cluster.delivered(
    ({ from, atMs }) =>
      candidates.includes(from) && atMs > cluster.nowMs - 4 * ELECTION_TIMEOUT_MAX_MS,
  );
  for (const asked of recent.toReversed()) {
    const { node: voter, from, event, message: request } = asked;
    if (request.kind !== 'RequestVote' || request.preVote) continue;
    const [reply] = cluster.sent((act) => act.event === event && act.to === from);
    if (reply?.message.kind !== 'RequestVoteReply' || reply.message.voteGranted) continue;
    // The voter's own last request shows its log and its term, if no leader and no other candidate has come since.
    const before = cluster.acts.findLast(
      (act) =>
        act.node === voter &&
        act.event < event &&
        (act.kind === 'crashed' ||
          (act.kind === 'sent' && act.message.kind !== 'RequestVoteReply') ||
          (act.kind === 'delivered' && act.message.kind !== 'RequestVoteReply')),
    );
    if (before?.kind !== 'sent' || before.message.kind !== 'RequestVote') continue;
    const own = before.message;
    if (own.term >= request.term || reply.message.term > request.term || isBehind(request, own))
      continue;
    return {
      sentence: `${voter} refused ${from} in term ${request.term}, in which it had not voted. The log of ${from} ends ${placeOf(request)}, and that of ${voter} ${placeOf(own)} (#${before.event})`,
      at: reply,
      advice:
        'A later term frees your vote. Grant it if the log of the candidate is at least as up-to-date as yours: its last entry has a later term, however short the log is, or the same term and at least the same index.',
    };
  }
  return undefined;
}

/** Servers that ask for votes at the same moment in every election. */
function equalTimeouts(cluster: RaftCluster): Cause {
  const byMoment = new Map<number, Map<NodeId, RaftAct>>();
  for (const act of cluster.sent(({ message }) => message.kind === 'RequestVote')) {
    const askers = byMoment.get(act.atMs) ?? new Map<NodeId, RaftAct>();
    byMoment.set(act.atMs, askers.set(act.node, act));
  }
  // With Pre-Vote, an election has two such moments.
  const moments = [...byMoment.values()].slice(-2 * TIES);
  const last = moments.at(-1);
  if (last === undefined || moments.length < 2 * TIES) return undefined;
  if (moments.some(({ size }) => size < 2)) return undefined;
  return {
    sentence: `${[...last.keys()].join(', ')} ask for votes at the same moment, again and again, and split them`,
    at: [...last.values()].at(-1),
    advice:
      'Draw the election timeout anew each time you set the timer: this.random.integer(ELECTION_TIMEOUT_MIN_MS, ELECTION_TIMEOUT_MAX_MS). Then one server is usually first.',
  };
}
