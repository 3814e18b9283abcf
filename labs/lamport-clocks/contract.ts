import { defineContract } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator/node';
import type {
  BankMessage,
  CausalMessage,
  HybridMessage,
  LinkMessage,
  Message,
  MutexMessage,
  Relation,
  Stamp,
  TotalMessage,
  Vector,
  VectorMessage,
} from './given.ts';

/** The contract between this lab's code and its tests: a class for each role, and the requests that need no response. */
export const contract = defineContract({
  lab: 'lamport-clocks',
  roles: {
    process: 'Process',
    endpoint: 'Endpoint',
    contender: 'Contender',
    vector: 'VectorProcess',
    causal: 'CausalProcess',
    total: 'TotalProcess',
    hybrid: 'HybridProcess',
    branch: 'Branch',
  },
  withoutAnswer: ['act', 'tell', 'transmit', 'broadcast', 'transfer', 'snapshot'],
});

// Part A: Lamport clocks. Class Process.

/** A request to a process: it arrives in `onRequest`. */
export type Request = Act | Tell | Arrange;

/** Act by yourself: an event that involves no other process. Needs no response. */
export interface Act {
  readonly kind: 'act';
  readonly what: string;
}

/** Send a message. The sending is an event of this process, the receipt an event of the receiver. Needs no response. */
export interface Tell {
  readonly kind: 'tell';
  readonly to: NodeId;
  readonly what: string;
}

/**
 * Sort these stamps into the order that all processes agree on, and respond with the sorted list.
 * This request is no event, so the clock does not move.
 */
export interface Arrange {
  readonly kind: 'arrange';
  readonly stamps: readonly Stamp[];
}

/** The answer to {@link Arrange}: the same stamps, the earliest event first. */
export type Response = readonly Stamp[];

/** The outputs of a process, with `output(kind, data)`: the tests see them. */
export interface Outputs {
  /**
   * Output this once in each event, with the time that the clock gives to the event. Clocks begin at 0,
   * so the first event of a process has the time 1 if it is an act or a sending.
   */
  readonly stamped: { readonly event: 'act' | 'send' | 'receive'; readonly time: number };
}

/** All types of part A, for its tests. */
export interface LamportClocks {
  message: Message;
  request: Request;
  response: Response;
  outputs: Outputs;
}

// Part B: reliable FIFO links. Class Endpoint. You design the messages between endpoints.

/** Deliver a text to another endpoint, whatever the network does. Needs no response. */
export interface Transmit {
  readonly kind: 'transmit';
  readonly to: NodeId;
  readonly text: string;
}

/** The outputs of an endpoint. */
export interface LinkOutputs {
  /** The endpoint delivers a text that `from` was asked to transmit. */
  readonly delivered: { readonly from: NodeId; readonly text: string };
}

/** All types of part B, for its tests. */
export interface FifoLinks {
  message: unknown;
  request: Transmit;
  response: never;
  outputs: LinkOutputs;
}

// Part C: mutual exclusion. Class Contender, on the ready-made links of given.ts.

/** Enter the critical section as soon as it is your turn, stay for `forMs`, leave, and only then respond. */
export interface Use {
  readonly kind: 'use';
  readonly forMs: number;
}

/** The answer to {@link Use}: the resource was used, and is free again. */
export interface Used {
  readonly kind: 'used';
}

/** The outputs of a contender. */
export interface MutexOutputs {
  /** The contender entered the critical section. `time` is the time of its own request. */
  readonly entered: { readonly time: number };
  /** The contender left the critical section. `time` is the same as when it entered. */
  readonly left: { readonly time: number };
}

/** All types of part C, for its tests. */
export interface Mutex {
  message: LinkMessage<MutexMessage>;
  request: Use;
  response: Used;
  outputs: MutexOutputs;
}

// Part D: vector clocks, and causal broadcast. Classes VectorProcess and CausalProcess.

/** A request to a process with a vector clock. */
export type VectorRequest = Act | Tell | Relate;

/** Respond with the relation of event `a` to event `b`, by their vectors. This request is no event, so the clock does not move. */
export interface Relate {
  readonly kind: 'relate';
  readonly a: Vector;
  readonly b: Vector;
}

/** The outputs of a process with a vector clock. */
export interface VectorOutputs {
  /**
   * Output this once in each event, with the vector of the event. For each process, the vector counts the events
   * that happened before this event. For the event's own process, it counts this event too.
   */
  readonly stamped: { readonly event: 'act' | 'send' | 'receive'; readonly vector: Vector };
}

/** All types of the vector clocks of part D, for their tests. */
export interface VectorClocks {
  message: VectorMessage;
  request: VectorRequest;
  response: Relation;
  outputs: VectorOutputs;
}

/** Deliver a text to all processes, including yourself. Needs no response. */
export interface Broadcast {
  readonly kind: 'broadcast';
  readonly text: string;
}

/** The outputs of a process that broadcasts. */
export interface BroadcastOutputs {
  /** The process delivers a text. `number` counts the broadcasts of `from`, beginning at 1. */
  readonly delivered: { readonly from: NodeId; readonly number: number; readonly text: string };
}

/** All types of the causal broadcast of part D, for its tests. */
export interface CausalBroadcast {
  message: LinkMessage<CausalMessage>;
  request: Broadcast;
  response: never;
  outputs: BroadcastOutputs;
}

// Part E: total order broadcast. Class TotalProcess. Requests and outputs are those of causal broadcast.

/** All types of part E, for its tests. */
export interface TotalOrderBroadcast {
  message: LinkMessage<TotalMessage>;
  request: Broadcast;
  response: never;
  outputs: BroadcastOutputs;
}

// Part F: hybrid logical clocks. Class HybridProcess.

/** The outputs of a process with a hybrid clock. */
export interface HybridOutputs {
  /** Output this once in each event, with the event's time `l` and `c`. */
  readonly stamped: {
    readonly event: 'act' | 'send' | 'receive';
    /** The process's own physical clock, in whole milliseconds: `Math.floor(this.now())`. */
    readonly physical: number;
    readonly l: number;
    readonly c: number;
  };
}

/** All types of part F, for its tests. */
export interface HybridClocks {
  message: HybridMessage;
  request: Act | Tell;
  response: never;
  outputs: HybridOutputs;
}

// Part G: consistent cuts. Class Branch, on the ready-made links of given.ts.

/** A request to a branch of the bank. */
export type BankRequest = Transfer | Snapshot;

/**
 * Pay an amount, a positive whole number, to another branch. Do nothing if the balance is too small, or if `to` is
 * this branch itself. Needs no response.
 */
export interface Transfer {
  readonly kind: 'transfer';
  readonly to: NodeId;
  readonly amount: number;
}

/**
 * Begin a snapshot of the whole bank. Do nothing if this branch has already recorded its state for the snapshot
 * with that name. Needs no response.
 */
export interface Snapshot {
  readonly kind: 'snapshot';
  readonly name: string;
}

/** The outputs of a branch. */
export interface BankOutputs {
  /** The branch sent money to another branch. */
  readonly paid: { readonly to: NodeId; readonly amount: number };
  /** The branch received money from another branch. */
  readonly received: { readonly from: NodeId; readonly amount: number };
  /** The branch recorded its own state for a snapshot. */
  readonly recorded: { readonly snapshot: string; readonly balance: number };
  /** The branch recorded the state of the channel from another branch: the amounts that were under way, in order. */
  readonly channel: {
    readonly snapshot: string;
    readonly from: NodeId;
    readonly amounts: readonly number[];
  };
}

/** All types of part G, for its tests. */
export interface Bank {
  message: LinkMessage<BankMessage>;
  request: BankRequest;
  response: never;
  outputs: BankOutputs;
}
