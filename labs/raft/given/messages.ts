// The messages between servers and clients. The tests read them, so do not change them.

import type { NodeId } from '@netsplit/simulator/node';
import type { Command, Session } from './command.ts';
import type { Entry } from './log.ts';

export type { Session } from './command.ts';

/*
 * Figure 2 of the paper speaks of RPCs, where a reply belongs to its call. Here both are messages: each may be lost,
 * arrive twice, or overtake others. So a reply has to say which request it answers. The paper's `candidateId` and
 * `leaderId` are missing here, because `onMessage` receives the sender.
 */
export type Message = ServerMessage | ClientMessage;

/** Messages between servers. Each has the sender's term (§5.1). */
export type ServerMessage =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow;

/** A candidate asks for a vote. @see Figure 2, RequestVote RPC */
export interface RequestVote {
  readonly kind: 'RequestVote';
  /** The term of the election. With `preVote`, the term that the election would have. */
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** Part E1. Only asks whether the receiver would vote: nobody's term changes. @see dissertation §9.6 */
  readonly preVote?: true;
  /** Part E3. The leader has asked for this election. @see dissertation §4.2.3, its last paragraph */
  readonly transfer?: true;
}

/** The answer to {@link RequestVote}. */
export interface RequestVoteReply {
  readonly kind: 'RequestVoteReply';
  /** The voter's term. A reply that grants a `preVote` has the term of the question instead. */
  readonly term: number;
  readonly voteGranted: boolean;
  readonly preVote?: true;
}

/** The leader replicates entries; without entries it is a heartbeat. @see Figure 2, AppendEntries RPC */
export interface AppendEntries {
  readonly kind: 'AppendEntries';
  readonly term: number;
  /** The index of the entry right before `entries`; 0 if they begin the log. */
  readonly prevLogIndex: number;
  /** The term of the entry at `prevLogIndex`; 0 if `prevLogIndex` is 0. */
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  /** Part F2. The number of the leader's round of heartbeats. A follower in the same term copies it into its reply. */
  readonly round?: number;
}

/** The answer to {@link AppendEntries}. */
export type AppendEntriesReply = AppendEntriesAccepted | AppendEntriesRejected;

export interface AppendEntriesAccepted {
  readonly kind: 'AppendEntriesReply';
  readonly term: number;
  readonly success: true;
  /** The follower's log agrees with the leader's up to this index: `prevLogIndex` plus the number of entries. */
  readonly matchIndex: number;
  readonly round?: number;
}

export interface AppendEntriesRejected {
  readonly kind: 'AppendEntriesReply';
  readonly term: number;
  readonly success: false;
  /** The `prevLogIndex` that is refused; absent if the leader's term is old. */
  readonly prevLogIndex?: number;
  /** The term of the conflicting entry, if there is one. @see §5.3, the paragraph on optimising it */
  readonly conflictTerm?: number;
  /**
   * The first index of `conflictTerm`. If the follower has no entry at `prevLogIndex`, the first index that its log
   * lacks.
   */
  readonly conflictIndex?: number;
  readonly round?: number;
}

/** The leader sends its whole snapshot in one message, because messages have no size limit here. @see Figure 13 */
export interface InstallSnapshot {
  readonly kind: 'InstallSnapshot';
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** Part E2. The configuration at `lastIncludedIndex`. */
  readonly members?: readonly NodeId[];
  /** The state of the state machine: a JSON value of your own design. */
  readonly state: unknown;
}

/** The answer to {@link InstallSnapshot}. */
export interface InstallSnapshotReply {
  readonly kind: 'InstallSnapshotReply';
  readonly term: number;
  /** The follower has everything up to this index. */
  readonly matchIndex: number;
}

/** Part E3. Start an election now. @see dissertation §3.10 */
export interface TimeoutNow {
  readonly kind: 'TimeoutNow';
  readonly term: number;
}

/** Part F. Messages between a client and a server. */
export type ClientMessage = ClientCommand | ClientRead | ClientReply | ClientRedirect;

/** A client's command. A retry is the same message again. */
export interface ClientCommand {
  readonly kind: 'ClientCommand';
  readonly session: Session;
  readonly command: Command;
}

/** Part F2. A client's read, which does not go through the log. */
export interface ClientRead {
  readonly kind: 'ClientRead';
  readonly session: Session;
  readonly key: string;
  readonly by: 'index' | 'lease';
}

/** The request took effect, with this result. */
export interface ClientReply {
  readonly kind: 'ClientReply';
  /** The session of the request. The client compares it, because an answer may arrive late or after a restart. */
  readonly session: Session;
  readonly result: string;
}

/** This server does not lead. The client should ask `leader`, or try another server if `leader` is null. */
export interface ClientRedirect {
  readonly kind: 'ClientRedirect';
  readonly session: Session;
  readonly leader: NodeId | null;
}
