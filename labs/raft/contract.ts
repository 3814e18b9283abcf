import { defineContract } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator/node';
import type { Command, Message } from './given.ts';

export type { Append, Command, Get, Put } from './given.ts';

/**
 * The contract between this lab's code and its tests: the requests to servers and clients, their responses, and the
 * outputs of servers. The messages between servers are in `given/messages.ts`.
 *
 * A newcomer is a server that is in no configuration yet: part E2 adds it. Clients appear in part F. Until then, the
 * tests send commands directly to the servers.
 */
export const contract = defineContract({
  lab: 'raft',
  roles: { server: 'Server', newcomer: 'Server', client: 'Client' },
});

/** A request to a server. It arrives in `onRequest`, with an id. */
export type ServerRequest =
  | Propose
  | TakeSnapshot
  | AddServer
  | RemoveServer
  | TransferLeadership
  | Inspect
  | Read
  | SetTimes;

/** A request to a client. It arrives in the client's `onRequest`, with an id. */
export type ClientRequest = Command | Read;

export type Request = ServerRequest | ClientRequest;

/**
 * Part B. Replicate this command. The leader answers when it has applied the command. All others answer
 * {@link NotLeader}.
 */
export interface Propose {
  readonly kind: 'propose';
  readonly command: Command;
}

/** Part D. Take a snapshot of the applied state, and discard all log entries that it covers. */
export interface TakeSnapshot {
  readonly kind: 'take-snapshot';
}

/** Part E2. Add one server to the configuration. */
export interface AddServer {
  readonly kind: 'add-server';
  readonly server: NodeId;
}

/** Part E2. Take one server out of the configuration. */
export interface RemoveServer {
  readonly kind: 'remove-server';
  readonly server: NodeId;
}

/** Part E3. Make another server leader. */
export interface TransferLeadership {
  readonly kind: 'transfer-leadership';
  readonly to: NodeId;
}

/** Asks a server for its own view of the cluster. No test judges the answer. */
export interface Inspect {
  readonly kind: 'inspect';
}

/**
 * Part F2. Read a key without writing to the log: by a read index, or by a lease. A server answers
 * {@link Applied}, a client {@link Done}.
 */
export interface Read {
  readonly kind: 'read';
  readonly key: string;
  readonly by: 'index' | 'lease';
}

/**
 * For measurements after the lab: no test sends this. Use these times instead of the lab's until the next crash, and
 * answer {@link TimesSet}. The plot of the paper's election figure (§9.3) needs it.
 */
export interface SetTimes {
  readonly kind: 'set-times';
  /** Each election timeout is a random time between these two. */
  readonly electionTimeoutMs: readonly [least: number, most: number];
  readonly heartbeatMs: number;
  /** If true, a pre-vote comes before each election, as in part E1. The paper's servers had no pre-vote. */
  readonly asksFirst: boolean;
}

/** A response of a server or a client, sent with `respond(id, …)`. */
export type Response =
  | Applied
  | NotLeader
  | Deposed
  | SnapshotTaken
  | Reconfigured
  | Transferred
  | Refused
  | TimesSet
  | View
  | Done;

/** The command that was proposed is committed, and this server has applied it. */
export interface Applied {
  readonly kind: 'applied';
  readonly index: number;
  /** The result of the command: the value of its key after it. */
  readonly result: string;
}

/** This server does not lead, and only the leader handles such a request. The request has no effect, now or later. */
export interface NotLeader {
  readonly kind: 'not-leader';
  /** The leader, if this server knows it. */
  readonly leader: NodeId | null;
}

/** This server led when the request arrived, and leads no longer. The request may or may not take effect later. */
export interface Deposed {
  readonly kind: 'deposed';
}

/** The answer to {@link TakeSnapshot}. */
export interface SnapshotTaken {
  readonly kind: 'snapshot-taken';
  /** The last index that the snapshot covers. */
  readonly index: number;
}

/** The new configuration is committed: the answer to {@link AddServer} and {@link RemoveServer}. */
export interface Reconfigured {
  readonly kind: 'reconfigured';
  readonly members: readonly NodeId[];
}

/** Another server leads now: the answer to {@link TransferLeadership}. */
export interface Transferred {
  readonly kind: 'transferred';
  readonly to: NodeId;
}

/** The answer to {@link SetTimes}. */
export interface TimesSet {
  readonly kind: 'times-set';
}

/** The request is refused for now, and has no effect. `why` gives the reason in a sentence. */
export interface Refused {
  readonly kind: 'refused';
  readonly why: string;
}

/** The answer to {@link Inspect}. */
export interface View {
  readonly kind: 'view';
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: number;
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly lastIndex: number;
  /** The last index that the snapshot covers; 0 if there is none. */
  readonly snapshotIndex: number;
  readonly members: readonly NodeId[];
}

/** Part F. A client's answer: the command took effect once, with this result. */
export interface Done {
  readonly kind: 'done';
  readonly result: string;
}

/** The outputs of a server: `output(kind, data)`. */
export interface Outputs {
  /** Part A. This server has won the election of this term, and leads from now on. */
  readonly elected: { readonly term: number };
  /**
   * Part B. This server has applied the committed entry at `index`. It says so once for each command, in the order of
   * the log, and not for entries without a command (a no-op, a configuration). After a restart, a server applies the
   * entries after its snapshot again, and says so again.
   */
  readonly applied: {
    readonly index: number;
    readonly term: number;
    readonly command: Command;
    readonly result: string;
  };
  /** Part D. This server's state up to `index` is in its snapshot. */
  readonly 'snapshot-taken': { readonly index: number };
  /** Part D. This server has replaced its state up to `index` with the snapshot of another server. */
  readonly 'snapshot-installed': { readonly index: number };
  /** Part E2. The configuration at `index` is committed. */
  readonly reconfigured: { readonly index: number; readonly members: readonly NodeId[] };
}

/** All types of the lab in one interface, for its tests. */
export interface Raft {
  message: Message;
  request: Request;
  response: Response;
  outputs: Outputs;
}
