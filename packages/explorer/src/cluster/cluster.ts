import type { NodeFactory, NodeId, RequestId, TimerName, ValueCodec } from '@netsplit/simulator';
import type { Property } from '../model/model.ts';

/**
 * A cluster of nodes to explore: all orders in which its messages, timers and requests can happen, with
 * a limited number of faults.
 *
 * Time is not modelled. A timer may fire at any moment after it is set, and the nodes' clock advances
 * independently, at most `ticks` times.
 */
export interface ExploredCluster {
  readonly nodes: readonly { readonly id: NodeId; readonly create: NodeFactory }[];
  /** The requests of clients. Each node gets its requests in this order, at any time. */
  readonly requests?: readonly { readonly node: NodeId; readonly request: unknown }[];
  /**
   * `multiset` (the default): each message is delivered once, in any order. `set`: a message can be
   * delivered any number of times. `fifo`: each message is delivered once, in order per direction.
   */
  readonly network?: 'multiset' | 'set' | 'fifo';
  /** The maximum number of faults of each kind in a run. Default 0. */
  readonly faults?: {
    readonly drops?: number;
    readonly duplicates?: number;
    readonly crashes?: number;
    /** Crashes can also happen inside a handler, after each of its effects. Default false. */
    readonly insideHandlers?: boolean;
    /**
     * The contents of the disk after a restart: the synced writes (the default), all writes, or
     * nothing.
     */
    readonly disk?: 'synced' | 'kept' | 'wiped';
    /**
     * `at once`: a crashed node restarts in the same step, which reduces the number of states. Messages
     * that it would miss while down can stay under way instead, but not on FIFO links or for an `eventually` property: there, add `drops`. Default: it restarts at any later time.
     */
    readonly restarts?: 'at once';
    /** The possible partitions. Only one is in force at a time, until the network heals. */
    readonly partitions?: readonly (readonly (readonly NodeId[])[])[];
    /** The maximum number of partitions in a run. Default 1 if `partitions` is given. */
    readonly splits?: number;
  };
  /**
   * The maximum number of timers that fire in a run. A periodic timer needs this limit. Default:
   * unlimited.
   */
  readonly timers?: number;
  /**
   * Timers that never fire, such as those for retransmission, which a perfect network does not need.
   */
  readonly idleTimers?: readonly TimerName[];
  /** Messages that are always lost. Their consequences are then not explored. Default: none. */
  readonly isLost?: (envelope: Envelope) => boolean;
  /**
   * Limits the explored steps further than the budgets do. The verdicts then apply only to runs of
   * allowed steps. Default: all steps.
   */
  readonly allows?: (action: ClusterAction, before: ClusterState) => boolean;
  /**
   * Begins at a state from a run that another search of this cluster has returned. Only `allows` and `properties` may
   * differ from that search. Dropped messages are no longer under way, and arrive only if a node sends them again.
   * Default: the search begins when the nodes start.
   */
  readonly from?: {
    readonly state: ClusterState;
    readonly isDropped?: (envelope: Envelope) => boolean;
  };
  /** The maximum number of messages under way. States with more are omitted, and the result says so. */
  readonly messages?: number;
  /**
   * The possible results of a random draw, as numbers from 0 to 1; 1 stands for the largest draw. Without them,
   * a node that draws is an error.
   */
  readonly draws?: readonly number[];
  /** The maximum number of times that the nodes' clock advances in a run. Default 0. */
  readonly ticks?: number;
  /** The number of milliseconds by which it advances. Default 1. */
  readonly tickMs?: number;
  /** The kinds of outputs to keep in a node's history. */
  readonly outputs?: readonly string[];
  /**
   * For outputs that describe a node's present state. A history keeps only the latest output of each key, sorted by key and
   * before all other events. So a repeated output or another order makes no new state. An output without a key stays in order.
   */
  readonly outputKey?: (output: string, data: unknown) => string | undefined;
  /**
   * For nodes that are clients themselves: the kinds of outputs that mark the begin and the end of an
   * operation.
   */
  readonly operations?: { readonly begin: string; readonly end: string };
  readonly properties: readonly Property<ClusterState>[];
  /**
   * Whether to count the delivery of a message that changes nothing and sends nothing as a transition.
   * Otherwise that message stays under way, so a property that waits for an empty network needs true.
   * Default: only with an `eventually` property. FIFO links always count it, because it lets the next message through.
   */
  readonly countsNoOps?: boolean;
  /**
   * Whether states differ if only the order of keys in an object, a Map or a Set does. Default false,
   * which gives fewer states. Verdicts about code that depends on that order need true.
   */
  readonly keepsOrder?: boolean;
  /** Creates values in the nodes' realm. Default: in this one. */
  readonly values?: ValueCodec;
  /** Whether to cache transitions by node state and event. Default true. */
  readonly isMemoised?: boolean;
  /** Runs every handler twice, to find code that is not deterministic. Default: only the first 200 runs. */
  readonly isCheckedTwice?: boolean;
}

/** A cluster between two events. Do not change it. */
export interface ClusterState {
  readonly nodes: Readonly<Record<NodeId, NodeView>>;
  /** The messages under way. Only `fifo` keeps them in order, per direction. */
  readonly messages: readonly Envelope[];
  /** Each node's requests, responses and kept outputs, in order. */
  readonly histories: Readonly<Record<NodeId, readonly HistoryEvent[]>>;
  /** The partition in force. */
  readonly partition?: readonly (readonly NodeId[])[];
}

/** A node between two events. */
export interface NodeView {
  readonly isUp: boolean;
  /** Its own fields. Empty while it is down. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** The timers that are set. */
  readonly timers: readonly TimerName[];
  /** The contents of its disk, synced or not. */
  readonly disk: Readonly<Record<string, unknown>>;
  /** The error that one of its handlers threw. */
  readonly failed?: string;
}

/** A message under way. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: unknown;
}

/**
 * An event of a node's history. When an operation begins, `seen` contains the number of finished
 * operations of each other node. It gives the real-time order between operations.
 */
export type HistoryEvent =
  | {
      readonly kind: 'begin';
      readonly id?: RequestId;
      readonly operation: unknown;
      readonly seen: Readonly<Record<NodeId, number>>;
    }
  | { readonly kind: 'end'; readonly id?: RequestId; readonly result: unknown }
  | { readonly kind: 'output'; readonly output: string; readonly data: unknown };

/**
 * A possible step of a cluster. `choices` contains the results of random draws, as indexes in `draws`.
 */
export type ClusterAction =
  | (Envelope & {
      readonly kind: 'deliver' | 'duplicate' | 'drop';
      /** Why the message does not arrive: its link is cut, or its receiver is down. */
      readonly lost?: 'cut' | 'down';
      readonly choices?: readonly number[];
      readonly crashAfter?: number;
    })
  | {
      readonly kind: 'timer';
      readonly node: NodeId;
      readonly timer: TimerName;
      readonly choices?: readonly number[];
      readonly crashAfter?: number;
    }
  | {
      readonly kind: 'request';
      readonly node: NodeId;
      readonly id: RequestId;
      readonly request: unknown;
      readonly choices?: readonly number[];
      readonly crashAfter?: number;
    }
  | {
      readonly kind: 'start';
      readonly node: NodeId;
      readonly choices?: readonly number[];
      readonly crashAfter?: number;
    }
  | {
      readonly kind: 'crash';
      readonly node: NodeId;
      /** The node restarts in the same step. */
      readonly startsAgain?: true;
      readonly choices?: readonly number[];
      /** A further crash ends that start. */
      readonly crashAfter?: number;
    }
  | { readonly kind: 'cut'; readonly partition: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'tick' };

/** A search shows outputs only with `outputs`, and lets time pass only with `ticks`. This says whether the nodes need them. */
export interface NodesUsed {
  readonly outputKinds: readonly string[];
  readonly hasReadClock: boolean;
}
