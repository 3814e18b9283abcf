// Rules for when a server must stand for election, and when it must not (§5.2): "if election timeout elapses without
// receiving AppendEntries RPC from current leader or granting vote to candidate". The rules hold only if no clock is
// wrong and no server is paused.

import { type DeliveredAct, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, type Message } from '../given.ts';
import { LateSyncs, SYNC_WITHIN_MS } from './late-sync.ts';
import { type RaftAct, type RaftCluster, serversOf } from './raft-cluster.ts';

/** Allows for a server that checks its clock at intervals. */
const SLACK_MS = 100;

/** The history of a server, as far as its election timer depends on it. */
interface Waiting {
  /** The latest term that the server has seen. */
  term: number;
  /** The event that last reset its election timer. */
  heard?: { readonly atMs: number; readonly event: number; readonly what: string };
  /** The last event that may reset the election timer. */
  reset?: RaftAct;
  /** The messages since then. None of them may reset it. */
  ignorable: DeliveredAct<Raft>[];
  /** Terms that it has asked for votes in, and terms that it has voted in. */
  readonly asked: Set<number>;
  readonly voted: Set<number>;
}

/** The term of a message's sender. A pre-vote and its promise name a future term instead, and count as 0. */
function termOf(message: Message): number {
  if (!('term' in message)) return 0;
  const isRefusal = message.kind === 'RequestVoteReply' && !message.voteGranted;
  return 'preVote' in message && message.preVote === true && !isRefusal ? 0 : message.term;
}

function messageWords(message: Message): string {
  const phase = 'preVote' in message && message.preVote === true ? ' (a pre-vote)' : '';
  return 'term' in message ? `${message.kind} of term ${message.term}${phase}` : message.kind;
}

function isOfALeader({ kind }: Message): boolean {
  return kind === 'AppendEntries' || kind === 'InstallSnapshot';
}

/** Tracks each server's election timer. Calls `look` with each act before the act takes effect. */
function watchWaiting(
  look: (act: RaftAct, of: (node: NodeId) => Waiting) => void,
): (act: RaftAct) => void {
  const servers = new Map<NodeId, Waiting>();
  const of = (node: NodeId): Waiting => {
    const known = servers.get(node);
    if (known !== undefined) return known;
    const fresh: Waiting = { term: 0, ignorable: [], asked: new Set(), voted: new Set() };
    servers.set(node, fresh);
    return fresh;
  };
  const mayReset = (act: RaftAct): void => {
    const server = of(act.node);
    server.reset = act;
    server.ignorable = [];
  };
  return (act) => {
    look(act, of);
    if (act.kind === 'started') {
      servers.delete(act.node);
      mayReset(act);
    } else if (act.kind === 'delivered') {
      const { message, from, node, atMs, event } = act;
      const server = of(node);
      const term = termOf(message);
      if (isOfALeader(message) && term >= server.term) {
        server.heard = { atMs, event, what: `heard ${from}, the leader of term ${term}` };
        mayReset(act);
      } else if (term > server.term) mayReset(act);
      else server.ignorable.push(act);
      server.term = Math.max(server.term, term);
    } else if (act.kind === 'sent') {
      const { message, node, to, atMs, event } = act;
      const server = of(node);
      const term = termOf(message);
      server.term = Math.max(server.term, term);
      if (message.kind === 'RequestVote') server.asked.add(message.term);
      if (message.kind === 'RequestVote' || isOfALeader(message)) mayReset(act);
      if (message.kind !== 'RequestVoteReply' || !message.voteGranted || message.preVote) return;
      mayReset(act);
      // A server that repeats its vote for the same candidate need not reset its timer. A candidate may send itself its own vote.
      if (server.voted.has(term) || to === node) return;
      server.voted.add(term);
      server.heard = { atMs, event, what: `voted for ${to} in term ${term}` };
    }
  };
}

export const whoHearsOrVotesWaits = invariant<Raft>(
  'a server that has heard its leader, or voted, waits for an election timeout before it stands for election',
  (report) => {
    const syncs = new LateSyncs();
    return watchWaiting((act, of) => {
      syncs.see(act);
      if (act.kind !== 'sent' || act.message.kind !== 'RequestVote') return;
      const { term, transfer } = act.message;
      const { heard, asked } = of(act.node);
      // After a successful pre-vote, the election begins at once.
      if (heard === undefined || transfer || asked.has(term)) return;
      // Rounded, because a difference of exactly 150 ms can come out as 149.99999999999994.
      const agoMs = Math.round(act.atMs - heard.atMs);
      // A vote that waited for a sync left after the timer was set.
      if (agoMs >= ELECTION_TIMEOUT_MIN_MS - (syncs.hasSeenOne ? SYNC_WITHIN_MS : 0)) return;
      // The election may have begun before the server heard anything, and its request waited for a sync.
      const decided = syncs.decidedFrom(act.event);
      if (decided < act.event && decided <= heard.event) return;
      report(
        `${act.node} stands for election in term ${term}, ${agoMs} ms after it ${heard.what} (#${heard.event}): ` +
          `that sets its election timer anew, to ${ELECTION_TIMEOUT_MIN_MS} ms at least`,
      );
    });
  },
  {
    advice:
      'Set the election timer anew, to a timeout drawn between ELECTION_TIMEOUT_MIN_MS and ELECTION_TIMEOUT_MAX_MS, whenever the leader of your term sends you something, and whenever you grant a vote.',
  },
);

const RESET_ONLY =
  'Reset the election timer only for a message from the leader of your term, a vote that you grant (not a pre-vote), and your own candidacy.';
const DRAW_AT_MOST = 'Draw an election timeout of at most ELECTION_TIMEOUT_MAX_MS.';

export const whoHearsNobodyStands = invariant<Raft>(
  'a server that hears no leader, and gives no vote, stands for election',
  (report, cluster) =>
    watchWaiting((act, of) => {
      const servers = serversOf(cluster);
      // A single server stands and leads without a message.
      if (servers.length === 1) return;
      for (const node of servers) {
        const server = of(node);
        const waitedMs = act.atMs - (server.reset?.atMs ?? 0);
        if (waitedMs <= ELECTION_TIMEOUT_MAX_MS + SLACK_MS || !cluster.isUp(node)) continue;
        const { sentence, at, advice } = whyNot(cluster, node, server, act);
        report(
          `${node} has heard no leader and given no vote for ${Math.round(waitedMs)} ms, and did not stand for election within ${ELECTION_TIMEOUT_MAX_MS} ms: ${sentence}`,
          at,
          advice,
        );
      }
    }),
  { isTimed: true, advice: `${RESET_ONLY} ${DRAW_AT_MOST}` },
);

/** Blames one event only if a pending timer shows it. A server that counts ticks shows none. */
function whyNot(
  cluster: RaftCluster,
  node: NodeId,
  { reset, ignorable }: Waiting,
  present: RaftAct,
): { readonly sentence: string; readonly at?: RaftAct; readonly advice?: string } {
  const timers = cluster.pending().filter((one) => one.kind === 'timer' && one.node === node);
  if (timers.length === 0 && !(present.kind === 'timer' && present.node === node)) {
    return {
      sentence: 'it has no timer, so nothing will ever make it',
      advice:
        'Every server that does not lead has an election timer. Set it in onStart, each time it fires, and when a leader steps down.',
    };
  }
  const hasSetATimer = ({ event }: RaftAct): boolean => timers.some(({ cause }) => cause === event);
  if (reset !== undefined && hasSetATimer(reset)) {
    const sentence = `the timer that it set at #${reset.event} has not fired yet`;
    return { sentence, at: reset, advice: DRAW_AT_MOST };
  }
  const named = ({ message, from, event }: DeliveredAct<Raft>): string =>
    `the ${messageWords(message)} from ${from} (#${event})`;
  const culprit = ignorable.findLast(hasSetATimer);
  if (culprit !== undefined) {
    return { sentence: `it set a timer for ${named(culprit)}`, at: culprit, advice: RESET_ONLY };
  }
  // Messages of one kind and term take the same way through the code, so the last one stands for all.
  const suspects = new Map(ignorable.map((act) => [messageWords(act.message), named(act)]));
  if (suspects.size === 0) {
    return {
      sentence: 'no message has reached it in that time',
      advice: `${DRAW_AT_MOST} When it is over, a follower or a candidate sends RequestVote.`,
    };
  }
  return {
    sentence: `its election timeout is too long, or it has reset the timer for ${[...suspects.values()].join(', or for ')}`,
  };
}
